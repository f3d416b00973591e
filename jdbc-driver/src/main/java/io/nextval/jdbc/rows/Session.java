package io.nextval.jdbc.rows;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.GuardedChanges;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.reserve.IdReserve;
import io.nextval.client.reserve.IdReserves;
import io.nextval.client.reserve.ReserveSettings;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.jdbc.values.Errors;
import io.nextval.jdbc.values.NameQuoting;
import io.nextval.wire.Granted;
import io.nextval.wire.program.SessionVariable;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A connection's own state: schema, variables, transaction state and current values. There are no
 * transactions, so a transaction is only a state that BEGIN and COMMIT change, and that may be
 * read-only. Thread-safe.
 */
public final class Session {
    /** The one database, and the user where none is given. */
    public static final String DATABASE = "nextval";

    private final List<String> firstPath;
    private final String user;
    private final ReserveSettings reserve;
    private final SessionNumbers numbers = new SessionNumbers();
    private final Map<SessionVariable, String> set = new EnumMap<>(SessionVariable.class);
    private final Map<SessionVariable, String> defaults = new EnumMap<>(SessionVariable.class);
    private final Map<SessionVariable, String> ofTransaction = new EnumMap<>(SessionVariable.class);
    private volatile @Nullable GuardedChanges guard;
    private volatile @Nullable String standsFor;
    private volatile List<String> path;
    private volatile String schema;
    private volatile boolean readOnly;
    private volatile boolean inBlock;
    private volatile long statementTimeoutNanos;
    private volatile ZoneId zone = ZoneOffset.UTC;

    /** With at least one schema. */
    public Session(
            List<String> path, String user, String applicationName, ReserveSettings reserve) {
        this.reserve = reserve;
        this.firstPath = path;
        this.path = path;
        this.schema = path.get(0);
        this.user = user.isEmpty() ? DATABASE : user;
        defaults.put(SessionVariable.SEARCH_PATH, shown(path));
        defaults.put(SessionVariable.APPLICATION_NAME, applicationName);
    }

    /** Returns the reserve of a sequence that the URL names; null for any other sequence. */
    private @Nullable IdReserve reserveOf(Client client, SequenceHandle sequence) {
        return reserve.names(sequence) ? IdReserves.named(client, sequence, reserve) : null;
    }

    /** Returns whether the program takes values from a reserve, which has no runs of any length. */
    public boolean usesReserve(Client client, PreparedProgram program) {
        for (SequenceHandle sequence : program.sequences()) {
            IdReserve named = reserveOf(client, sequence);
            if (named != null && named.isActive()) {
                return true;
            }
        }
        return false;
    }

    /**
     * See {@link IdReserves#reservedIncrement}.
     *
     * @param schema empty for that of the search path
     */
    public long reservedIncrement(Client client, String schema, String name, String optimizer) {
        List<String> schemas = schema.isEmpty() ? path() : List.of(schema);
        return schemas.size() == 1
                ? IdReserves.reservedIncrement(client, schemas.get(0), name, optimizer, reserve)
                : 0;
    }

    /** See {@link IdReserves#hasNamedValue}. */
    public boolean hasReservedValue(Client client, String schema, String name) {
        return IdReserves.hasNamedValue(client, schema, name, reserve);
    }

    /** Draws {@code count} values, all or none. A single one may come from a reserve. */
    public Granted draw(Client client, SequenceHandle sequence, long count, Deadline deadline)
            throws ClientException {
        IdReserve named = reserveOf(client, sequence);
        if (count == 1) {
            return named == null ? sequence.nextOne(deadline) : named.take(1, deadline);
        }
        Granted values = sequence.next(count, deadline);
        if (named != null) {
            named.drewDirectly(values);
        }
        return values;
    }

    public SessionNumbers numbers() {
        return numbers;
    }

    /** Sends the changes of a wrapping URL; null for a direct connection. */
    public @Nullable GuardedChanges guard() {
        return guard;
    }

    public void guard(GuardedChanges changes) {
        guard = changes;
    }

    /**
     * Reports this PostgreSQL version as the server's, because PostgreSQL clients use it to choose
     * their SQL.
     */
    public void standsFor(String postgresVersion) {
        standsFor = postgresVersion;
    }

    private String version(String serverVersion, boolean withName) {
        String postgres = standsFor;
        String own = ("Nextval " + serverVersion).trim();
        if (postgres == null) {
            return withName ? own : serverVersion;
        }
        return (withName ? "PostgreSQL " : "") + postgres + " (" + own + ')';
    }

