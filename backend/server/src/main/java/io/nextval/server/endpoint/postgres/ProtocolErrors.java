package io.nextval.server.endpoint.postgres;

import io.nextval.client.ClientException;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.jdbc.values.Errors;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import java.sql.SQLException;

/** Errors of this protocol's own, in the form of the driver's. Stateless. */
final class ProtocolErrors {
    private ProtocolErrors() {}

    static SQLException of(String sqlState, String message) {
        return of(sqlState, message, "", 0);
    }

    /**
     * Makes one.
     *
     * @param hint what to do, or empty
     * @param position 1-based character of the text, 0 for none
     */
    static SQLException of(String sqlState, String message, String hint, int position) {
        return Errors.of(
                new ClientException(
                        new Failure(sqlState, Retry.NEVER, message, "", hint, position)));
    }

    /** An error of the SQL parser, whose text begins at this offset. */
    static SQLException of(SqlException error, int offset) {
        return of(
                error.sqlState(),
                String.valueOf(error.getMessage()),
                error.hint(),
                error.position() == 0 ? 0 : error.position() + offset);
    }

    static SQLException inFailedTransaction() {
        return of(
                SqlState.IN_FAILED_TRANSACTION,
                "current transaction is aborted, commands ignored until end of transaction block");
    }

    /** What a client of PostgreSQL is told: {@code offset} is where its statement begins. */
    static SqlErrorDetail detail(Throwable problem, int offset) {
        if (problem instanceof MalformedException malformed) {
            return new SqlErrorDetail(
                    malformed.sqlState(), String.valueOf(malformed.getMessage()), "", "", 0);
        } else if (!(problem instanceof SQLException)) {
            return new SqlErrorDetail(
                    SqlState.INTERNAL_ERROR, "internal error: " + problem, "", "", 0);
        }
        SqlErrorDetail detail = SqlErrorDetail.of((SQLException) problem);
        // the driver has this state so that JDBC's pools keep the connection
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
