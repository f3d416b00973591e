package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.ArgumentAttribute.Role;
import io.nextval.jdbc.NextvalDriver;

import org.hibernate.boot.model.relational.Database;
import org.hibernate.service.Service;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.service.spi.Stoppable;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;

import javax.sql.DataSource;

/**
 * The cluster that a SessionFactory's ids come from; a service of its registry, which stops it when
 * the factory is closed. Any thread.
 *
 * <p>There is no pool here. Connections to a cluster are sessions on a client that the whole JVM
 * shares; one is opened for each request, which costs no round trip, because another is kept open.
 */
final class NextvalCluster implements Service, Stoppable {
    private static final long serialVersionUID = 1L;
    private static final String NO_PERMISSION = "42501";
    private static final String VOID_KEY = "01NV3";
    private static final String OTHER_PERIOD = "01NV6";

    private final transient ClusterSettings settings;
    private final transient Advice advice = new Advice();
    private final transient AccountCalls accounts = new AccountCalls(this);
    private final transient Settlements settlements = new Settlements(accounts);
    private final transient ReentrantLock lock = new ReentrantLock();

    // What follows is guarded by the lock.
    /** The attributes of factories that are being built. */
    private final transient List<MappedAttribute> attributes = new ArrayList<>();

    private transient @Nullable Connection kept;
    private boolean stopped;

    NextvalCluster(ClusterSettings settings) {
        this.settings = settings;
    }

    static NextvalCluster of(ServiceRegistry registry) {
        NextvalCluster cluster = registry.getService(NextvalCluster.class);
        if (cluster == null) {
            throw ClusterErrors.setting(
                    "Hibernate did not load the service file of io.nextval.hibernate");
        }
        return cluster;
    }

    void add(MappedAttribute attribute) {
        lock.lock();
        try {
            attributes.add(attribute);
        } finally {
            lock.unlock();
        }
    }

    /** What was added for the factory of this database's model; it is forgotten. */
    List<MappedAttribute> take(Database database) {
        lock.lock();
        try {
            List<MappedAttribute> taken =
                    attributes.stream()
                            .filter(each -> each.database() == database)
                            .distinct()
                            .toList();
            attributes.removeAll(taken);
            return taken;
        } finally {
            lock.unlock();
        }
    }

    Advice advice() {
        return advice;
    }

    AccountCalls accounts() {
        return accounts;
    }

    Settlements settlements() {
        return settlements;
    }

    int settleSeconds() {
        return settings.settleSeconds();
    }

    SchemaAction schemaAction() {
        return settings.schemaAction();
    }

    /** The next {@code count} values, all or none, in one request. */
    long[] draw(Definition definition, SequenceName sequence, int count) throws SQLException {
        String one = "SELECT nextval(" + sequence.literal() + ')';
        String many = one + " FROM generate_series(1, ?)";
        try (Connection connection = open();
                PreparedStatement draw = connection.prepareStatement(count == 1 ? one : many)) {
            if (count > 1) {
                draw.setInt(1, count);
            }
            long[] values = new long[count];
            try (ResultSet rows = draw.executeQuery()) {
                Advice.warnings(definition, draw.getWarnings());
                for (int i = 0; i < count; i++) {
                    if (!rows.next()) {
                        throw new SQLException(
                                i + " values instead of " + count + " of " + sequence, "58000");
                    }
                    values[i] = rows.getLong(1);
                }
            }
            return values;
        }
    }

    /** Draws one number, or returns the number that the key among the arguments already has. */
    long number(Definition definition, SequenceName sequence, Map<Role, String> arguments)
            throws SQLException {
        String function = arguments.containsKey(Role.KEY) ? "number_for" : "nextval";
        return Long.parseLong(call(function, definition, sequence, arguments));
    }

    /** Like {@link #number}, but returns the formatted text. */
    String code(Definition definition, SequenceName sequence, Map<Role, String> arguments)
            throws SQLException {
        return call("nextcode", definition, sequence, arguments);
    }

    /** The arguments must be in the order of their roles: number_for takes the key by position. */
    private String call(
            String function,
            Definition definition,
            SequenceName sequence,
            Map<Role, String> arguments)
            throws SQLException {
        StringBuilder sql = new StringBuilder("SELECT " + function + '(' + sequence.literal());
        for (Role role : arguments.keySet()) {
            boolean positional = role == Role.KEY && function.equals("number_for");
            sql.append(positional ? ", ?" : ", " + role.argument() + " => ?");
        }
        try (Connection connection = open();
                PreparedStatement ask = connection.prepareStatement(sql + ")")) {
            int index = 1;
            for (String value : arguments.values()) {
                ask.setString(index++, value);
            }
            try (ResultSet row = ask.executeQuery()) {
                refuseUnusable(definition, function, ask.getWarnings());
                Advice.warnings(definition, ask.getWarnings());
                row.next();
                return row.getString(1);
            }
        }
    }

