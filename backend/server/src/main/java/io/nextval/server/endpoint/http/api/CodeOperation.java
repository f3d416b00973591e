package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.server.endpoint.http.ProblemDetails;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;

/**
 * Implements the requests about formatted numbers: {@code peekcode} and {@code number_of}.
 * Stateless; blocks on a gateway thread.
 */
final class CodeOperation {
    private static final String CODE = "code";

    private CodeOperation() {}

    static HttpReply peek(Connection connection, String name, AuthorizedRequest request)
            throws SQLException {
        Parameters parameters = new Parameters(request.parameters());
        parameters.allow(List.of(CounterArguments.SERIES, CounterArguments.DATE));
        Json json = AcceptHeader.json(request, parameters);
        try (PreparedStatement call =
                CounterArguments.of(parameters).prepare(connection, "peekcode(?", name)) {
            return reply(call, json);
        }
    }

    static HttpReply numberOf(Connection connection, String name, AuthorizedRequest request)
            throws SQLException {
        Parameters parameters = new Parameters(request.parameters());
        parameters.allow(List.of(CounterArguments.SERIES, CODE));
        Json json = AcceptHeader.json(request, parameters);
        String code = parameters.nonEmptyText(CODE);
        if (code == null) {
            throw Parameters.invalid("code is required: pass the text that nextcode returned");
        }
        try (PreparedStatement call =
                        CounterArguments.of(parameters)
                                .prepare(connection, "number_of(?, ?", name, code);
                ResultSet row = call.executeQuery()) {
            row.next();
            long number = row.getLong(1);
            if (row.wasNull()) {
                return ProblemDetails.of(
                        404,
                        "the sequence has not issued this code",
                        "",
                        "check the code and the series");
            }
            return json == null
                    ? HttpReply.text(200, Long.toString(number))
                    : HttpReply.ok(
                            HttpReply.JSON,
                            json.object(out -> out.writeNumberField("number", number)) + "\n");
        }
    }

    private static HttpReply reply(PreparedStatement call, @Nullable Json json)
            throws SQLException {
        try (ResultSet row = call.executeQuery()) {
            row.next();
            return reply(row.getString(1), json, call.getWarnings());
        }
    }

    static HttpReply reply(String code, @Nullable Json json, @Nullable SQLWarning warning) {
        Json.Fields fields =
                out -> {
                    out.writeStringField("code", code);
                    if (warning != null) {
                        out.writeStringField("warning", String.valueOf(warning.getMessage()));
                    }
                };
        return WarningHeader.add(
                json == null
                        ? HttpReply.text(200, code)
                        : HttpReply.ok(HttpReply.JSON, json.object(fields) + "\n"),
                warning);
    }
}
