package io.nextval.server.endpoint.http.api;

import io.nextval.client.ClientException;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.ProblemDetails;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Retry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Converts statement errors to replies whose status shows whether to retry. Stateless. */
final class ApiErrors {
    private static final Logger LOG = LoggerFactory.getLogger(ApiErrors.class);

    private static final Set<String> NAME_ERRORS =
            Set.of(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    SqlState.UNDEFINED_SCHEMA,
                    SqlState.SYNTAX_ERROR,
                    SqlState.INVALID_NAME,
                    SqlState.UNDEFINED_TABLE);

    private ApiErrors() {}

    /** Rethrows anything but a {@link SQLException}, for the port to report. */
    static HttpReply answer(Throwable problem, AuthorizedRequest request) {
        if (problem instanceof SQLException error) {
            return answer(error, request);
        }
        throw new CompletionException(problem);
    }

    private static HttpReply answer(SQLException error, AuthorizedRequest request) {
        SqlErrorDetail parts = SqlErrorDetail.of(error);
        String detail = joined(parts.message(), parts.detail());
        String hint = parts.hint();
        if (error.getCause() instanceof SqlException cause) {
            detail = joined(cause.getMessage(), cause.detail());
            hint = cause.hint();
        }
        Retry retry = error.getCause() instanceof ClientException e ? e.retry() : Retry.NEVER;
        int status =
                switch (retry) {
                    case SAFE -> 503;
                    case UNKNOWN -> 504;
                    case NEVER -> status(parts.sqlState());
                };
        if (status == 500) {
            LOG.warn("an HTTP API request failed", error);
        }
        return ProblemDetails.of(
                status,
                detail,
                parts.sqlState(),
                retry == Retry.UNKNOWN
                        ? advice(request)
                        : withDots(hint, parts.sqlState(), request));
    }

    /** Users do not expect the dots of a version number to select a schema. */
    private static String withDots(String hint, String sqlState, AuthorizedRequest request) {
        String name = request.path().size() > 1 ? request.path().get(1) : "";
        if (!name.contains(".")
                || name.contains("\"")
                || name.startsWith("public.")
                || !NAME_ERRORS.contains(sqlState)) {
            return hint;
        }
        String quoted =
                "a dot separates schema and name; if it is part of the name, write %22"
                        + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20")
                        + "%22";
        return hint.startsWith("did you mean") ? hint + " Otherwise, " + quoted : quoted;
    }

    /** Converts a parser error to the form of a server error. */
    static SQLException of(SqlException error) {
        return new SQLException(error.getMessage(), error.sqlState(), error);
    }

    private static String joined(String message, String detail) {
        return detail.isEmpty() ? message : message + "; " + detail;
    }

    /** Returns the advice for an unknown outcome. */
    private static String advice(AuthorizedRequest request) {
        String call = request.path().get(request.path().size() - 1);
        if (!request.method().equals("POST")
                || call.equals(AccountRequest.SETTLE)
                || call.equals(AccountRequest.VOID)) {
            return "retry the request; it is idempotent";
        }
        return IdempotencyKey.isIn(request)
                ? "retry with the same idempotency key to get the same number"
                : "a retry may skip a number; send an Idempotency-Key header to" + " prevent that";
    }

    private static int status(String sqlState) {
        return switch (sqlState) {
            case SqlState.UNDEFINED_TABLE, SqlState.UNDEFINED_SCHEMA -> 404;
            case SqlState.SEQUENCE_EXHAUSTED,
                    SqlState.DUPLICATE_TABLE,
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE ->
                    409;
            case SqlState.INSUFFICIENT_PRIVILEGE -> 403;
            case SqlState.CANNOT_CONNECT_NOW, SqlState.UPGRADE_INCOMPLETE -> 503;
            default ->
                    switch (sqlState.substring(0, Math.min(2, sqlState.length()))) {
                        case "08", "53" -> 503;
                        case "28" -> 403;
                        case "0A", "22", "25", "42", "54" -> 400;
                        default -> 500;
                    };
        };
    }
}
