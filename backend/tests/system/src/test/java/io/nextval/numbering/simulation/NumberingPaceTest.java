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

/** How soon the instances of a table number its rows, and with how many calls, in virtual time. */
@Timeout(120)
final class NumberingPaceTest implements FaultyProcess.Surroundings {
    private static final int PASSES = 24;
    private static final LocalDate DAY = LocalDate.of(2027, 3, 1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final VirtualTime time = new VirtualTime(threads);
    private final KeyedDatabase database = new KeyedDatabase(time, "shop");
    private final List<String> calls = new ArrayList<>();
    private StateMachine cluster = new StateMachine(time, 0);
    private long callNanos = millis(2);

    /** The instance whose calls do not return. */
    private String hanging = "none";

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
    public void trace(String line) {
        if (line.startsWith(hanging)) {
            time.sleep(KeyedWorld.seconds(1_000));
        }
        calls.add(line);
    }

    @Override
    public void stepped() {
        time.sleep(callNanos);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void arrivingRowsDoNotWaitForTheInterval(int instances) {
        useSeries(0);
        for (int i = 0; i < instances; i++) {
            start("instance" + i);
        }
        SplittableRandom random = new SplittableRandom(1);
        List<Long> delays = new ArrayList<>();
        for (int i = 0; i < 250; i++) {
            time.after(random.nextLong(KeyedWorld.seconds(5)), () -> commitAndTime(delays));
        }
        time.runUntil(KeyedWorld.seconds(7));

        assertThat(delays).hasSize(250);
        assertThat(delays.stream().sorted().toList().get(125)).isLessThan(millis(50));
        assertThat(count(" due")).as("searches in 7 seconds").isLessThan(450);
    }

    @Test
    void aTableThatHasBecomeIdleIsSearchedOnlyAtTheInterval() {
        start("first");
        time.runUntil(millis(500));
        commit(1, 1);
        time.runUntil(KeyedWorld.seconds(4));
        calls.clear();
        time.runUntil(KeyedWorld.seconds(14));

        assertThat(count(" due")).isBetween(9L, 10L);
    }

    @Test
    void aSlowSearchTakesAFifthOfTheTimeAtMost() {
        callNanos = millis(50);
        start("first");
        for (int i = 0; i < 100; i++) {
            time.after(millis(100L * i), () -> commit(1, 1));
        }
        time.runUntil(KeyedWorld.seconds(10));

        assertThat(count(" due")).as("with the regular ones").isBetween(20L, 50L);
    }

    @Test
    void theSearchesForReportedEventsTakeAFifthOfTheTimeAtMost() {
        useSeries(0);
        callNanos = millis(50);
        Numberer numberer = start("first");
        for (int i = 0; i < 500; i++) {
            time.after(
                    millis(20L * i),
                    () -> numberer.committed(List.of(commit(1, 0).get(0).place().id())));
        }
        time.runUntil(KeyedWorld.seconds(10));

        assertThat(count(" due")).as("with the regular ones").isBetween(20L, 50L);
    }

    @Test
    void anUnreadableEventKeepsItsPlaceAndIsReadAgainEverySecond() {
        useSeries(0);
        List<Row> events = commit(3, 0);
        database.unreadable.add(events.get(1).place().id());
        Numberer numberer = start("first");
        time.runUntil(millis(5_500));

        assertThat(due()).isEqualTo(2);
        assertThat(numberer.isFailing()).isTrue();
        assertThat(numberer.problemOf(events.get(2).place().id())).contains("was interrupted");
        assertThat(count(" read ")).isLessThan(50);

        database.unreadable.clear();
        assertThat(nanosUntilNoneIsDue()).isLessThan(KeyedWorld.seconds(2));
        assertThat(events)
                .extracting(event -> requireNonNull(database.rows().get(event.place())).number())
                .containsExactly("1", "2", "3");
    }

    /** A pass has a read, a draw in two parts and a store. */
    @Test
    void aPassDrawsWhileTheOneBeforeItIsStored() {
        useSeries(0);
        callNanos = millis(20);
        commit(PASSES * Batches.ROWS_MAX, 0);
        start("first");

        assertThat(nanosUntilNoneIsDue()).isLessThan((long) (3.6 * PASSES * callNanos));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 50})
    void aSecondInstanceLeavesABacklogToTheFirst(int series) {
        startTwoOnABacklog(series);
        long unused = nanosUntilNoneIsDue();

        assertThat(count(" store ")).isLessThanOrEqualTo(PASSES + 3);
        assertThat(count(" draw ")).isLessThanOrEqualTo(2 * (PASSES + 3));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void theOtherInstanceContinuesSoonAfterOneHangs(int series) {
        startTwoOnABacklog(series);
        time.runUntil(millis(900));
        hanging = count("first store ") > count("second store ") ? "first" : "second";
        long due = due();
        time.runUntil(time.now() + millis(1_500));

        assertThat(due()).isLessThan(due - 2 * Batches.ROWS_MAX);
        assertThat(nanosUntilNoneIsDue()).isLessThan(KeyedWorld.seconds(4));
    }

    private void startTwoOnABacklog(int series) {
        useSeries(series);
        callNanos = millis(20);
        commit(PASSES * Batches.ROWS_MAX, series);
        start("first");
        start("second");
    }

    /** Without series, the table has events. */
    private void useSeries(int series) {
        if (series == 0) {
            database.hasEvents = true;
            cluster = StateMachine.forEvents(time);
        }
    }

    private Numberer start(String label) {
        FaultyProcess process =
                new FaultyProcess(label, this, time, new SplittableRandom(1), () -> {});
        Numberer numberer =
                new Numberer(
                        new KeyedTable(process, database, "invoice", 0),
                        new KeyedLedger(process, cluster, time),
                        document -> time.sleep(KeyedWorld.seconds(1_000)), // settling is slow here
                        new Log(message -> {}),
                        new Numberer.Host(process, process, List::of),
                        Duration.ofSeconds(1));
        numberer.start();
        return numberer;
    }

    private List<Row> commit(int count, int series) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Row row = database.newEvent(new UUID(database.rows().size(), i));
            rows.add(series == 0 ? row : row.finalAs("t" + i % series, DAY));
        }
        database.commit(rows);
        return rows;
    }

    private void commitAndTime(List<Long> delays) {
        long begin = time.now();
        KeyedDatabase.Place place = commit(1, 0).get(0).place();
        while (requireNonNull(database.rows().get(place)).isDue()) {
            time.sleep(millis(5));
        }
        delays.add(time.now() - begin);
    }

    private long nanosUntilNoneIsDue() {
        long begin = time.now();
        while (due() > 0 && time.now() - begin < KeyedWorld.seconds(20)) {
            time.runUntil(time.now() + callNanos);
        }
        assertThat(due()).isZero();
        return time.now() - begin;
    }

    private long due() {
        return database.rows().values().stream().filter(Row::isDue).count();
    }

    private long count(String call) {
        return calls.stream().filter(line -> line.contains(call)).count();
    }

    private static long millis(long count) {
        return TimeUnit.MILLISECONDS.toNanos(count);
    }
}
