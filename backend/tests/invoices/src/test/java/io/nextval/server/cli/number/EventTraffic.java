package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A writer, a reader and a purge on the table {@code outbox}, each on its own thread. There is one
 * writer, so the reader expects each event to have its position among the inserts as its number.
 */
final class EventTraffic implements AutoCloseable {
    private static final int COMMITS_PER_SECOND = 100;
    private static final int READ_MILLIS = 50;
    private static final int READ_EVENTS_MAX = 10_000;
    private static final int PURGE_SECONDS = 15;

    /** The purge leaves the events of so many seconds before the reader's position. */
    private static final int KEPT_SECONDS = 20;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    private final CompletableFuture<Void> failure = new CompletableFuture<>();
    private final List<Connection> connections = new ArrayList<>();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong purged = new AtomicLong();
    private final List<ScheduledFuture<?>> tasks = new ArrayList<>();
    private final String database;
    private boolean writes = true;

    private interface Task {
        void run() throws SQLException;
    }

    /** Starts the threads. */
    EventTraffic(String cluster, String database, int rate) throws SQLException {
        this.database = database;
        PreparedStatement insert =
                prepare(
                        database,
                        "INSERT INTO outbox (payload) SELECT jsonb_build_object('position', i) FROM generate_series(?, ?) i ORDER BY i");
        PreparedStatement settled = prepare(cluster, "SELECT settled('events')");
        PreparedStatement select =
                prepare(
                        database,
                        "SELECT number, (payload->>'position')::bigint FROM outbox WHERE number > ? AND number <= ? ORDER BY number");
        PreparedStatement delete = prepare(database, "DELETE FROM outbox WHERE number <= ?");
        repeat(1_000 / COMMITS_PER_SECOND, () -> write(insert, rate / COMMITS_PER_SECOND));
        repeat(READ_MILLIS, () -> readSettled(settled, select));
        repeat(
                PURGE_SECONDS * 1_000,
                () -> {
                    delete.setLong(1, read.get() - (long) KEPT_SECONDS * rate);
                    purged.addAndGet(delete.executeUpdate());
                });
    }

    private PreparedStatement prepare(String url, String sql) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connections.add(connection);
        return connection.prepareStatement(sql);
    }

    private void repeat(long millis, Task task) {
        Runnable reporting =
                () -> {
                    try {
                        task.run();
                    } catch (SQLException | RuntimeException | AssertionError e) {
                        failure.completeExceptionally(e);
                    }
                };
        tasks.add(threads.scheduleAtFixedRate(reporting, 0, millis, TimeUnit.MILLISECONDS));
    }

    private synchronized void write(PreparedStatement insert, int count) throws SQLException {
        if (writes) {
            insert.setLong(1, written.get() + 1);
            insert.setLong(2, written.get() + count);
            written.addAndGet(insert.executeUpdate());
        }
    }

    private void readSettled(PreparedStatement settled, PreparedStatement select)
            throws SQLException {
        long last;
        try (ResultSet row = settled.executeQuery()) {
            row.next();
            last = Math.min(row.getLong(1), read.get() + READ_EVENTS_MAX);
        }
        select.setLong(1, read.get());
        select.setLong(2, last);
        try (ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                assertThat(rows.getLong(1)).as("the next number").isEqualTo(read.get() + 1);
                assertThat(rows.getLong(2)).as("the event's position").isEqualTo(rows.getLong(1));
                read.incrementAndGet();
            }
        }
        assertThat(read.get()).as("the last settled event").isEqualTo(last);
    }

    long written() {
        return written.get();
    }

    long read() {
        return read.get();
    }

    long purged() {
        return purged.get();
    }

    /** Returns at this {@link System#nanoTime}, or throws as soon as a thread has failed. */
    void runUntil(long nanos) throws InterruptedException, ExecutionException {
        try {
            failure.get(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException expected) {
            // No thread has failed.
        }
    }

    /** Stops the writer, and waits until the reader has every event. */
    void drain() throws Exception {
        synchronized (this) {
            writes = false;
        }
        await().atMost(Duration.ofMinutes(20))
                .until(() -> failure.isDone() || read.get() == written.get());
        runUntil(System.nanoTime());
        assertThat(Sql.rows(database, "SELECT id FROM outbox WHERE number IS NULL")).isEmpty();
    }

    @Override
    public void close() throws SQLException {
        tasks.forEach(task -> task.cancel(false));
        threads.shutdown();
        await().atMost(Duration.ofMinutes(1)).until(threads::isTerminated);
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
