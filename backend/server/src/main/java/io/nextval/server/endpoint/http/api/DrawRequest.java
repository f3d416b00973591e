package io.nextval.server.endpoint.http.api;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The validated parameters of {@code POST /v1/sequences/NAME/next} or {@code …/nextcode}. */
record DrawRequest(
        String sql, List<String> values, @Nullable Long count, boolean asCode, @Nullable Json json)
        implements Call {
    static final String NEXT = "next";
    static final String NEXTCODE = "nextcode";

    private static final String COUNT = "count";
    private static final List<String> OF_CODE =
            List.of(IdempotencyKey.PARAMETER, CounterArguments.SERIES, CounterArguments.DATE);
    private static final List<String> OF_NUMBER =
            Stream.concat(OF_CODE.stream(), Stream.of(COUNT)).toList();

    static DrawRequest of(AuthorizedRequest request) throws SQLException {
        String name = request.path().get(1);
        boolean asCode = request.path().get(2).equals(NEXTCODE);
        Parameters parameters = new Parameters(request.parameters());
        parameters.allow(asCode ? OF_CODE : OF_NUMBER);
        String key = IdempotencyKey.of(request, parameters);
        Long count = parameters.number(COUNT);
        CounterArguments counter = CounterArguments.of(parameters);
        if (!counter.isEmpty() && count != null) {
            throw Parameters.invalid(
                    "count cannot be combined with series or on_date; send one request per number");
        } else if (key != null && count != null) {
            throw Parameters.invalid(
                    "count cannot be combined with an idempotency key; omit count, or"
                            + " send one request per key");
        } else if (count != null && (count < 1 || count > ServerLimits.HTTP_COUNT.value())) {
            throw Parameters.invalid(
                    "count must be between 1 and " + ServerLimits.HTTP_COUNT.value());
        }
        Json json = AcceptHeader.json(request, parameters);
        if (count != null) {
            return new DrawRequest(
                    "SELECT nextval(?) FROM generate_series(1, ?)",
                    List.of(name),
                    count,
                    false,
                    json);
        } else if (key == null) {
            String call = asCode ? "nextcode(?" : "nextval(?";
            return new DrawRequest(counter.sql(call), counter.values(name), null, asCode, json);
        }
        String call = asCode ? "nextcode(?, key => ?" : "number_for(?, ?";
        return new DrawRequest(counter.sql(call), counter.values(name, key), null, asCode, json);
    }

    @Override
    public HttpReply reply(List<?> drawn, @Nullable SQLWarning warning) {
        if (asCode) {
            return CodeOperation.reply(String.valueOf(drawn.get(0)), json, warning);
        }
        List<Long> numbers = new ArrayList<>(drawn.size());
        drawn.forEach(number -> numbers.add((Long) number));
        return WarningHeader.add(
                json != null ? asJson(json, numbers, count == null, warning) : text(numbers),
                warning);
    }

    private static HttpReply text(List<Long> numbers) {
        StringJoiner lines = new StringJoiner("\n");
        numbers.forEach(number -> lines.add(number.toString()));
        return HttpReply.text(200, lines.toString());
    }

    private static HttpReply asJson(
            Json json, List<Long> numbers, boolean one, @Nullable SQLWarning warning) {
        Json.Fields fields =
                out -> {
                    if (one) {
                        out.writeNumberField("value", numbers.get(0));
                    } else {
                        out.writeArrayFieldStart("values");
                        for (long number : numbers) {
                            out.writeNumber(number);
                        }
                        out.writeEndArray();
                    }
                    if (warning != null) {
                        out.writeStringField("warning", String.valueOf(warning.getMessage()));
                    }
                };
        return HttpReply.ok(HttpReply.JSON, json.object(fields) + "\n");
    }
}
