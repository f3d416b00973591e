package io.nextval.server.consensus.internals;

import io.nextval.server.threads.DaemonThreads;

import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Makes Ratis' timeouts independent of the system clock. Ratis 3.3.0 times leadership transfers,
 * step-downs, reads and snapshot requests with {@link Timer}, whose deadlines are wall-clock times.
 * If the clock went back an hour during a transfer that fails, the leader would refuse all writes
 * for that hour. Ratis has no setting for this, so its timers are replaced by reflection.
 */
public final class MonotonicTimeouts {
    private static boolean installed;

    private MonotonicTimeouts() {}

    /** Takes effect for the whole JVM. Idempotent and thread-safe. */
    public static synchronized void install() {
        if (installed) {
            return;
        }
        RatisInternals.replaceTimers(i -> new MonotonicTimer("timer" + i));
        installed = true;
    }

    /** Supports only the method that Ratis calls; the other ways to schedule a task throw. */
    private static final class MonotonicTimer extends Timer {
        private final ScheduledExecutorService thread;

        MonotonicTimer(String name) {
            super(name, true);
            cancel(); // ends the superclass' thread
            thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(name));
        }

        @Override
        public void schedule(TimerTask task, long delayMillis) {
            var unused = thread.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
        }
    }
}
