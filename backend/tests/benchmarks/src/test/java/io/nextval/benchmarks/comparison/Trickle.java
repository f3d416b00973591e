package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Measures ten strict draws a second on a new cluster, whose JVMs have compiled little. */
final class Trickle {
    private static final int DRAWS_PER_SECOND = 10;

    private Trickle() {}

    /** Returns the cluster's description. */
    static String measure(Servers servers, Page page, Effort effort) throws Exception {
        Nextval nextval = new Nextval(servers, "trickle");
        Sql.execute(nextval.url(), "CREATE SEQUENCE orders");
        double[] millis = new double[effort.trafficSeconds() * DRAWS_PER_SECOND];
        try (Connection connection = DriverManager.getConnection(nextval.url());
                PreparedStatement draw = connection.prepareStatement("SELECT nextval('orders')")) {
            long begin = System.nanoTime();
            for (int i = 0; i < millis.length; i++) {
                long due = begin + TimeUnit.SECONDS.toNanos(i) / DRAWS_PER_SECOND;
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                long start = System.nanoTime();
                long number = Caller.number(draw);
                millis[i] = (System.nanoTime() - start) / 1e6;
                if (number != i + 1) {
                    throw new IllegalStateException("drew " + number + " after " + i);
                }
            }
        }
        Arrays.sort(millis);
        page.put(
                "trickle",
                "draws | median | 99th percentile | longest",
                Integer.toString(millis.length),
                Page.format("%.1f ms", Page.median(millis)),
                Page.format("%.0f ms", millis[millis.length * 99 / 100 - 1]),
                Page.format("%.0f ms", millis[millis.length - 1]));
        return nextval.describe();
    }
}
