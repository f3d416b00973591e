package io.nextval.examples.eventlog;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Two writers for each outbox, whose transactions commit out of order or roll back. */
final class Writers implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<Long>> commits = new ArrayList<>();
    private volatile boolean stopped;

    Writers(List<String> urls, long seed) {
        Random seeds = new Random(seed);
        for (String url : urls) {
            for (int i = 0; i < 2; i++) {
                Random random = new Random(seeds.nextLong());
                commits.add(threads.submit(() -> write(url, random)));
            }
        }
    }

    private long write(String url, Random random) throws SQLException {
        long committed = 0;
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            while (!stopped) {
                statement.execute(
                        "INSERT INTO outbox (payload) VALUES ('" + random.nextInt() + "')");
                // A few transactions outlast a search of the numbering.
                statement.execute(
                        "SELECT pg_sleep(" + (random.nextInt(100) == 0 ? 1.5 : 0.02) + ")");
                if (random.nextInt(5) == 0) {
                    connection.rollback();
                } else {
                    connection.commit();
                    committed++;
                }
            }
        }
        return committed;
    }

    /** Stops the writers, and returns how many events they have committed. */
    long stop() throws InterruptedException, ExecutionException {
        close();
        long committed = 0;
        for (Future<Long> writer : commits) {
            committed += writer.get();
        }
        return committed;
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdown();
    }
}
