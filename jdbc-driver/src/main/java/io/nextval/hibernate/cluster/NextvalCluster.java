package io.nextval.hibernate.cluster;

import static io.nextval.client.LogText.oneLine;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.client.StartupProbe;
import io.nextval.client.reserve.GeneratorDraw;
import io.nextval.client.reserve.ReserveUser;
import io.nextval.client.sequences.SequencePosition;
import io.nextval.hibernate.mapping.Advice;
import io.nextval.hibernate.mapping.ArgumentAttribute.Role;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.MappedAttribute;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.jdbc.NextvalDriver;
import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.numbering.ledger.UrlConnector;
import io.nextval.wire.Granted;
import io.nextval.wire.optimizers.IdOptimizer;

import org.hibernate.boot.model.relational.Database;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import javax.sql.DataSource;

/**
 * The cluster that a SessionFactory's ids come from. Thread-safe.
 *
 * <p>It reads its settings only when a factory with the annotation is built, and can be started
 * again after a stop.
 */
public final class NextvalCluster {
    private static final String VOID_NUMBER = "01NV3";
    private static final int FIXED_OPTIONS_MAX = 10_000;

    private final Log log = new Log("io.nextval.hibernate");
    private final Advice advice = new Advice();
    private final AccountCalls accounts = new AccountCalls(this::open, log);
    private final KeyedDraws draws = new KeyedDraws(this::open, log);
    private final StartupProbe probe = new StartupProbe(this::open);
    private final Map<SequenceName, Postponed> postponed = new ConcurrentHashMap<>();
    private final Map<SequenceName, SeriesOptions> fixedOptions = new ConcurrentHashMap<>();
    private final Map<Object, Runnable> stopActions = new ConcurrentHashMap<>();
    private final ReentrantLock lock = new ReentrantLock();

    /** The sequences, as annotations name them, of the attributes that are not surrogate ids. */
    private final Set<SequenceName> strict = ConcurrentHashMap.newKeySet();

    /** The attributes of factories that are being built. Guarded by the lock. */
    private final List<MappedAttribute> attributes = new ArrayList<>();

    private volatile @Nullable ClusterSettings settings;
    private volatile @Nullable OptimizerClaim claim;
    private volatile @Nullable UrlConnector byUrl;

    /** Reads the settings, unless another factory of the registry is using them. */
    public void start(Map<String, Object> properties) {
        lock.lock();
        try {
            if (byUrl == null) {
                ClusterSettings read = ClusterSettings.of(properties);
                Properties login = new Properties();
                read.putLogin(login);
                settings = read;
                claim = new OptimizerClaim(IdOptimizer.NONE, OptimizerClaim.stopped(properties));
                byUrl = new UrlConnector(new NextvalDriver(), read.url(), login);
            }
        } finally {
            lock.unlock();
        }
    }

    public void add(MappedAttribute attribute) {
        if (!attribute.isSurrogateId()) {
            strict.add(attribute.definition().sequence());
        }
        lock.lock();
        try {
            attributes.add(attribute);
        } finally {
            lock.unlock();
        }
    }

