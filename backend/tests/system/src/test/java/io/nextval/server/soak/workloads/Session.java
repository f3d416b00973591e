package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.RenamedSequence;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.function.IntFunction;

/** A JDBC connection that records its draws in the history. One thread. */
public final class Session implements AutoCloseable {
    /** One turn of a client. */
    @FunctionalInterface
    interface Step {
        void run(Session session) throws SQLException;
    }

    /** Connections share a client if their settings are equal, so each client adds its number. */
    private static final int CONNECT_MILLIS = 2_000;

    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(60);
    private static final String RENAMED_IN_DOUBT = "may have been renamed or dropped";

    private final String url;
    private final HistoryRecorder history;
    private final Random random;
    private @Nullable Connection connection;
    private @Nullable Driver driver;

    public Session(String url, HistoryRecorder history, long seed) {
        this.url = url;
        this.history = history;
        this.random = new Random(seed);
    }

    /** Clients that each repeat a step, and share no sockets, as if they were in several JVMs. */
    static List<Workload.Client> clients(
            int count, Testbed bed, HistoryRecorder history, Random seeds, Step step) {
        return clients(count, bed.url(), bed::driver, history, seeds, step);
    }

    /** The same at another URL. A client's driver is null for that of this version. */
    static List<Workload.Client> clients(
            int count,
            String url,
            IntFunction<@Nullable Driver> drivers,
            HistoryRecorder history,
            Random seeds,
            Step step) {
        List<Workload.Client> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Session session =
                    new Session(
                            url
                                    + (url.contains("?") ? "&" : "?")
                                    + "connectTimeout="
                                    + (CONNECT_MILLIS + i),
                            history,
                            seeds.nextLong());
            session.driver = drivers.apply(i);
            clients.add(
                    new Workload.Client() {
                        @Override
                        public void call() throws SQLException {
                            step.run(session);
                        }

                        @Override
                        public void close() {
                            session.close();
                        }
                    });
        }
        return clients;
    }

    /** A session that shares its sockets with the first client of each workload. */
    public static Session sharingTheFirstClient(Testbed bed) {
        return new Session(bed.url() + "?connectTimeout=" + CONNECT_MILLIS, bed.history(), 0);
    }

    /** Connects now, instead of at the first call. */
    public void open() throws SQLException {
        Connection unused = connection();
    }

    Random random() {
        return random;
    }

    HistoryRecorder history() {
        return history;
    }

    /** Draws values and returns the first. */
    long next(String sequence, int rows) throws SQLException {
        return recorded(history.invoke(sequence, rows), rows, draw(sequence, rows));
    }

    /** The statement that draws values. */
    static String draw(String sequence, int rows) {
        return "SELECT nextval('"
                + sequence
                + "')"
                + (rows == 1 ? "" : " FROM generate_series(1, " + rows + ")");
    }

    public long numberFor(String sequence, String key) throws SQLException {
        return recorded(
                history.invoke(sequence, 1, key),
                1,
                "SELECT number_for('" + sequence + "', ?)",
                key);
    }

    private long recorded(HistoryRecorder.Call call, int rows, String sql, Object... parameters)
            throws SQLException {
        Range values;
        try {
            values = query(rows, sql, parameters);
        } catch (SQLException e) {
            call.unknown();
            throw e;
        }
        call.granted(values);
        return values.first();
    }

    /** The one number that a query returns; not recorded. */
    long one(String sql, Object... parameters) throws SQLException {
        return query(1, sql, parameters).first();
    }

    /**
     * The one number that a function returns for a sequence whose name changes; not recorded. It
     * tries the other name after "does not exist", or if a reply was lost during a rename.
     *
     * @param function has {@code %s} in place of the name
     */
    long underItsName(RenamedSequence sequence, String function, Object... parameters)
            throws SQLException {
        long end = System.nanoTime() + SEARCH_LIMIT.toNanos();
        for (String name = sequence.name(); ; name = sequence.otherThan(name)) {
            try {
                return one("SELECT " + function.replace("%s", name), parameters);
            } catch (SQLException e) {
                boolean renamed =
                        RenamedSequence.UNDEFINED.equals(e.getSQLState())
                                || String.valueOf(e.getMessage()).contains(RENAMED_IN_DOUBT);
                if (!renamed || System.nanoTime() - end > 0) {
                    throw e;
                }
            }
        }
    }

    /** The one text that a query returns; not recorded. */
    String text(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection().prepareStatement(sql);
                ResultSet result = execute(statement, parameters)) {
            if (!result.next()) {
                throw new SQLException("no row");
            }
            return result.getString(1);
        }
    }

    private Range query(int rows, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection().prepareStatement(sql);
                ResultSet result = execute(statement, parameters)) {
            return Sql.range(result, rows);
        }
    }

    private static ResultSet execute(PreparedStatement statement, Object... parameters)
            throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement.executeQuery();
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection().createStatement()) {
            statement.execute(sql);
        }
    }

    Connection connection() throws SQLException {
        if (connection == null || connection.isClosed()) {
            connection =
                    driver == null
                            ? DriverManager.getConnection(url)
                            : driver.connect(url, new Properties());
        }
        return connection;
    }

    @Override
    public void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot close a connection", e);
        }
    }
}
