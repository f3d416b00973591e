package io.nextval.server.consensus.raft;

import io.nextval.server.threads.DaemonThreads;

import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.TimeoutTimer;

import java.lang.reflect.Field;
import java.util.List;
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
final class MonotonicTimeouts {
    private static boolean installed;

    private MonotonicTimeouts() {}

    /** Takes effect for the whole JVM. Idempotent and thread-safe. */
    static synchronized void install() {
        if (installed) {
            return;
        }
        try {
            Field timers = TimeoutTimer.class.getDeclaredField("timers");
            Field value = MemoizedSupplier.class.getSuperclass().getDeclaredField("value");
            timers.setAccessible(true);
            value.setAccessible(true);
            List<?> suppliers = (List<?>) timers.get(TimeoutExecutor.getInstance());
            for (int i = 0; i < suppliers.size(); i++) {
                value.set(suppliers.get(i), new MonotonicTimer("timer" + i));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis has different timers", e);
        }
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