    /** What was added for the factory of this database's model; it is forgotten. */
    public List<MappedAttribute> take(Database database) {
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

    public Advice advice() {
        return advice;
    }

    public AccountCalls accounts() {
        return accounts;
    }

    public KeyedDraws draws() {
        return draws;
    }

    public Log log() {
        return log;
    }

    public ClusterSettings settings() {
        return requireNonNull(settings);
    }

    public SchemaAction schemaAction() {
        return settings().schemaAction();
    }

    /** Tells the cluster that this application uses each value of the sequence as one id. */
    public void claim(SequenceName sequence) throws SQLException {
        try (Connection connection = open()) {
            OptimizerClaim own = requireNonNull(claim);
            if (own.reservedIncrement(connection, sequence) == 0) {
                own.send(connection, sequence, 0);
            }
        }
    }

    /** Takes a value from the generator's reserve or block, or else waits for the cluster. */
    public Granted reserved(Definition definition, SequenceName sequence, ReserveUser reserve)
            throws SQLException {
        try (GeneratorDraw draw = GeneratorDraw.of(reserve)) {
            long value = number(definition, sequence, Map.of());
            // A data source may use another copy of the driver, which knows nothing of this draw.
            return requireNonNullElse(draw.value(), new Granted(0, value, 1, 1, null));
        }
    }

    /** Returns the reason for the cluster's outage; null if it has none. */
    @Nullable String outage() {
        return isRemote() ? probe.outage() : null;
    }

    /** Connects before the first id needs that, and logs the result. */
    void connectInBackground() {
        if (isRemote()) {
            probe.connectAndLog();
        }
    }

    /** A node in this JVM may be slow to start, but is not down, and starts on first use. */
    private boolean isRemote() {
        String url = settings().url();
        return url.isEmpty() || url.startsWith("jdbc:nextval://");
    }

    /** Whether the cluster is a node in this JVM that forgets everything when it stops. */
    boolean isTemporary() throws SQLException {
        try (Connection connection = open()) {
            return String.valueOf(connection.getMetaData().getURL())
                    .startsWith("jdbc:nextval:mem:");
        }
    }

    /** Whether another factory's reserve keeps the sequence's inserts going during an outage. */
    boolean servesOnlyFromReserve(SequenceName sequence) {
        try (Connection connection = open()) {
            return requireNonNull(claim).reservedIncrement(connection, sequence) > 0
                    && outage() != null;
        } catch (SQLException e) {
            throw ClusterErrors.of("could not draw from sequence " + sequence, e);
        }
    }

    /** A step of the start, for a sequence and the session that draws its first number. */
    interface Step {
        void run(SequenceName sequence, SharedSessionContractImplementor session);
    }

    /**
     * @param perTenant whether each tenant has its own tables
     * @param passed the sequences that have given a number, each with its tenant if that matters
     */
    private record Postponed(Step step, boolean perTenant, Set<List<Object>> passed) {}

    /** Leaves a step to the first number of the sequence that an annotation names. */
    void postpone(SequenceName named, boolean perTenant, Step step) {
        postponed.put(named, new Postponed(step, perTenant, ConcurrentHashMap.newKeySet()));
    }

    /**
     * Draws a number. Until one draw has succeeded, the sequence's postponed step runs first: it
     * cannot check a sequence that is still missing.
     */
    public <T> T afterStart(
            Definition definition,
            SequenceName sequence,
            SharedSessionContractImplementor session,
            Supplier<T> draw) {
        Postponed left = postponed.get(definition.sequence());
        if (left == null) {
            return draw.get();
        }
        List<Object> user =
                List.of(
                        sequence,
                        left.perTenant() ? String.valueOf(session.getTenantIdentifierValue()) : "");
        if (left.passed().contains(user)) {
            return draw.get();
        }
        left.step().run(sequence, session);
        T number = draw.get();
        left.passed().add(user);
        return number;
    }

    /** Registers an action for {@link #stop}, once for each owner. */
    public void atStop(Object owner, Runnable action) {
        stopActions.putIfAbsent(owner, action);
    }

    /** Draws one number, or returns the number that the key among the arguments already has. */
    public long number(Definition definition, SequenceName sequence, Map<Role, String> arguments)
            throws SQLException {
        String function = arguments.containsKey(Role.KEY) ? "number_for" : "nextval";
        return Long.parseLong(call(function, definition, sequence, arguments));
    }

    /** Like {@link #number}, but returns the formatted text. */
    public String code(Definition definition, SequenceName sequence, Map<Role, String> arguments)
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

                refuseVoid(definition, ask.getWarnings());
                Advice.warnings(definition, ask.getWarnings());
                row.next();
                return row.getString(1);
            }
        }
    }

    private static void refuseVoid(Definition definition, @Nullable SQLWarning first)
            throws SQLException {
        for (SQLWarning each = first; each != null; each = each.getNextWarning()) {
            if (VOID_NUMBER.equals(each.getSQLState())) {
                throw new SQLException(
                        "%s cannot store a void number: %s. Give the entity a new key, or set settle = true, which draws a new number for such a key"
                                .formatted(
                                        definition.where(),
                                        oneLine(String.valueOf(each.getMessage()))),
                        "55000");
            }
        }
    }

    /** Returns the sequence's series, period and format; null if the catalog does not show it. */
    public @Nullable SeriesOptions options(SequenceName sequence) throws SQLException {
        try (Connection connection = open()) {
            return SeriesCatalog.read(connection, sequence);
        }
    }

    /** As {@link #options}, but asks only once for all attributes that draw from the sequence. */
    public @Nullable SeriesOptions fixedOptions(SequenceName sequence) throws SQLException {
        SeriesOptions known = fixedOptions.get(sequence);
        if (known == null) {
            known = options(sequence);
            if (known != null && fixedOptions.size() < FIXED_OPTIONS_MAX) {
                fixedOptions.put(sequence, known);
            }
        }
        return known;
    }

    /**
     * Returns where the sequence continues; an unknown position if it is missing. Waits for its
     * group as a draw does, but not for any other.
     */
    SequencePosition position(SequenceName sequence) throws SQLException {
        SequencePosition position = askPosition(sequence);
        if (position.equals(SequencePosition.STALE)) {
            try {
                execute(SequencePosition.awaitingQuorum(sequence.sql()));
            } catch (SQLException e) {
                if (!String.valueOf(e.getSQLState()).startsWith("42")) {
                    throw e;
                }
            }
            position = askPosition(sequence);
        }
        if (position.equals(SequencePosition.STALE)) {
            Advice.unchecked(sequence, "a group of the cluster has no quorum");
        }
        return position;
    }

    private SequencePosition askPosition(SequenceName sequence) throws SQLException {
        try (Connection connection = open();
                PreparedStatement query = connection.prepareStatement(SequencePosition.QUERY)) {
            for (String schema : sequence.schemas(connection)) {
                SequencePosition found = SequencePosition.read(query, schema, sequence.name());
                if (found != null) {
                    return found;
                }
            }
            return SequencePosition.UNKNOWN;
        }
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = open()) {
            Jdbc.execute(connection, sql);
        }
    }

    /** Creates the sequence, and the schema that it is said to be in, if they are not there. */
    public void create(SequenceName sequence, long startWith, Definition wanted)
            throws SQLException {
        try (Connection connection = open();
                Statement statement = connection.createStatement()) {
            if (!sequence.schema().isEmpty() && !schemaExists(connection, sequence.schema())) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS " + sequence.schemaSql());
            }
            if (step(connection, sequence) == null) {
                wanted.checkCreatable();
                statement.execute(createSql(sequence, startWith, wanted));
            }
        }
    }

    /**
     * Returns the statement that creates a sequence. The sequence is ordered if only surrogate ids
     * draw from it, and otherwise strict, because people read the numbers of other attributes.
     */
    public String createSql(SequenceName sequence, long startWith, Definition wanted) {
        boolean isStrict = strict.stream().anyMatch(each -> mayBeSame(each, wanted.sequence()));
        return wanted.createSql(sequence, startWith, isStrict);
    }

    /** A name without a schema is in the connection's schema, which another name may spell out. */
    private static boolean mayBeSame(SequenceName one, SequenceName other) {
        return one.name().equals(other.name())
                && (one.schema().isEmpty()
                        || other.schema().isEmpty()
                        || one.schema().equals(other.schema()));
    }

    /** The sequence's INCREMENT; null if there is none. */
    @Nullable Long step(SequenceName sequence) throws SQLException {
        try (Connection connection = open()) {
            return step(connection, sequence);
        }
    }

    public void stop() {
        stopActions.values().forEach(Runnable::run);
        stopActions.clear();
        fixedOptions.clear();
        UrlConnector open = byUrl;
        byUrl = null;
        if (open != null) {
            open.close();
        }
    }

    private static @Nullable Long step(Connection connection, SequenceName sequence)
            throws SQLException {
        return Jdbc.first(
                connection,
                "SELECT increment FROM information_schema.sequences WHERE sequence_schema = ? AND sequence_name = ?",
                row -> row.getLong(1),
                sequence.schema().isEmpty() ? connection.getSchema() : sequence.schema(),
                sequence.name());
    }

    private static boolean schemaExists(Connection connection, String schema) throws SQLException {
        String sql = "SELECT schema_name FROM information_schema.schemata WHERE schema_name = ?";
        return Jdbc.hasRow(connection, sql, schema);
    }

    public Connection open() throws SQLException {
        DataSource source = settings().dataSource();
        UrlConnector connector = byUrl;
        if (source != null) {
            return source.getConnection();
        } else if (connector == null) {
            throw new SQLException("the SessionFactory is closed", "08003");
        }
        return connector.open();
    }
}
