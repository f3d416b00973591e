package io.nextval.jdbc.values;

import io.nextval.client.ClientException;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.SQLClientInfoException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Map;

/**
 * All exceptions of the driver: the class follows from the SQLSTATE, because pools and frameworks
 * look at one or the other. "Not supported" is 0AX00 and never 0A000, for which pools drop the
 * connection.
 */
public final class Errors {
    public static final String CANCELLED = "57014";

    /** A sequence that does not exist. */
    public static final String UNDEFINED = "42P01";

    /** Something that the session has not defined yet. */
    public static final String NOT_YET = "55000";

    /** All connections to servers are gone. */
    static final String LOST = "08006";

    private Errors() {}

    /** What the client reports, with detail, hint and position in the message. */
    public static SQLException of(ClientException e) {
        return of(e, List.of());
    }

    /**
     * The same, for a session whose search path is that of its URL. If a relation is missing, the
     * message names a path other than the default, because the statement does not show it.
     */
    public static SQLException of(ClientException e, List<String> pathOfUrl) {
        StringBuilder text = new StringBuilder(String.valueOf(e.getMessage()));
        line(text, "Detail", e.detail());
        line(text, "Hint", e.hint());
        line(text, "Position", e.position() == 0 ? "" : Integer.toString(e.position()));
        if (e.sqlState().equals(UNDEFINED)
                && !pathOfUrl.isEmpty()
                && !pathOfUrl.equals(List.of("public"))) {
            line(
                    text,
                    "Search path",
                    String.join(", ", pathOfUrl) + ", from the connection's URL or currentSchema");
        }
        SQLException translated = of(text.toString(), e.sqlState(), e.retry() == Retry.SAFE);
        translated.initCause(e);
        return translated;
    }

    /** The error of a function or a cast. */
    public static SQLException of(ValueException e) {
        return of(failure(e));
    }

    /** The same error in the form that a server's refusal has. */
    public static ClientException failure(ValueException e) {
        String message = String.valueOf(e.getMessage());
        return new ClientException(
                new Failure(e.sqlState(), Retry.NEVER, message, "", e.hint(), 0));
    }

    /** The caller's timeout expired; {@code e} describes the statement's outcome. */
    public static SQLException timeout(ClientException e) {
        return new SQLTimeoutException(
                cancelled("canceling statement due to statement timeout", e), CANCELLED, e);
    }

    /** Another thread cancelled the statement; {@code e} describes its outcome. */
    public static SQLException cancelled(ClientException e) {
        return new SQLTimeoutException(
                cancelled("canceling statement due to user request", e), CANCELLED, e);
    }

    /** Another thread cancelled the statement between two of its steps. */
    public static SQLException cancelled() {
        return new SQLTimeoutException("canceling statement due to user request", CANCELLED);
    }

    /** The connection was aborted while a statement ran; {@code e} describes its outcome. */
    public static SQLException aborted(ClientException e) {
        return new SQLNonTransientConnectionException(
                cancelled("this connection has been closed", e), "08003", e);
    }

    /** No node could be reached for as long as was tried. */
    public static SQLException lost(ClientException e) {
        return new SQLNonTransientConnectionException(
                "the connection to all nodes is lost: " + e.getMessage(), LOST, e);
    }

    public static SQLException readOnly(String what) {
        return of("cannot execute " + what + " in a read-only transaction", "25006", false);
    }

    public static SQLException inTransaction(String what) {
        return of(what + " cannot run inside a transaction block", "25001", false);
    }

    public static SQLException unknownVariable(String name) {
        return of("unrecognized configuration parameter \"" + name + '"', "42704", false);
    }

    public static SQLException noCurrentValue(String sequence) {
        return of(
                "currval of sequence \"" + sequence + "\" is not yet defined in this session",
                "55000",
                false);
    }

    public static SQLException noLastValue() {
        return of("lastval is not yet defined in this session", "55000", false);
    }

    public static SQLException noParameter(int parameter) {
        return badArgument("parameter " + parameter + " has no value");
    }

    public static SQLException noName(int parameter) {
        return new SQLDataException(
                "parameter " + parameter + " is null, but it names a sequence", "22004");
    }

    public static SQLException nullName() {
        return new SQLDataException("the expression that names a sequence is null", "22004");
    }

    static SQLException badText(String text, String type) {
        return new SQLDataException(
                "invalid input syntax for type " + type + ": \"" + text + '"', "22P02");
    }

    public static SQLException unpairedSurrogate(String what) {
        return new SQLDataException(what + " has an unpaired surrogate character", "22021");
    }

    static SQLException badCast(Object value, String type) {
        return of("cannot cast the value '" + value + "' to type " + type, "42846", false);
    }

    public static SQLException unsupported(String what) {
        return new SQLFeatureNotSupportedException(what + " is not supported", "0AX00");
    }

