package io.nextval.benchmarks;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Threads that each open a connection and repeat one query as fast as they can. The query's
 * parameter is a random name: "tenant0", "tenant1" and so on.
 */
record Callers(int count, int tenants, String sql) {
    /** Returns the number of calls that all threads made. */
    long run(Callable<Connection> connect, Duration duration) throws Exception {
        long endNanos = System.nanoTime() + duration.toNanos();
        List<Callable<Long>> callers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            SplittableRandom random = new SplittableRandom(i);
            callers.add(() -> call(connect.call(), random, endNanos));
        }
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            long calls = 0;
            for (Future<Long> caller : threads.invokeAll(callers)) {
                calls += caller.get();
            }
            return calls;
        } finally {
            threads.shutdownNow();
        }
    }

    private long call(Connection connection, SplittableRandom random, long endNanos)
            throws SQLException {
        long calls = 0;
        try (connection;
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (; System.nanoTime() - endNanos < 0; calls++) {
                statement.setString(1, "tenant" + random.nextInt(tenants));
                statement.executeQuery().close();
            }
        }
        return calls;
    }
}
