package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Implements {@code POST /v1/sequences/NAME/settle} and {@code …/void}. Stateless; blocks on a
 * gateway thread.
 */
final class AccountOperation {
    static final String SETTLE = "settle";
    static final String VOID = "void";
    private static final String CODE = "code";
    private static final String NUMBER = "number";
    private static final String REASON = "reason";

    private AccountOperation() {}

    /**
     * @param function {@link #SETTLE} or {@link #VOID}
     */
    static HttpReply run(
            Connection connection, String name, String function, AuthorizedRequest request)
            throws SQLException {
        Parameters parameters = new Parameters(request.parameters());
        List<String> allowed =
                List.of(
                        IdempotencyKey.PARAMETER,
                        CODE,
                        NUMBER,
                        CounterArguments.SERIES,
                        CounterArguments.DATE,
                        REASON);
        parameters.allow(function.equals(VOID) ? allowed : allowed.subList(0, allowed.size() - 1));
        // Not the Idempotency-Key header: some clients put a new one on every POST.
        String key = parameters.nonEmptyText(IdempotencyKey.PARAMETER);
        String code = parameters.nonEmptyText(CODE);
        Long number = parameters.number(NUMBER);
        String reason = parameters.nonEmptyText(REASON);
        if (Stream.of(key, code, number).filter(Objects::nonNull).count() != 1) {
            throw Parameters.invalid("pass exactly one of the parameters key, code and number");
        } else if (function.equals(VOID) && reason == null) {
            throw Parameters.invalid(
                    "the parameter reason is missing; say why the number is not used");
        }
        Json json = AcceptHeader.json(request, parameters);
        String call =
                function
                        + (key != null ? "(?, key => ?" : code != null ? "(?, code => ?" : "(?, ?")
                        + (reason == null ? "" : ", reason => ?");
        String[] values =
                Stream.of(name, key, code, number, reason)
                        .filter(Objects::nonNull)
                        .map(String::valueOf)
                        .toArray(String[]::new);
        try (PreparedStatement statement =
                        CounterArguments.of(parameters).prepare(connection, call, values);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return reply(row.getLong(1), statement.getWarnings(), json);
        }
    }

    /** The count says whether the call was a repetition, so the notice about that is left out. */
    private static HttpReply reply(long changed, @Nullable SQLWarning first, @Nullable Json json) {
        SQLWarning warning =
                first == null || SqlState.SUCCESSFUL_COMPLETION.equals(first.getSQLState())
                        ? null
                        : first;
        Json.Fields fields =
                out -> {
                    out.writeNumberField("changed", changed);
                    if (warning != null) {
                        out.writeStringField("warning", String.valueOf(warning.getMessage()));
                    }
                };
        return WarningHeader.add(
                json == null
                        ? HttpReply.text(200, Long.toString(changed))
                        : HttpReply.ok(HttpReply.JSON, json.object(fields) + "\n"),
                warning);
    }
}
