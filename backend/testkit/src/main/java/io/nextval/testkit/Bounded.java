package io.nextval.testkit;

import org.junit.jupiter.api.Tag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test with a time bound of a few seconds, which it would miss on a saturated machine. The module
 * {@code backend} runs these integration tests two classes at a time, and the others three.
 */
@Tag("bounded")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Bounded {}
