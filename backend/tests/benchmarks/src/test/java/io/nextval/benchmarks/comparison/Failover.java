package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** Kills the leader of a sequence while one caller draws from it, and measures the pause. */
final class Failover {
    private static final int CALLS_AROUND_KILL = 200;
    private static final String LEADER =
            "SELECT leader FROM nextval.sequences WHERE name = 'orders' AND leader IS NOT NULL";

    private long last;

    /** Returns the cluster's description. */
    String measure(Servers servers, Page page, Effort effort) throws Exception {
        Nextval nextval = new Nextval(servers, "failover");
        Sql.execute(nextval.url(), "CREATE SEQUENCE orders");
        double[] pauses = new double[effort.kills()];
        try (Connection connection = DriverManager.getConnection(nextval.url());
                PreparedStatement draw = connection.prepareStatement("SELECT nextval('orders')")) {
            for (int i = 0; i < pauses.length; i++) {
                slowestMillis(draw, CALLS_AROUND_KILL);
                String leader =
                        Servers.await("a leader", () -> Sql.rows(nextval.url(), LEADER).get(0));
                CompletableFuture<Void> kill =
                        CompletableFuture.runAsync(() -> servers.kill(leader));
                while (!kill.isDone()) {
                    pauses[i] = Math.max(pauses[i], slowestMillis(draw, 1));
                }
                kill.join();
                pauses[i] = Math.max(pauses[i], slowestMillis(draw, CALLS_AROUND_KILL));
                System.out.printf("killed %s: %,.0f ms%n", leader, pauses[i]);
                nextval.start(leader);
                nextval.awaitStarted(leader);
            }
        }
        page.put(
                "failover",
                "fault | kills | median pause | longest pause",
                "SIGKILL of the leader",
                Integer.toString(pauses.length),
                Page.format("%,.0f ms", Page.median(pauses)),
                Page.format("%,.0f ms", Arrays.stream(pauses).max().orElseThrow()));
        return nextval.describe();
    }

    private double slowestMillis(PreparedStatement draw, int calls) throws SQLException {
        long slowest = 0;
        for (int i = 0; i < calls; i++) {
            long start = System.nanoTime();
            long number = Caller.number(draw);
            slowest = Math.max(slowest, System.nanoTime() - start);
            if (number != last + 1) {
                throw new IllegalStateException("drew " + number + " after " + last);
            }
            last = number;
        }
        return slowest / 1e6;
    }
}
