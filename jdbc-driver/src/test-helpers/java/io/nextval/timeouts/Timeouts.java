package io.nextval.timeouts;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Separates the two kinds of time limit in tests. A <em>timeout</em> only ends a test that hangs:
 * it is written for an idle machine, and multiplied by {@link #FACTOR}. A <em>bound</em> is a
 * promise of the product, such as a failover within five seconds, and is never scaled.
 *
 * <p>{@link ScaledTimeouts} scales JUnit's {@code @Timeout} and Awaitility's {@code atMost}. Other
 * waits call {@link #scaled} or {@link #seconds}.
 */
public final class Timeouts {
    private static final String VARIABLE = "TEST_TIMEOUT_FACTOR";
    private static final int FACTOR_DEFAULT = 2;

    /** From the environment variable {@code TEST_TIMEOUT_FACTOR}. */
    public static final int FACTOR = parse(System.getenv(VARIABLE));

    private Timeouts() {}

    public static Duration scaled(Duration timeout) {
        return timeout.multipliedBy(FACTOR);
    }

    /** A scaled timeout, for methods that take a number of seconds. */
    public static long seconds(long timeout) {
        return timeout * FACTOR;
    }

    /** Waits for something that the product must do within {@code bound} on every machine. */
    public static ConditionFactory awaitWithin(Duration bound, String what) {
        ScaledWait.install(); // an IDE may run the test without the extension
        return Awaitility.await(what).atMost(bound.dividedBy(FACTOR)); // atMost multiplies it
    }

    static int parse(@Nullable String factor) {
        if (factor == null || factor.isEmpty()) {
            return FACTOR_DEFAULT;
        }
        if (!factor.matches("[1-9][0-9]?")) {
            throw new IllegalArgumentException(
                    VARIABLE + " is '" + factor + "'; set it to a whole number from 1 to 99");
        }
        return Integer.parseInt(factor);
    }
}
