package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.ImportProcess;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.testkit.Sql;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The steps of the seeded test. Each keeps the documented order: a copy or a new sequence takes
 * traffic only after the command has run to its end. Each fails unless its fault has fired.
 */
final class Faults {
    /** Ranges grow with each move, and those of an integer column would run out. */
    private static final long INTEGER_LOADS_END = 100_000_000;

    private static final int SHARDS_MAX = 3;

    enum Kind {
        MOVE,
        KILL,
        LOST_CONNECTIONS,
        TWO_RUNS,
        CRASH,
        CRASH_DURING_A_RUN,
        LAGGING_FAILOVER,
        FAILOVER_TO_ANOTHER_ADDRESS,
        COPY_OF_FILES,
        COPY_OF_A_DUMP,
        COPY_OF_THE_SCHEMA,
        STRIPPED_BOUNDS,
        RECREATED_SEQUENCE,
        DIRECT_DRAWS,
        RESTORE,
        RESTORE_WITH_A_SMALL_MARGIN,
        RECOVERY
    }

    private final Fleet fleet;
    private final Sequencer sequencer;

    /** The points of the last whole run, counted from its start. */
    private int points = 100;

    Faults(Fleet fleet) {
        this.fleet = fleet;
        this.sequencer = fleet.sequencer;
    }

    void inject(Kind kind) throws Exception {
        switch (kind) {
            case MOVE -> move(fleet.anyShard());
            case KILL -> disturbAMove(this::kill);
            case LOST_CONNECTIONS -> disturbAMove(this::cut);
            case TWO_RUNS -> disturbAMove(this::overtake);
            case CRASH -> crash(fleet.anyShard());
            case CRASH_DURING_A_RUN -> disturbAMove(this::crashDuringARun);
            case LAGGING_FAILOVER -> failOver(fleet.anyShard(), false);
            case FAILOVER_TO_ANOTHER_ADDRESS -> failOver(fleet.anyShard(), true);
            case COPY_OF_FILES -> copy(Fleet.Copy.FILES);
            case COPY_OF_A_DUMP -> copy(Fleet.Copy.DUMP);
            case COPY_OF_THE_SCHEMA -> copy(Fleet.Copy.SCHEMA);
            case STRIPPED_BOUNDS -> strip(fleet.anyShard(), fleet.anyTable());
            case RECREATED_SEQUENCE -> recreate(fleet.anyShard(), fleet.anyTable());
            case DIRECT_DRAWS -> drawDirectly();
            case RESTORE -> restore(true);
            case RESTORE_WITH_A_SMALL_MARGIN -> restore(false);
            case RECOVERY -> recover();
        }
    }

    /** Runs the command to its end, perhaps after a run that was interrupted. */
    void apply() throws Exception {
        if (fleet.random.nextBoolean()) {
            cut(Trap.MOVE, 1 + fleet.random.nextInt(40));
        }
        Trap counter = Trap.never();
        fleet.set(counter);
        sequencer.apply();
        points = counter.passed();
    }

    /** A range of which more than half is used. */
    private record Due(Shard shard, Table table, long maximum) {
        void checkThatItHasMoved() throws SQLException {
            assertThat(shard.minimum(table))
                    .as("the start of the range of %s in %s", table, shard)
                    .isGreaterThan(maximum);
        }
    }

    private Due useMoreThanHalf(Shard shard) throws SQLException {
        Table table = fleet.anyTable();
        if (table == Table.ITEMS && shard.maximum(table) > INTEGER_LOADS_END) {
            table = Table.ORDERS;
        }
        shard.load(table, 55 + fleet.random.nextInt(25));
        return new Due(shard, table, shard.maximum(table));
    }

    private Due move(Shard shard) throws Exception {
        Due due = useMoreThanHalf(shard);
        apply();
        due.checkThatItHasMoved();
        shard.awaitInserts();
        return due;
    }

    /** A run with a fault at one of its points. Returns whether the run came that far. */
    private interface Disturbance {
        boolean run(String countFrom, int point) throws Exception;
    }

