package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures a column with a range beside a plain {@code bigserial}, and the longest insert while the
 * range moves. PostgreSQL runs without fsync, so that no wait for the disk hides a difference.
 */
@Timeout(300)
final class RangesBench {
    private static final int WRITERS = 4;
    private static final int ROUNDS = 15;
    private static final int TURN_MILLIS = 600;
    private static final String ONE_ROW = "INSERT INTO %s DEFAULT VALUES";
    private static final String BULK = "INSERT INTO %s SELECT FROM generate_series(1, 100)";

    @TempDir private Path directory = Path.of("");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private String url = "";

    @Test
    void measures() throws Exception {
        try (Database database = Database.create(PostgresBuild.SYSTEM.programs(), directory);
                Sequencer sequencer = new Sequencer(directory)) {
            url = database.url();
            Sql.execute(url, "CREATE TABLE plain (id bigserial PRIMARY KEY)");
            Sql.execute(url, "CREATE TABLE ranged (id bigserial PRIMARY KEY)");
            sequencer.list(
                    List.of(database.port()), "sequence = ranged_id_seq\ncolumns = ranged.id\n");
            sequencer.apply();

            compare("single rows", ONE_ROW, sequencer);
            compare("100 rows a statement", BULK, sequencer);
            stall("no move", 0, () -> pause(3000) + " ms");
            stall("moves", 0, () -> move(sequencer, 10));
            stall("moves among transactions of 1 s", 3, () -> move(sequencer, 3));
            try (Connection blocker = DriverManager.getConnection(url)) {
                useMostOfTheRange();
                blocker.setAutoCommit(false);
                blocker.createStatement().execute(ONE_ROW.formatted("ranged"));
                stall(
                        "a move that stays blocked",
                        0,
                        () -> "exit code " + sequencer.tryApply().exitCode());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Every second round runs backward, which cancels a drift of the machine's speed. */
    private void compare(String name, String insert, Sequencer sequencer) throws Exception {
        double[] ratios = new double[ROUNDS];
        double[] rates = new double[ROUNDS];
        for (int round = -2; round < ROUNDS; round++) {
            sequencer.apply();
            boolean forward = round % 2 == 0;
            double first = rate(insert, forward ? "ranged" : "plain");
            double second = rate(insert, forward ? "plain" : "ranged");
            if (round >= 0) {
                rates[round] = forward ? first : second;
                ratios[round] = forward ? first / second : second / first;
            }
        }
        Arrays.sort(ratios);
        Arrays.sort(rates);
        System.out.printf(
                "%s: %.2f of a plain column's rate (quartiles %.2f to %.2f), %,.0f statements/s%n",
                name,
                ratios[ROUNDS / 2],
                ratios[ROUNDS / 4],
                ratios[ROUNDS * 3 / 4],
                rates[ROUNDS / 2]);
    }

    private double rate(String insert, String table) throws Exception {
        Sql.execute(url, "TRUNCATE plain, ranged");
        LongSummaryStatistics nanos = during(insert.formatted(table), () -> pause(TURN_MILLIS));
        return WRITERS * 1e9 / nanos.getAverage();
    }

    /** The long transactions start in turns, so that one of them always holds the sequence. */
    private void stall(String name, int longTransactions, Callable<String> work) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        List<Future<?>> holders = new ArrayList<>();
        for (int i = 0; i < longTransactions; i++) {
            String hold = "SELECT nextval('ranged_id_seq'), pg_sleep(1)";
            holders.add(threads.submit(() -> repeat(hold, done)));
            pause(1000 / longTransactions);
        }
        StringBuilder result = new StringBuilder();
        LongSummaryStatistics nanos =
                during(ONE_ROW.formatted("ranged"), () -> result.append(work.call()));
        done.set(true);
        for (Future<?> holder : holders) {
            holder.get();
        }
        System.out.printf(
                "%s (%s): the longest of %,d inserts took %,.0f ms%n",
                name, result, nanos.getCount(), nanos.getMax() / 1e6);
    }

    /** Returns the times of the inserts that ran beside the work. Fails if an insert fails. */
    private LongSummaryStatistics during(String insert, Callable<?> work) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        List<Future<LongSummaryStatistics>> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(threads.submit(() -> repeat(insert, done)));
        }
        try {
            work.call();
        } finally {
            done.set(true);
        }
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        for (Future<LongSummaryStatistics> writer : writers) {
            nanos.combine(writer.get());
        }
        return nanos;
    }

    private LongSummaryStatistics repeat(String sql, AtomicBoolean done) throws SQLException {
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement statement = connection.prepareStatement(sql)) {
            while (!done.get()) {
                long start = System.nanoTime();
                statement.execute();
                nanos.accept(System.nanoTime() - start);
            }
        }
        return nanos;
    }

    private String move(Sequencer sequencer, int times) throws SQLException {
        for (int i = 0; i < times; i++) {
            long position = useMostOfTheRange();
            sequencer.apply();
            assertThat(bound("seqmin")).isGreaterThan(position);
        }
        return times + " times";
    }

    private long useMostOfTheRange() throws SQLException {
        long position =
                bound("greatest(seqmax - (seqmax - seqmin) / 3, nextval(seqrelid) + 100000)");
        Sql.execute(url, "SELECT setval('ranged_id_seq', " + position + ")");
        return position;
    }

    private long bound(String expression) throws SQLException {
        String query = "SELECT %s FROM pg_sequence WHERE seqrelid = 'ranged_id_seq'::regclass";
        return Long.parseLong(Sql.rows(url, query.formatted(expression)).get(0));
    }

    private static int pause(int millis) throws InterruptedException {
        Thread.sleep(millis);
        return millis;
    }
}
