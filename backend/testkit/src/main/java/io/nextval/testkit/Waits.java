package io.nextval.testkit;

import org.junit.jupiter.api.Tag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test that spends most of its time waiting, for example for a timeout. The module {@code
 * backend} runs these integration tests four classes at a time, and the others two at a time.
 */
@Tag("waits")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Waits {}