    /** The first schema of the search path, and for nearly all sessions the only one. */
    public String schema() {
        return schema;
    }

    /** Where names that are given without a schema are looked for, in this order. */
    public List<String> path() {
        return path;
    }

    /** Whether there are several schemas to look in. */
    public boolean searches() {
        return path.size() > 1;
    }

    public void schema(String name) {
        path(List.of(name));
    }

    public synchronized void path(List<String> names) {
        path = names;
        schema = names.get(0);
        set.put(SessionVariable.SEARCH_PATH, shown(names));
    }

    private static String shown(List<String> names) {
        return names.stream().map(NameQuoting::quotedIfNeeded).collect(Collectors.joining(", "));
    }

    /** Whether statements that change something are refused. */
    public boolean readOnly() {
        return readOnly;
    }

    /** Between BEGIN and COMMIT or ROLLBACK. */
    public boolean inBlock() {
        return inBlock;
    }

    /** How long a statement may take; 0 for no limit. */
    public long statementTimeoutNanos() {
        return statementTimeoutNanos;
    }

    /** The time zone in which times are shown. */
    public ZoneId zone() {
        return zone;
    }

    synchronized void begin() {
        inBlock = true;
        ofTransaction.clear();
        for (SessionVariable variable :
                new SessionVariable[] {
                    SessionVariable.TRANSACTION_READ_ONLY, SessionVariable.TRANSACTION_ISOLATION
                }) {
            ofTransaction.put(variable, value(defaultOf(variable)));
        }
        apply();
    }

    /** Ends the transaction, if there is one. */
    public synchronized void end() {
        inBlock = false;
        ofTransaction.clear();
        apply();
    }

    /** For the rest of the current transaction. */
    synchronized void setForTransaction(SessionVariable variable, String value) {
        ofTransaction.put(variable, value);
        apply();
    }

    /** A value as SET gives it, for the search path a schema's name; null for the default. */
    public synchronized void set(SessionVariable variable, @Nullable String value) {
        if (variable == SessionVariable.SEARCH_PATH) {
            path(value == null ? firstPath : List.of(value));
        } else if (value == null) {
            set.remove(variable);
        } else {
            set.put(variable, value);
        }
        apply();
    }

    synchronized void resetAll() {
        set.clear();
        path = firstPath;
        schema = firstPath.get(0);
        apply();
    }

    /** A variable's value, where no server need be asked. */
    public synchronized String value(SessionVariable variable) {
        String own = ofTransaction.get(variable);
        if (own == null) {
            own = set.get(variable);
        }
        if (own != null) {
            return own;
        }
        SessionVariable stands = defaultOf(variable);
        return stands == variable
                ? defaults.getOrDefault(variable, variable.defaultValue())
                : value(stands);
    }

    /** What a program's session source stands for, by its name. */
    @Nullable Object property(String name, String serverVersion) throws SQLException {
        return switch (name) {
            case "version" -> version(serverVersion, true);
            case "current_user", "session_user", "user" -> user;
            case "current_schema" -> schema;
            case "current_catalog", "current_database" -> DATABASE;
            case "now" -> Instant.now().truncatedTo(ChronoUnit.MICROS);
            case "server_version" -> version(serverVersion, false);
            default -> value(variable(name));
        };
    }

    static SessionVariable variable(String name) throws SQLException {
        SessionVariable variable = SessionVariable.of(name);
        if (variable == null) {
            throw Errors.unknownVariable(name);
        }
        return variable;
    }

    private void apply() {
        readOnly = value(SessionVariable.TRANSACTION_READ_ONLY).equals("on");
        statementTimeoutNanos = millis(value(SessionVariable.STATEMENT_TIMEOUT));
        zone = zone(value(SessionVariable.TIMEZONE));
    }

    /** A transaction is by default what its session's default is. */
    private static SessionVariable defaultOf(SessionVariable variable) {
        return switch (variable) {
            case TRANSACTION_READ_ONLY -> SessionVariable.DEFAULT_TRANSACTION_READ_ONLY;
            case TRANSACTION_ISOLATION -> SessionVariable.DEFAULT_TRANSACTION_ISOLATION;
            default -> variable;
        };
    }

    /** The server has checked the value, so what is no number can only be none. */
    private static long millis(String value) {
        try {
            return TimeUnit.MILLISECONDS.toNanos(Long.parseLong(value));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static ZoneId zone(String value) {
        try {
            return ZoneId.of(value);
        } catch (DateTimeException e) {
            return ZoneOffset.UTC;
        }
    }
}