    /** Most statements of a run only read, so every second fault aims at the move itself. */
    private void disturbAMove(Disturbance disturbance) throws Exception {
        boolean aimed = fleet.random.nextBoolean();
        int point = 1 + (int) (fleet.random.nextDouble() * (aimed ? 6 : points));
        while (!disturbAMove(disturbance, aimed ? Trap.MOVE : Trap.START, point)) {
            assertThat(point).as("the fault never fired").isGreaterThan(1);
            point /= 2;
        }
    }

    private boolean disturbAMove(Disturbance disturbance, String countFrom, int point)
            throws Exception {
        Due due = useMoreThanHalf(fleet.anyShard());
        boolean fired = disturbance.run(countFrom, point);
        fleet.set(Trap.never());
        fleet.admit();
        sequencer.apply();
        due.checkThatItHasMoved();
        return fired;
    }

    /** Cuts off a run at this point after the first statement of its move. */
    void cutAMove(int point) throws Exception {
        assertThat(disturbAMove(this::cut, Trap.MOVE, point)).as("the fault has fired").isTrue();
    }

    private Trap set(String countFrom, int point, Callable<Boolean> fault) {
        Trap trap = new Trap(countFrom, point, fault);
        System.out.println("  at " + trap);
        fleet.set(trap);
        return trap;
    }

    private boolean cut(String countFrom, int point) {
        Trap trap = set(countFrom, point, () -> true);
        sequencer.tryApply();
        return trap.hasFired();
    }

    private boolean kill(String countFrom, int point) throws Exception {
        CompletableFuture<ImportProcess> started = new CompletableFuture<>();
        Trap trap =
                set(
                        countFrom,
                        point,
                        () -> {
                            started.get().close();
                            return true;
                        });
        try (ImportProcess process =
                ImportProcess.startCommand(fleet.directory, Map.of(), sequencer.applyArguments())) {
            started.complete(process);
            ImportRun run = process.awaitEnd();
            assertThat(run.exitCode()).as("%s", run).isEqualTo(trap.hasFired() ? 128 + 9 : 0);
        }
        return trap.hasFired();
    }

    /**
     * Holds one run at the point while a second one runs. If the first holds a lock that the second
     * needs, both continue after a moment.
     */
    private boolean overtake(String countFrom, int point) {
        CompletableFuture<ImportRun> second = new CompletableFuture<>();
        Trap trap =
                set(
                        countFrom,
                        point,
                        () -> {
                            second.completeAsync(
                                            sequencer::tryApply, run -> new Thread(run).start())
                                    .thenRun(fleet.shards.get(0)::awaitInserts)
                                    .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                                    .join();
                            return false;
                        });
        ImportRun first = sequencer.tryApply();
        assertThat(first.exitCode()).as("the first of two runs: %s", first).isZero();
        if (trap.hasFired()) {
            assertThat(second.join().exitCode()).as("the second run: %s", second.join()).isZero();
        }
        return trap.hasFired();
    }

    private boolean crashDuringARun(String countFrom, int point) throws Exception {
        CompletableFuture<Boolean> crashed = new CompletableFuture<>();
        Trap trap =
                set(
                        countFrom,
                        point,
                        () -> {
                            for (Shard shard : fleet.shards) {
                                shard.crash();
                            }
                            crashed.complete(true);
                            return false;
                        });
        sequencer.tryApply();
        if (trap.hasFired()) {
            crashed.get();
            for (Shard shard : fleet.shards) {
                restart(shard);
            }
        }
        return trap.hasFired();
    }

    /** A restart needs no command, and costs no range. */
    private void crash(Shard shard) throws Exception {
        long maximum = shard.maximum(Table.ORDERS);
        shard.crash();
        restart(shard);
        fleet.admit();
        apply();
        assertThat(shard.maximum(Table.ORDERS)).as("the range after a crash").isEqualTo(maximum);
    }

    private static void restart(Shard shard) throws Exception {
        shard.database().start();
        assertThat(shard.database().log()).contains("automatic recovery in progress");
    }

