package io.nextval.benchmarks.comparison;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** Virtual threads that draw without a pause, each on its own connection. Requires Java 21. */
final class Crowd {
    /** A kind of draw. In its query, %1$s is the sequence and %2$d one of 50 series. */
    enum Kind {
        PLAIN("plain", 1, "", "nextval('%1$s')"),
        KEYED("keyed", 1, "", "number_for('%1$s', ?)"),
        FORMATTED(
                "formatted",
                1,
                "WITH SERIES FORMAT 'I-{N}'",
                "nextcode('%1$s', key => ?, series => 'a')"),
        MANY("1,000 sequences", 1_000, "", "nextval('%1$s')"),
        SERIES("in series", 1, "WITH SERIES", "nextval('%1$s', series => 't%2$d')"),
        CACHED("CACHE 1000", 1, "CACHE 1000", "nextval('%1$s')");

        final String title;
        private final int sequences;
        private final String options;
        private final String call;

        Kind(String title, int sequences, String options, String call) {
            this.title = title;
            this.sequences = sequences;
            this.options = options;
            this.call = call;
        }
    }

    /** A caller of a cached sequence rarely blocks, and so would keep its carrier forever. */
    private static final int DRAWS_PER_YIELD = 1_000;

    private final ExecutorService threads =
            (ExecutorService)
                    Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    private final LongAdder drawn = new LongAdder();
    private final AtomicReference<SQLException> failure = new AtomicReference<>();
    private final List<Connection> connections = new ArrayList<>();
    private final String run = Long.toString(System.nanoTime(), Character.MAX_RADIX);
    private volatile boolean stopped;

    Crowd(String url, Kind kind, int callers) throws SQLException, ReflectiveOperationException {
        List<PreparedStatement> statements = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            Connection connection = DriverManager.getConnection(url);
            connections.add(connection);
            String call = Page.format(kind.call, name(kind, i % kind.sequences), i % 50);
            statements.add(connection.prepareStatement("SELECT " + call));
        }
        for (int i = 0; i < callers; i++) {
            PreparedStatement statement = statements.get(i);
            String keys = kind.call.contains("?") ? run + "-" + i + "-" : "";
            threads.execute(() -> draw(statement, keys));
        }
    }

    /** Creates the sequences of a kind anew, so that the keys of earlier draws do not add up. */
    static void create(Connection connection, Kind kind) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (kind.sequences == 1) {
                statement.execute("DROP SEQUENCE IF EXISTS " + name(kind, 0));
            }
            for (int i = 0; i < kind.sequences; i++) {
                statement.addBatch("CREATE SEQUENCE " + name(kind, i) + " " + kind.options);
            }
            statement.executeBatch();
        }
    }

    private static String name(Kind kind, int index) {
        return "crowd_" + kind.name() + "_" + index;
    }

    @SuppressWarnings("ThreadPriorityCheck")
    private void draw(PreparedStatement statement, String keys) {
        try {
            for (long count = 1; !stopped; count++) {
                if (!keys.isEmpty()) {
                    statement.setString(1, keys + count);
                }
                try (ResultSet row = statement.executeQuery()) {
                    drawn.add(row.next() ? 1 : 0);
                }
                if (count % DRAWS_PER_YIELD == 0) {
                    Thread.yield();
                }
            }
        } catch (SQLException e) {
            failure.compareAndSet(null, e);
        }
    }

    /** Returns the numbers per second during the next {@code millis}. */
    double rate(long millis) throws InterruptedException {
        long start = System.nanoTime();
        long before = drawn.sum();
        Thread.sleep(millis);
        return (drawn.sum() - before) * 1e9 / (System.nanoTime() - start);
    }

    /** Lets the calls end, and throws the first error that a caller got. */
    void stop() throws SQLException, InterruptedException {
        stopped = true;
        threads.shutdown();
        if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
            throw new SQLException("the callers did not stop within a minute");
        }
        for (Connection connection : connections) {
            connection.close();
        }
        SQLException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
