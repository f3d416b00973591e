package io.nextval.server.cli.importing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs independent steps over several connections, so that they share the cluster's log entries.
 *
 * @param threads has a thread for each connection
 */
record Lanes(List<Connection> connections, Executor threads) {

    interface Step {
        void run(Connection cluster) throws SQLException;
    }

    /** Runs all steps on the calling thread. */
    static Lanes of(Connection cluster) {
        return new Lanes(List.of(cluster), Runnable::run);
    }

    Connection first() {
        return connections.get(0);
    }

    /** Returns when all steps have ended. After a failure, no further step begins. */
    void run(List<Step> steps) throws SQLException {
        Queue<Step> left = new ConcurrentLinkedQueue<>(steps);
        try {
            CompletableFuture.allOf(
                            connections.stream()
                                    .limit(steps.size())
                                    .map(cluster -> start(left, cluster))
                                    .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private CompletableFuture<Void> start(Queue<Step> left, Connection cluster) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        for (Step step = left.poll(); step != null; step = left.poll()) {
                            step.run(cluster);
                        }
                    } catch (SQLException e) {
                        left.clear();
                        throw new CompletionException(e);
                    }
                },
                threads);
    }
}
