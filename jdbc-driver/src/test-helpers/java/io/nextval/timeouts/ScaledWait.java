package io.nextval.timeouts;

import org.awaitility.Awaitility;
import org.awaitility.constraint.AtMostWaitConstraint;
import org.awaitility.constraint.WaitConstraint;

import java.lang.reflect.Field;
import java.time.Duration;

/** Awaitility's limits with a scaled {@code atMost}; {@code atLeast} and {@code during} stay. */
record ScaledWait(WaitConstraint written) implements WaitConstraint {
    /**
     * Makes this the constraint from which every {@code await()} derives its own. Awaitility has no
     * setter for that; its {@code reset} and {@code setDefaultTimeout} would undo it.
     */
    static void install() {
        try {
            Field field = Awaitility.class.getDeclaredField("defaultWaitConstraint");
            field.setAccessible(true);
            field.set(null, new ScaledWait(AtMostWaitConstraint.TEN_SECONDS));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Awaitility cannot be scaled", e);
        }
    }

    @Override
    public Duration getMaxWaitTime() {
        Duration timeout = written.getMaxWaitTime();
        boolean forever = timeout.equals(AtMostWaitConstraint.FOREVER.getMaxWaitTime());
        return forever ? timeout : Timeouts.scaled(timeout);
    }

    @Override
    public Duration getMinWaitTime() {
        return written.getMinWaitTime();
    }

    @Override
    public Duration getHoldPredicateTime() {
        return written.getHoldPredicateTime();
    }

    @Override
    public WaitConstraint withMinWaitTime(Duration time) {
        return new ScaledWait(written.withMinWaitTime(time));
    }

    @Override
    public WaitConstraint withMaxWaitTime(Duration time) {
        return new ScaledWait(written.withMaxWaitTime(time));
    }

    @Override
    public WaitConstraint withHoldPredicateTime(Duration time) {
        return new ScaledWait(written.withHoldPredicateTime(time));
    }
}
