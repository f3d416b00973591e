package io.nextval.jdbc;

import io.nextval.client.ClientException;
import io.nextval.jdbc.values.Errors;

import org.jspecify.annotations.Nullable;

import java.sql.BatchUpdateException;
import java.sql.SQLException;

/**
 * The fields of an error, for applications that format errors themselves. The exception's message
 * combines them in one string.
 *
 * @param sqlState the SQLSTATE
 * @param message the primary message, without the detail, hint and position
 * @param detail additional information, or an empty string
 * @param hint a suggested action, or an empty string
 * @param position the 1-based character position in the SQL string, or 0 if there is none
 */
public record SqlErrorDetail(
        String sqlState, String message, String detail, String hint, int position) {

    /**
     * Extracts the fields of an exception. For a failed batch, these are the fields of the
     * statement that failed. For an exception from another driver, only the SQLSTATE and the
     * message are set.
     */
    public static SqlErrorDetail of(SQLException error) {
        if (error instanceof BatchUpdateException && error.getCause() instanceof SQLException own) {
            return of(own);
        }
        String sqlState = text(error.getSQLState());
        if (!(error.getCause() instanceof ClientException cause)) {
            return new SqlErrorDetail(sqlState, text(error.getMessage()), "", "", 0);
        }
        String message = text(cause.getMessage());
        if (sqlState.equals(Errors.CANCELLED) && !cause.sqlState().equals(sqlState)) {
            String first = text(error.getMessage()).lines().findFirst().orElse("");
            return new SqlErrorDetail(sqlState, first, message, "", 0);
        }
        return new SqlErrorDetail(
                sqlState, message, cause.detail(), cause.hint(), cause.position());
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }
}
