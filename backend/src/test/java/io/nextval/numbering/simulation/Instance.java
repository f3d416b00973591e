package io.nextval.numbering.simulation;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.Log;
import io.nextval.numbering.Numberer;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.inferred.InferredKeys;
import io.nextval.numbering.simulation.ModelDatabase.Row;
import io.nextval.numbering.simulation.VirtualTime.Killed;

import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.logging.Logger;

/**
 * One instance of the application, with the real numbering. Before and after each of its calls, it
 * can be paused or killed, or lose the connection.
 */
final class Instance implements Scheduler {
    final String label;
    final ModelDatabase database;
    final Numberer numberer;

    /** The last warning about each row, by the text of its id. */
    final Map<String, String> warnings = new HashMap<>();

    /** The end of the last fault that has delayed this instance. */
    long calmSince;

    boolean isAlive = true;

    private final World world;
    private final VirtualTime time;

    interface Call<T> {
        T run() throws SQLException;
    }

    Instance(World world, String label, ModelDatabase database, String mapping, boolean hasUuids) {
        this.world = world;
        this.time = world.time;
        this.label = label;
        this.database = database;
        this.calmSince = time.now();
        Logger logger = Logger.getAnonymousLogger();
        logger.setFilter(record -> logged(record.getMessage()));
        ModelTable table = new ModelTable(this, mapping, hasUuids);
        StateMachineLedger ledger = new StateMachineLedger(this, world.cluster, world.guarantee);
        this.numberer =
                new Numberer(
                        table,
                        parts -> new InferredKeys(parts, table, ledger),
                        ledger,
                        this::listen,
                        new Log(logger),
                        new Numberer.Host(this, this, List::of),
                        Duration.ofNanos(World.INTERVAL));
    }

    LocalDate recentAfter() {
        return world.recentAfter;
    }

    private boolean logged(String message) {
        if (isAlive && !time.isOver()) {
            world.trace(label + " logs: " + message);
            // The warning about a lost row can follow that about a new row with the same id.
            if (message.startsWith("invoice ") && !message.contains("has disappeared")) {
                warnings.put(message.split(" ", -1)[1], message);
            }
            world.guarantee.logged(message);
        }
        return false;
    }

    private void listen(Document document) {
        step("listener");
        String number = requireNonNull(document.number());
        world.guarantee.announced(database, document.id(), number);
        Row row = database.rows().get(document.id());
        int chance = world.chance(20);
        if (row != null && world.hanging.contains(row.document())) {
            time.sleep(World.seconds(1_000));
        } else if (chance == 0) {
            throw new StackOverflowError();
        } else if (chance == 1) {
            time.sleep(World.seconds(1));
        }
        step("listener has returned");
    }

    <T> T callDatabase(String what, Call<T> call) throws SQLException {
        return call(what, call, false);
    }

    <T> T callCluster(String what, Call<T> call) throws SQLException {
        if (world.clusterCallNanos > 0) {
            time.sleep(world.clusterCallNanos);
        }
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

    private void failSometimes(boolean surely) throws SQLException {
        if (surely || world.chance(150) == 0) {
            calmSince = Math.max(calmSince, time.now());
            throw new SQLException("the connection is lost", "08006");
        }
    }

    private void step(String what) {
        if (!isAlive || time.isOver()) {
            throw new Killed();
        }
        int chance = world.chance(600);
        if (chance == 0) {
            world.kill(this, what);
        } else if (chance > 0 && chance < 4) {
            long pause = World.seconds(1 + world.random.nextInt(20));
            calmSince = Math.max(calmSince, time.now() + pause);
            world.trace(label + " pauses at " + what);
            time.sleep(pause);
        } else if (world.random.nextInt(12) == 0) {
            time.sleep(world.random.nextInt(20_000_000));
        } else {
            time.spend(100_000);
        }
        if (!isAlive) {
            throw new Killed();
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