    public static SQLClientInfoException clientInfo(SQLException cause) {
        return new SQLClientInfoException(
                cause.getMessage(), cause.getSQLState(), 0, Map.of(), cause);
    }

    public static SQLException badUrl(String reason) {
        return new SQLNonTransientConnectionException(
                "bad URL: "
                        + reason
                        + "; expected jdbc:nextval://host:port,host:port/schema?property=value",
                "08001");
    }

    /** The error for a null argument that is required. */
    public static SQLException missing(String what) {
        return badArgument(what + " is null");
    }

    static SQLException unreadable(IOException cause) {
        return new SQLDataException(
                "the stream cannot be read: " + cause.getMessage(), "22000", cause);
    }

    public static SQLException badProperty(String reason) {
        return new SQLDataException(reason, "22023");
    }

    public static SQLException badArgument(String reason) {
        return new SQLDataException(reason, "22023");
    }

    public static SQLException outOfRange(String reason) {
        return new SQLDataException(reason, "22003");
    }

    static SQLException badConversion(Object value, String type) {
        return new SQLDataException("the value '" + value + "' is not a " + type, "22018");
    }

    public static SQLException connectionClosed() {
        return new SQLNonTransientConnectionException("this connection has been closed", "08003");
    }

    public static SQLException closed(String what) {
        return new SQLNonTransientException("this " + what + " has been closed", "55000");
    }

    public static SQLException noRow() {
        return new SQLNonTransientException(
                "the result set is not on a row; call next() first", "24000");
    }

    public static SQLException noRows() {
        return new SQLNonTransientException(
                "executeQuery needs a statement that returns rows; use execute or executeUpdate",
                "02000");
    }

    public static SQLException batchTooLong(int max) {
        return of(
                "a batch can have at most " + max + " statements; execute it before adding more",
                "54000",
                false);
    }

    /** The error of a batch, with the SQLSTATE of its cause. */
    public static BatchUpdateException batch(String message, SQLException cause, long[] counts) {
        return new BatchUpdateException(
                message, cause.getSQLState(), cause.getErrorCode(), counts, cause);
    }

    /**
     * The message for a statement of a batch.
     *
     * @param statement counted from 1
     * @param begun whether it failed in the middle of a text with several statements
     */
    public static String inBatch(int statement, boolean begun, SQLException cause) {
        return "statement "
                + statement
                + " of the batch"
                + (begun ? ", which was executed in part: " : ": ")
                + cause.getMessage();
    }

    /** A statement of a batch that would return rows without drawing anything. */
    public static SQLException rowsInBatch(String tag) {
        return new SQLNonTransientException(
                "a batch cannot contain a " + tag + " that only returns rows; use executeQuery",
                "0100E");
    }

    public static SQLException unexpectedRows() {
        return new SQLNonTransientException(
                "executeUpdate needs a statement that returns no rows; use execute or executeQuery",
                "0100E");
    }

    public static SQLException severalResults() {
        return new SQLNonTransientException(
                "executeQuery needs a single statement; use execute and getMoreResults", "0100E");
    }

    /**
     * Adds which earlier statements of the text were executed, unless the error already has that.
     */
    public static SQLException within(SQLException e, String done) {
        if (done.isEmpty() || e.getCause() instanceof ClientException) {
            return e;
        }
        StringBuilder message = new StringBuilder(String.valueOf(e.getMessage()));
        line(message, "Detail", done);
        SQLException whole = of(message.toString(), String.valueOf(e.getSQLState()), false);
        whole.initCause(e);
        return whole;
    }

    private static String cancelled(String what, ClientException e) {
        StringBuilder text = new StringBuilder(what);
        line(text, "Detail", String.valueOf(e.getMessage()));
        return text.toString();
    }

    private static SQLException of(String text, String state, boolean retryable) {
        switch (state) {
            case "08001" -> {
                return new SQLTransientConnectionException(text, state);
            }
            case "57014" -> {
                return new SQLTimeoutException(text, state);
            }
            default -> {}
        }
        return switch (state.length() < 2 ? "" : state.substring(0, 2)) {
            case "08" -> new SQLNonTransientConnectionException(text, state);
            case "0A" -> new SQLFeatureNotSupportedException(text, "0AX00");
            case "22" -> new SQLDataException(text, state);
            case "23" -> new SQLIntegrityConstraintViolationException(text, state);
            case "28" -> new SQLInvalidAuthorizationSpecException(text, state);
            case "3F", "42" -> new SQLSyntaxErrorException(text, state);
            case "40" -> new SQLTransactionRollbackException(text, state);
            case "53", "NV" -> new SQLTransientException(text, state);
            default ->
                    retryable
                            ? new SQLTransientException(text, state)
                            : new SQLNonTransientException(text, state);
        };
    }

    private static void line(StringBuilder text, String label, String content) {
        if (!content.isEmpty()) {
            text.append("\n  ").append(label).append(": ").append(content);
        }
    }
}
