package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The validated parameters of {@code POST /v1/sequences/NAME/settle} or {@code …/void}. */
record AccountRequest(String sql, List<String> values, @Nullable Json json) implements Call {
    static final String SETTLE = "settle";
    static final String VOID = "void";
    private static final String CODE = "code";
    private static final String NUMBER = "number";
    private static final String REASON = "reason";

    static AccountRequest of(AuthorizedRequest request) throws SQLException {
        String name = request.path().get(1);
        String function = request.path().get(2);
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
        CounterArguments counter = CounterArguments.of(parameters);
        return new AccountRequest(counter.sql(call), counter.values(values), json);
    }

    /** The count says whether the call was a repetition, so the notice about that is left out. */
    @Override
    public HttpReply reply(List<?> column, @Nullable SQLWarning first) {
        long changed = (Long) column.get(0);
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
