package io.nextval.server.threads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A periodic task that rests while nothing happens. After each {@link #wake} it runs ten times at
 * its own pace, and otherwise once a second. So an idle node spends little on it, and an event
 * without a wake-up is still handled. Failures are logged as by {@link Periodic}. Thread-safe.
 */
public final class WakingTask {
    private static final Logger LOG = LoggerFactory.getLogger(WakingTask.class);

    /** The later runs see the consequences of an event, such as the replies of other nodes. */
    static final int RUNS = 10;

    private static final long RESTING_MILLIS = 1_000;

    private final ScheduledExecutorService thread;
    private final String name;
    private final long pauseMillis;
    private final Runnable task;

    /** A run is scheduled or under way exactly while this is positive. */
    private final AtomicInteger runsLeft = new AtomicInteger();

    /**
     * @param thread an executor with one thread
     * @param name what the task does, for the log
     * @param pauseMillis the pause between two runs while the task is awake
     */
    public WakingTask(
            ScheduledExecutorService thread, String name, long pauseMillis, Runnable task) {
        this.thread = thread;
        this.name = name;
        this.pauseMillis = pauseMillis;
        this.task = task;
    }

    /** Starts the task, awake. */
    public void start() {
        wake();
        Periodic.withDelay(thread, name, RESTING_MILLIS, RESTING_MILLIS, this::runIfResting);
    }

    /** Makes the next run begin within one pause. Never blocks; cheap enough for each log entry. */
    public void wake() {
        if (runsLeft.get() != RUNS && runsLeft.getAndSet(RUNS) == 0) {
            schedule();
        }
    }

    private void runIfResting() {
        if (runsLeft.get() == 0) {
            task.run();
        }
    }

    private void runAwake() {
        Periodic.run(thread, name, task);
        if (runsLeft.decrementAndGet() > 0) {
            schedule();
        }
    }

    private void schedule() {
        try {
            var unused = thread.schedule(this::runAwake, pauseMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("{} has ended, because the node is closing", name, e);
        }
    }
}
