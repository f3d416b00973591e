package io.nextval.testkit;

import org.junit.jupiter.api.Tag;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test method that asserts a time bound of a few seconds. CI runs no other test beside it,
 * because a second cluster on two cores more than doubles the measured times. Its nodes keep the
 * shipped timing.
 */
@Tag(Alone.TAG)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Alone {
    String TAG = "alone";
}
