package io.nextval.server.endpoint.postgres.protocol;

import io.nextval.client.ClientException;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.jdbc.values.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import java.sql.SQLException;

/**
 * Creates the errors of the PostgreSQL port as driver exceptions, and converts exceptions to the
 * fields of an ErrorResponse. Stateless.
 */
public final class ProtocolErrors {
    private ProtocolErrors() {}

    public static SQLException of(String sqlState, String message) {
        return of(sqlState, message, "", 0);
    }

    /**
     * Creates an error.
     *
     * @param hint a suggested action, or empty
     * @param position the 1-based character position in the statement, or 0 for none
     */
    public static SQLException of(String sqlState, String message, String hint, int position) {
        return Errors.of(
                new ClientException(
                        new Failure(sqlState, Retry.NEVER, message, "", hint, position)));
    }

    /** Converts a parser error in text that starts at {@code offset}. */
    public static SQLException of(SqlException error, int offset) {
        return of(
                error.sqlState(),
                String.valueOf(error.getMessage()),
                error.hint(),
                error.position() == 0 ? 0 : error.position() + offset);
    }

    public static SQLException inFailedTransaction() {
        return of(
                SqlState.IN_FAILED_TRANSACTION,
                "current transaction is aborted, commands ignored until end of transaction block");
    }

    /** Returns the error to send, for a statement that starts at {@code offset} in the query. */
    public static SqlErrorDetail detail(Throwable problem, int offset) {
        if (problem instanceof MalformedException malformed) {
            return new SqlErrorDetail(
                    malformed.sqlState(), String.valueOf(malformed.getMessage()), "", "", 0);
        } else if (!(problem instanceof SQLException)) {
            return new SqlErrorDetail(
                    SqlState.INTERNAL_ERROR, "internal error: " + problem, "", "", 0);
        }
        SqlErrorDetail detail = SqlErrorDetail.of((SQLException) problem);
        // The driver uses its own SQLSTATE so that JDBC pools keep the connection.
        String state =
                detail.sqlState().equals(SqlState.FEATURE_NOT_SUPPORTED)
                        ? SqlState.POSTGRES_FEATURE_NOT_SUPPORTED
                        : detail.sqlState();
        return new SqlErrorDetail(
                state,
                detail.message(),
                detail.detail(),
                detail.hint(),
                detail.position() == 0 ? 0 : detail.position() + offset);
    }
}
