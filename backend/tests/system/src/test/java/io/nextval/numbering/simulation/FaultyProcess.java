package io.nextval.numbering.simulation;

import io.nextval.numbering.Scheduler;

import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A process in virtual time. Before and after each of its calls, it can be paused or killed, or
 * lose the connection.
 */
final class FaultyProcess implements Scheduler {
    final String label;

    /** The end of the last fault that has delayed it. */
    long calmSince;

    private final Surroundings world;
    private final VirtualTime time;
    private final SplittableRandom random;
    private final Runnable whenKilled;
    private boolean isAlive = true;

    /** The run that a process is part of. */
    interface Surroundings {
        /** A number below the bound; negative once the faults have ended. */
        int chance(int bound);

        boolean isClusterDown();

        void trace(String line);

        /** Called after each call, which may have changed a database or the cluster. */
        void stepped();
    }

    interface Call<T> {
        T run() throws SQLException;
    }

    FaultyProcess(
            String label,
            Surroundings world,
            VirtualTime time,
            SplittableRandom random,
            Runnable whenKilled) {
        this.label = label;
        this.world = world;
        this.time = time;
        this.random = random;
        this.whenKilled = whenKilled;
        this.calmSince = time.now();
    }

    boolean isRunning() {
        return isAlive && !time.isOver();
    }

    <T> T callDatabase(String what, Call<T> call) throws SQLException {
        return call(what, call, false);
    }

    <T> T callCluster(String what, Call<T> call) throws SQLException {
        return call(what, call, true);
    }

    private <T> T call(String what, Call<T> call, boolean isCluster) throws SQLException {
        step(what);
        failSometimes(isCluster && world.isClusterDown());
        world.trace(label + " " + what);
        T result = call.run();
        world.stepped();
        step(what);
        failSometimes(false); // the reply is lost
        return result;
    }

    /** Calls a listener that hangs if it is told to, and otherwise sometimes fails or is slow. */
    void callListener(Runnable announce, BooleanSupplier hangs) {
        step("listener");
        announce.run();
        int chance = world.chance(20);
        if (hangs.getAsBoolean()) {
            time.sleep(TimeUnit.SECONDS.toNanos(1_000));
        } else if (chance == 0) {
            throw new StackOverflowError();
        } else if (chance == 1) {
            time.sleep(TimeUnit.SECONDS.toNanos(1));
        }
        step("listener has returned");
    }

    private void failSometimes(boolean surely) throws SQLException {
        if (surely || world.chance(150) == 0) {
            calmSince = Math.max(calmSince, time.now());
            throw new SQLException("the connection is lost", "08006");
        }
    }

    private void step(String what) {
        if (!isRunning()) {
            throw new VirtualTime.Killed();
        }
        int chance = world.chance(600);
        if (chance == 0) {
            world.trace(label + " dies at " + what);
            isAlive = false;
            whenKilled.run();
        } else if (chance > 0 && chance < 4) {
            long pause = TimeUnit.SECONDS.toNanos(1 + random.nextInt(20));
            calmSince = Math.max(calmSince, time.now() + pause);
            world.trace(label + " pauses at " + what);
            time.sleep(pause);
        } else if (random.nextInt(12) == 0) {
            time.sleep(random.nextInt(20_000_000));
        } else {
            time.spend(100_000);
        }
        if (!isAlive) {
            throw new VirtualTime.Killed();
        }
    }

    @Override
    public long nanoTime() {
        return time.now();
    }

    @Override
    public Task task(LongSupplier step) {
        return new Task() {
            private long due = NEVER;
            private boolean isRunning;

            @Override
            public void runWithin(long nanos) {
                long wanted = time.now() + Math.max(0, nanos);
                if (wanted < due && !time.isOver()) {
                    due = wanted;
                    time.after(nanos, this::run);
                }
            }

            private void run() {
                if (isAlive && !isRunning && due <= time.now()) {
                    due = NEVER;
                    isRunning = true;
                    time.spend(10_000);
                    long delay = step.getAsLong();
                    isRunning = false;
                    long requested = due - time.now();
                    due = NEVER;
                    runWithin(Math.min(delay, requested));
                }
            }
        };
    }
}
