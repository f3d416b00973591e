package io.nextval.server.cli.bench;

import io.nextval.server.threads.DaemonThreads;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Threads that call one database as fast as it answers, each over its own connection with its own
 * prepared statements. One thread may call {@link #run} repeatedly.
 */
public final class Workers implements AutoCloseable {
    private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
    private static final int LATENCY_DIGITS = 3;

    private final List<Worker> workers = new ArrayList<>();

    /**
     * Opens the connections. All sequences are used: if there are more sequences than threads, each
     * thread draws from its share of them in turn.
     *
     * @param checks one for each sequence, which receives every value
     */
    public Workers(
            Database database,
            int threads,
            List<String> sequences,
            int rows,
            List<ValueCheck> checks)
            throws SQLException {
        try {
            for (int i = 0; i < threads; i++) {
                Worker worker =
                        new Worker(
                                database.connections().open(),
                                database.usesKeys() ? "order-" + i + "-" : null);
                workers.add(worker);
                int first = i % sequences.size();
                for (int s = first; s < sequences.size(); s += threads) {
                    worker.draws.add(
                            worker.draw(checks.get(s), database.sql(sequences.get(s), rows)));
                }
            }
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    /** Runs the load for the given time and returns the measurements; throws if a call fails. */
    public Window run(long millis) throws SQLException, InterruptedException {
        CountDownLatch start = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();
        for (Worker worker : workers) {
            worker.prepare(TimeUnit.MILLISECONDS.toNanos(millis), start);
            Thread thread = DaemonThreads.unstarted("bench-" + threads.size(), worker);
            thread.start();
            threads.add(thread);
        }
        long begin = System.nanoTime();
        start.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
        long nanos = System.nanoTime() - begin;
        Histogram latencies = new Histogram(LATENCY_NANOS_MAX, LATENCY_DIGITS);
        long values = 0;
        for (Worker worker : workers) {
            values += worker.collect(latencies);
        }
        return new Window(values, nanos, latencies);
    }

    @Override
    public void close() throws SQLException {
        for (Worker worker : workers) {
            worker.connection.close();
        }
    }

    /** One thread's statement for one sequence, and the values that it returned. */
    private record Draw(ValueCheck check, PreparedStatement statement, ValueLog log) {}

    private static final class Worker implements Runnable {
        private final Connection connection;

        /** Null if the calls have no keys. */
        private final @Nullable String keyPrefix;

        private final List<Draw> draws = new ArrayList<>();
        private final Histogram latencies = new Histogram(LATENCY_NANOS_MAX, LATENCY_DIGITS);
        private CountDownLatch start = new CountDownLatch(0);
        private long keys;
        private long runNanos;
        private long values;
        private int next;
        private @Nullable SQLException failure;

        Worker(Connection connection, @Nullable String keyPrefix) {
            this.keyPrefix = keyPrefix;
            this.connection = connection;
        }

        Draw draw(ValueCheck check, String sql) throws SQLException {
            return new Draw(check, connection.prepareStatement(sql), new ValueLog());
        }

        void prepare(long nanos, CountDownLatch latch) {
            runNanos = nanos;
            start = latch;
            values = 0;
            latencies.reset();
        }

        @Override
        public void run() {
            try {
                start.await();
                long begin = System.nanoTime();
                long before = begin;
                while (before - begin < runNanos) {
                    call();
                    long after = System.nanoTime();
                    latencies.recordValue(Math.min(after - before, LATENCY_NANOS_MAX));
                    before = after;
                }
            } catch (SQLException e) {
                failure = e;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void call() throws SQLException {
            Draw draw = draws.get(next);
            next = next + 1 < draws.size() ? next + 1 : 0;
            if (keyPrefix != null) {
                draw.statement.setString(1, keyPrefix + keys++);
            }
            try (ResultSet rows = draw.statement.executeQuery()) {
                while (rows.next()) {
                    draw.log.add(rows.getLong(1));
                    values++;
                }
            }
            if (draw.log.isFull()) {
                draw.log.drainTo(draw.check);
            }
        }

        long collect(Histogram sum) throws SQLException {
            if (failure != null) {
                throw failure;
            }
            for (Draw draw : draws) {
                draw.log.drainTo(draw.check);
            }
            sum.add(latencies);
            return values;
        }
    }
}
