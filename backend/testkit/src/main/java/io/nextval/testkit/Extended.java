package io.nextval.testkit;

import org.junit.jupiter.api.Tag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A slow thorough test that {@code .ci/run} leaves out to stay within its time limit, unless it is
 * given {@code --extended}. {@code mvn -Pthorough verify} runs it.
 */
@Tag("extended")
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Extended {}
