package io.nextval.testkit;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** Tells a test when a driver's reserve of ids is ready for an outage. */
public final class Reserves {
    private Reserves() {}

    /**
     * Returns a condition that uses ids on each call, and becomes true after a refill shows that
     * the driver holds more than {@code count} ids. The driver must be the only client of an
     * ascending sequence.
     *
     * <p>The cluster shows a refill before its answer reaches the driver, and an outage can lose
     * that answer. A reserve runs one refill at a time, so a later refill shows that the driver has
     * received the previous one, unless that one timed out.
     *
     * @param use uses some ids, and returns the last one
     * @param lastValue reads the sequence's last value from the cluster
     */
    public static Callable<Boolean> hold(long count, Callable<Long> use, Callable<Long> lastValue) {
        NavigableSet<Long> refills = new TreeSet<>();
        return () -> {
            long lastUsed = use.call();
            refills.add(lastValue.call());
            Long arrived = refills.lower(refills.last());
            return arrived != null && arrived - lastUsed > count;
        };
    }
}