    /** The standby has missed a move, and takes traffic without the command. */
    private void failOver(Shard shard, boolean anotherAddress) throws Exception {
        Database standby = fleet.keep(shard.database().copyFiles());
        Due lost = move(shard);
        shard.failOverTo(standby);
        assertThat(shard.maximum(lost.table)).as("the standby's range").isEqualTo(lost.maximum);
        if (anotherAddress) {
            shard.changeAddress();
            fleet.list();
        }
        fleet.admit();
        move(fleet.anyShard());
    }

    private void copy(Fleet.Copy kind) throws Exception {
        if (fleet.shards.size() == SHARDS_MAX) {
            fleet.remove(fleet.shards.get(SHARDS_MAX - 1));
        }
        Shard original = fleet.anyShard();
        Shard copy = fleet.addCopy(original, kind);
        assertThat(copy.maximum(Table.ORDERS)).isEqualTo(original.maximum(Table.ORDERS));
        apply();
    }

    /** The shard goes on inserting, inside its range, and gets the same bounds back. */
    private void strip(Shard shard, Table table) throws Exception {
        long maximum = shard.maximum(table);
        shard.execute(table.strip());
        assertThat(shard.maximum(table)).isGreaterThan(maximum);
        shard.awaitInserts();
        apply();
        assertThat(shard.maximum(table)).as("the bound of %s", table).isEqualTo(maximum);
    }

    private void recreate(Shard shard, Table table) throws Exception {
        shard.halt();
        shard.execute(table.recreate());
        assertThat(shard.minimum(table)).isOne();
        apply();
        assertThat(shard.minimum(table)).as("the start of the range").isGreaterThan(1);
    }

    /** Another program draws from the cluster's sequences, and stores its ids in a shard. */
    private void drawDirectly() throws SQLException {
        for (Table table : Table.values()) {
            long id = Sql.next(sequencer.url(), table.sequence());
            int span = table == Table.TICKETS ? 50 : 1;
            fleet.anyShard()
                    .execute(
                            "INSERT INTO %s VALUES (%d, 'a program', %d)"
                                    .formatted(table, id, span));
        }
    }

    /**
     * The dump lacks a live range. With a small margin in place of the file, the cluster stays
     * behind that range, and the command must notice.
     */
    private void restore(boolean withTheFile) throws Exception {
        Path dump = sequencer.dump();
        Due missed = move(fleet.anyShard());
        sequencer.replace(1);
        fleet.admit();
        List<String> restore =
                new ArrayList<>(List.of("restore", sequencer.url(), "--dump=" + dump));
        ImportRun refused = ImportRun.command(restore.toArray(String[]::new));
        assertThat(refused.exitCode()).as("without a file or a margin: %s", refused).isOne();
        if (withTheFile) {
            restore.add(sequencer.idFileOption());
        } else {
            for (Table table : Table.values()) {
                restore.add("--margin=" + table.sequence() + "=1");
            }
        }
        Sequencer.load(restore.toArray(String[]::new));
        if (withTheFile) {
            drawDirectly();
        } else {
            assertThat(sequencer.tryApply().err()).contains("run nextval reconcile");
            Sequencer.succeed("reconcile", sequencer.url(), sequencer.idFileOption());
        }
        useAllRangesOf(missed.table);
    }

    /** A single node needs no recovery, so a cluster of two takes over first. */
    private void recover() throws Exception {
        Path dump = sequencer.dump();
        sequencer.replace(2);
        Sequencer.load("restore", sequencer.url(), "--dump=" + dump, sequencer.idFileOption());
        sequencer.apply();
        Path stale = sequencer.copyData();
        Due missed = move(fleet.anyShard());
        sequencer.recover(stale);
        drawDirectly();
        useAllRangesOf(missed.table);
    }

    /** A range that was issued twice shows only when both of its holders use it. */
    private void useAllRangesOf(Table table) throws Exception {
        for (Shard shard : fleet.shards) {
            shard.load(table, 90);
        }
        apply();
    }
}
