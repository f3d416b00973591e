package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Log;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.simulation.KeyedDatabase.Row;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** A live invoice waits for a few passes at most, however many rows of a bulk run are due. */
@Timeout(120)
final class BulkRunTest implements FaultyProcess.Surroundings {
    private static final int FEW_PASSES = 4 * Batches.ROWS_MAX;
    private static final long CALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final LocalDate DAY = LocalDate.of(2027, 3, 1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final VirtualTime time = new VirtualTime(threads);
    private final KeyedDatabase database = new KeyedDatabase(time, "shop");

    @AfterEach
    void stopThreads() {
        time.end();
        threads.shutdownNow();
    }

    @Override
    public int chance(int bound) {
        return -1;
    }

    @Override
    public boolean isClusterDown() {
        return false;
    }

    @Override
    public void trace(String line) {}

    @Override
    public void stepped() {
        time.sleep(CALL_NANOS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"new tenant", "t1500"})
    void anInvoiceThatASearchFindsOvertakesABillingRun(String tenant) {
        List<Object> unused = commit(12_000, i -> "t" + i % 3_000);
        Numberer unusedNumberer = start(Duration.ofMillis(500));
        time.runUntil(KeyedWorld.seconds(2));

        assertThat(rowsNumberedBefore(commit(1, i -> tenant).get(0))).isLessThan(FEW_PASSES);
    }

    @Test
    void aReportedInvoiceOvertakesAReportedImport() {
        Numberer numberer = start(Duration.ofMinutes(1));
        time.runUntil(KeyedWorld.seconds(2));
        numberer.committed(commit(8_000, i -> "import"));
        List<Object> live = commit(1, i -> "live");
        numberer.committed(live);

        assertThat(rowsNumberedBefore(live.get(0))).isLessThan(FEW_PASSES);
        assertThat(database.rows().values())
                .filteredOn(row -> row.series().equals("import") && row.number() != null)
                .allMatch(row -> ("import-27-" + row.place().id()).equals(row.number()));
    }

    @Test
    void aBriefLockKeepsTheOrderOfASeries() {
        List<Object> unused = commit(3, i -> "acme");
        database.locked.add(new KeyedDatabase.Place("invoice", 2));
        Numberer unusedNumberer = start(Duration.ofMinutes(1));

        // Only the first read finds the lock.
        assertThat(rowsNumberedBefore(1L)).isPositive();
        database.locked.clear();
        time.runUntil(time.now() + KeyedWorld.seconds(5));

        assertThat(database.rows().values())
                .map(Row::number)
                .containsExactly("acme-27-1", "acme-27-2", "acme-27-3");
    }

    private Numberer start(Duration interval) {
        FaultyProcess process =
                new FaultyProcess("shop", this, time, new SplittableRandom(1), () -> {});
        Numberer numberer =
                new Numberer(
                        new KeyedTable(process, database, "invoice", 0),
                        new KeyedLedger(process, new StateMachine(time, 0), time),
                        document ->
                                time.sleep(
                                        KeyedWorld.seconds(
                                                1_000)), // settling is slow in this model
                        new Log(message -> {}),
                        new Numberer.Host(process, process, List::of),
                        interval);
        numberer.start();
        return numberer;
    }

    private List<Object> commit(int count, IntFunction<String> tenant) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            KeyedDatabase.Place place = database.nextPlace("invoice");
            rows.add(new Row(place, new UUID(1, place.id()), i, tenant.apply(i), DAY, true, null));
        }
        database.commit(rows);
        return rows.stream().<Object>map(row -> row.place().id()).toList();
    }

    private long rowsNumberedBefore(Object id) {
        long before = numbered();
        while (requireNonNull(database.rows().get(new KeyedDatabase.Place("invoice", (Long) id)))
                .isDue()) {
            time.runUntil(time.now() + CALL_NANOS);
        }
        return numbered() - before;
    }

    private long numbered() {
        return database.rows().values().stream().filter(row -> !row.isDue()).count();
    }
}
