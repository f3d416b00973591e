package io.nextval.testkit;

import static org.awaitility.Awaitility.await;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Draws numbers sequentially over one connection, and records the longest wait. Stops at the first
 * error.
 */
public final class SteadyCaller implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Pace pace = new Pace(1);
    private final Thread thread;
    private volatile boolean stopped;
    private final AtomicLong answers = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile @Nullable SQLException error;

    /** Begins at once. */
    public SteadyCaller(String url, String sequence) {
        thread = new Thread(() -> draw(url, sequence), "steady-caller");
        thread.setDaemon(true);
        thread.start();
    }

    private void draw(String url, String sequence) {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement next =
                        connection.prepareStatement("SELECT NEXTVAL('" + sequence + "')")) {
            while (!stopped) {
                long begin = System.nanoTime();
                try (ResultSet row = next.executeQuery()) {
                    row.next();
                }
                longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
                answers.incrementAndGet();
                LockSupport.parkNanos(pace.pauseNanos());
            }
        } catch (SQLException e) {
            error = e;
        }
    }

    /** Waits for {@code more} further numbers. */
    public void awaitAnswers(long more) throws SQLException {
        long goal = answers.get() + more;
        pace.atFullSpeed(
                () ->
                        await(more + " more numbers")
                                .atMost(PATIENCE)
                                .until(() -> error != null || answers.get() >= goal));
        SQLException failed = error;
        if (failed != null) {
            throw failed;
        }
    }

    /** The longest that it waited for a number since {@link #forgetWaits}. */
    public Duration longestWait() {
        return Duration.ofNanos(longestNanos.get());
    }

    public void forgetWaits() {
        longestNanos.set(0);
    }

    @Override
    public void close() {
        stopped = true;
        thread.interrupt();
    }
}