    /**
     * A text names its period, but a bare number in a row of another period would be a duplicate.
     */
    private static void refuseUnusable(
            Definition definition, String function, @Nullable SQLWarning warning)
            throws SQLException {
        String state = warning == null || !definition.settle() ? "" : warning.getSQLState();
        if (VOID_KEY.equals(state)
                || (OTHER_PERIOD.equals(state) && !function.equals("nextcode"))) {
            throw new SQLException(
                    definition.where() + ": " + requireNonNull(warning).getMessage(), "55000");
        }
    }

    /** Returns the sequence's series, period and format; null if the catalog does not show it. */
    @Nullable SeriesOptions options(SequenceName sequence) throws SQLException {
        try (Connection connection = open()) {
            return SeriesCatalog.read(connection, sequence);
        }
    }

    /** Whether a sequence with series or periods has no counter yet. */
    boolean hasNoCounter(SequenceName sequence) throws SQLException {
        try (Connection connection = open();
                PreparedStatement search =
                        connection.prepareStatement(
                                "SELECT is_called FROM nextval.series"
                                        + " WHERE sequence_schema = ? AND sequence_name = ? LIMIT 1")) {
            search.setString(
                    1, sequence.schema().isEmpty() ? connection.getSchema() : sequence.schema());
            search.setString(2, sequence.name());
            try (ResultSet rows = search.executeQuery()) {
                return !rows.next();
            }
        }
    }

    /** Creates the sequence, and the schema that it is said to be in, if they are not there. */
    void create(SequenceName sequence, long startWith, Definition wanted) throws SQLException {
        try (Connection connection = open();
                Statement statement = connection.createStatement()) {
            if (!sequence.schema().isEmpty() && !schemaExists(connection, sequence.schema())) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS " + sequence.schemaSql());
            }
            if (step(connection, sequence) == null) {
                wanted.checkCreatable();
                statement.execute(
                        definition(sequence, startWith, wanted.incrementBy())
                                + wanted.options().sql()
                                + (wanted.settle() ? " WITH ACCOUNTS" : ""));
            }
        }
    }

    /** The sequence's INCREMENT; null if there is none. */
    @Nullable Long step(SequenceName sequence) throws SQLException {
        try (Connection connection = open()) {
            return step(connection, sequence);
        }
    }

    /** Returns the next value without drawing it; null for those who may not know it. */
    @Nullable Long next(SequenceName sequence, long step) throws SQLException {
        try (Connection connection = open();
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT last_value, is_called FROM " + sequence.sql())) {
            row.next();
            return row.getLong(1) + (row.getBoolean(2) ? step : 0);
        } catch (SQLException e) {
            if (NO_PERMISSION.equals(e.getSQLState())) {
                return null;
            }
            throw e;
        }
    }

    @Override
    public void stop() {
        lock.lock();
        try {
            stopped = true;
            if (kept != null) {
                kept.close();
                kept = null;
            }
        } catch (SQLException e) {
            // closing is the end of it, whatever it says
        } finally {
            lock.unlock();
        }
    }

    /** START and INCREMENT with the bounds that they need when they are below zero. */
    static String definition(SequenceName sequence, long startWith, long incrementBy) {
        StringBuilder sql = new StringBuilder("CREATE SEQUENCE IF NOT EXISTS ");
        sql.append(sequence.sql()).append(" START WITH ").append(startWith);
        sql.append(" INCREMENT BY ").append(incrementBy);
        if (incrementBy > 0 && startWith < 1) {
            sql.append(" MINVALUE ").append(startWith);
        } else if (incrementBy < 0 && startWith > -1) {
            sql.append(" MAXVALUE ").append(startWith);
        }
        return sql.toString();
    }

    private static @Nullable Long step(Connection connection, SequenceName sequence)
            throws SQLException {
        try (PreparedStatement search =
                connection.prepareStatement(
                        "SELECT increment FROM information_schema.sequences"
                                + " WHERE sequence_schema = ? AND sequence_name = ?")) {
            search.setString(
                    1, sequence.schema().isEmpty() ? connection.getSchema() : sequence.schema());
            search.setString(2, sequence.name());
            try (ResultSet rows = search.executeQuery()) {
                return rows.next() ? rows.getLong(1) : null;
            }
        }
    }

    private static boolean schemaExists(Connection connection, String schema) throws SQLException {
        try (PreparedStatement search =
                connection.prepareStatement(
                        "SELECT schema_name FROM information_schema.schemata"
                                + " WHERE schema_name = ?")) {
            search.setString(1, schema);
            try (ResultSet rows = search.executeQuery()) {
                return rows.next();
            }
        }
    }

    Connection open() throws SQLException {
        DataSource source = settings.dataSource();
        if (source != null) {
            return source.getConnection();
        }
        keepOne();
        return connect();
    }

    private void keepOne() throws SQLException {
        lock.lock();
        try {
            if (stopped) {
                throw new SQLException("the SessionFactory is closed", "08003");
            }
            if (kept == null) {
                kept = connect();
            }
        } finally {
            lock.unlock();
        }
    }

    private Connection connect() throws SQLException {
        Properties login = new Properties();
        settings.putLogin(login);
        Connection connection = new NextvalDriver().connect(settings.url(), login);
        if (connection == null) {
            throw new SQLException(ClusterSettings.NOT_A_CLUSTER, "08001");
        }
        return connection;
    }
}
