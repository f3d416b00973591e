package io.nextval.server.cli.ranges;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A thread that repeats a statement. Closing it fails if the statement has ever failed. */
final class Inserts implements AutoCloseable {
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private final CompletableFuture<Void> ended;
    private volatile boolean isClosed;

    Inserts(String database, String sql) {
        ended = CompletableFuture.runAsync(() -> run(database, sql), r -> new Thread(r).start());
        awaitMore();
    }

    private void run(String database, String sql) {
        try (Connection connection = DriverManager.getConnection(database);
                Statement statement = connection.createStatement()) {
            while (!isClosed) {
                long began = System.nanoTime();
                statement.execute(sql + "; SELECT pg_sleep(0.002)");
                longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
                count.incrementAndGet();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    void awaitMore() {
        long target = count.get() + 2;
        await().atMost(Duration.ofMinutes(1)).until(() -> ended.isDone() || count.get() >= target);
    }

    Duration longest() {
        return Duration.ofNanos(longestNanos.get());
    }

    @Override
    public void close() {
        awaitMore();
        isClosed = true;
        ended.join();
    }
}
