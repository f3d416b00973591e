package io.nextval.routing.url;

import org.jspecify.annotations.Nullable;

import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientException;
import java.util.Objects;

/**
 * The errors of the wrapping driver.
 *
 * <p>A cluster error must not look like a failed database connection, which a pool would discard.
 * So 08xxx becomes NV8xx, and 57Pxx becomes NV5xx. A timeout keeps its SQLSTATE but not its
 * exception class, which HikariCP up to 6.0 treats as a lost connection. 08003 (connection closed)
 * is unchanged, because both connections close together.
 */
public final class RoutingErrors {
    private static final String ORIGIN = "Nextval cluster: ";
    private static final String CLOSED = "08003";
    private static final String UNKNOWN_OUTCOME = "08007";

    private RoutingErrors() {}

    public static SQLException badUrl(String reason) {
        return new SQLNonTransientConnectionException(
                "bad URL: "
                        + reason
                        + "; expected jdbc:nextval:<the database's URL without jdbc:> with the"
                        + " parameters nextval.cluster=h1,h2,h3 and"
                        + " nextval.sequences=orders,invoice_*",
                "08001");
    }

    public static SQLException closed() {
        return new SQLNonTransientConnectionException("this connection has been closed", CLOSED);
    }

    public static SQLException badArgument(String reason) {
        return new SQLDataException(reason, "22023");
    }

    /** Rejects a statement; {@code reason} is the complete message. */
    public static SQLException refused(String reason) {
        return new SQLFeatureNotSupportedException(reason, "0AX00");
    }

    public static SQLException unsupported(String what) {
        return refused(what + " is not supported");
    }

    public static SQLException severalRows(GlobalName sequence, String count) {
        return new SQLFeatureNotSupportedException(
                "the statement was rolled back because it would give "
                        + count
                        + " rows the same number of the global sequence "
                        + sequence
                        + "; change one row per statement",
                "0AX00");
    }

    public static SQLException repeated(GlobalName sequence, String function) {
        return refused(
                "the global sequence "
                        + sequence
                        + " is not supported together with the function "
                        + function
                        + ", which may return several rows that would all get the same number;"
                        + " draw the numbers first with SELECT nextval('s') FROM"
                        + " generate_series(1, n), and bind them");
    }

    public static SQLException guessedKeys() {
        return refused(
                "getGeneratedKeys is not supported after a multi-row statement that"
                        + " uses a global sequence, because MySQL's driver can only guess the"
                        + " keys (with rewriteBatchedStatements=true, a batch is such a"
                        + " statement)");
    }

    /**
     * Translates a cluster error so that it names its origin, and a pool keeps the database
     * connection.
     */
    public static SQLException ofCluster(SQLException e) {
        if (e instanceof BatchUpdateException batch) {
            return ofBatch(batch);
        }
        String state = e.getSQLState();
        String own = e instanceof SQLTimeoutException ? state : state(state);
        if (own == null) {
            return named(e);
        }
        String text = named(e.getMessage());
        return UNKNOWN_OUTCOME.equals(state)
                ? new SQLNonTransientException(text, own, e)
                : new SQLTransientException(text, own, e);
    }

    private static String named(@Nullable String message) {
        String text = String.valueOf(message);
        return text.startsWith(ORIGIN) ? text : ORIGIN + text;
    }

    /** Keeps the class, which frameworks translate, and the cause, which has the error's fields. */
    private static SQLException named(SQLException e) {
        if (CLOSED.equals(e.getSQLState()) || String.valueOf(e.getMessage()).startsWith(ORIGIN)) {
            return e;
        }
        try {
            SQLException copy =
                    e.getClass()
                            .getConstructor(String.class, String.class, int.class, Throwable.class)
                            .newInstance(
                                    named(e.getMessage()),
                                    e.getSQLState(),
                                    e.getErrorCode(),
                                    e.getCause());
            copy.setStackTrace(e.getStackTrace());
            if (e.getNextException() != null) {
                copy.setNextException(e.getNextException());
            }
            return copy;
        } catch (ReflectiveOperationException other) {
            return e; // not a class that the cluster's errors have
        }
    }

    /** Keeps the update counts. Pools also inspect the chained exceptions, so those change too. */
    private static SQLException ofBatch(BatchUpdateException e) {
        SQLException batch =
                new BatchUpdateException(
                        named(e.getMessage()),
                        Objects.requireNonNullElse(state(e.getSQLState()), e.getSQLState()),
                        e.getErrorCode(),
                        e.getLargeUpdateCounts(),
                        e.getCause());
        for (SQLException next = e.getNextException();
                next != null;
                next = next.getNextException()) {
            String own = Objects.requireNonNullElse(state(next.getSQLState()), next.getSQLState());
            batch.setNextException(new SQLException(next.getMessage(), own, next.getCause()));
        }
        return batch;
    }

    /** Returns a substitute SQLSTATE that pools ignore, or null if none is needed. */
    private static @Nullable String state(@Nullable String state) {
        if (state == null || state.length() != 5 || state.equals(CLOSED)) {
            return null;
        }
        if (state.startsWith("08")) {
            return "NV8" + state.substring(3);
        }
        return state.startsWith("57P") ? "NV5" + state.substring(3) : null;
    }
}
