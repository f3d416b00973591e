package io.nextval.server.endpoint.http.api;

import io.nextval.client.ClientException;
import io.nextval.client.Clients;
import io.nextval.client.DrawListener;
import io.nextval.client.PendingDraw;
import io.nextval.client.PreparedProgram;
import io.nextval.jdbc.values.Errors;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.wire.Notice;
import io.nextval.wire.program.NameArgument;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Implements {@code POST /v1/sequences/NAME/next}. Stateless. */
final class DrawOperation {
    private static final String COUNT = "count";

    private DrawOperation() {}

    /**
     * Draws one number, with or without a key. Returns null if the request needs {@link #run}: it
     * has other or invalid parameters, or its user or its sequence is new to this node.
     */
    static @Nullable CompletableFuture<HttpReply> withoutThread(
            Gateway gateway, AuthorizedRequest request) {
        String key;
        Json json;
        try {
            Parameters parameters = new Parameters(request.parameters());
            parameters.allow(List.of(IdempotencyKey.PARAMETER));
            key = IdempotencyKey.of(request, parameters);
            json = AcceptHeader.json(request, parameters);
        } catch (SQLException other) {
            return null;
        }
        Clients.Lease lease =
                gateway.connected(new GatewayUser(request.user(), request.password()));
        if (lease == null) {
            return null;
        }
        String name = request.path().get(1);
        PreparedProgram program =
                lease.client()
                        .known(
                                "public",
                                key == null ? "SELECT nextval(?)" : "SELECT number_for(?, ?)",
                                List.of(new NameArgument(1, name)));
        if (program == null || !program.program().notices().isEmpty()) {
            lease.close();
            return null;
        }
        Reply reply = new Reply(lease, json, new CompletableFuture<>());
        PendingDraw draw = gateway.draw(program, 1, ServerLimits.HTTP_CALL_MILLIS.value(), reply);
        if (key == null) {
            draw.start();
        } else {
            draw.start(lease.client(), program, List.of(name, key), ZoneOffset.UTC);
        }
        return reply.future();
    }

    private record Reply(
            Clients.Lease lease, @Nullable Json json, CompletableFuture<HttpReply> future)
            implements DrawListener {
        @Override
        public void take(long sequenceId, long[] values, List<Notice> warnings) {
            lease.close();
            SQLWarning warning =
                    warnings.isEmpty()
                            ? null
                            : new SQLWarning(warnings.get(0).message(), warnings.get(0).sqlState());
            future.complete(reply(List.of(values[0]), json, true, warning));
        }

        @Override
        public void fail(ClientException failure) {
            lease.close();
            future.completeExceptionally(Errors.of(failure));
        }
    }

    /** Blocks on a gateway thread. */
    static HttpReply run(Connection connection, String name, AuthorizedRequest request)
            throws SQLException {
        Parameters parameters = new Parameters(request.parameters());
        parameters.allow(
                List.of(
                        IdempotencyKey.PARAMETER,
                        CounterArguments.SERIES,
                        CounterArguments.DATE,
                        COUNT));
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
            return several(connection, name, count, json);
        }
        try (PreparedStatement draw =
                key == null
                        ? counter.prepare(connection, "nextval(?", name)
                        : counter.prepare(connection, "number_for(?, ?", name, key)) {
            return reply(draw, json, true);
        }
    }

    private static HttpReply several(
            Connection connection, String name, long count, @Nullable Json json)
            throws SQLException {
        try (PreparedStatement draw =
                connection.prepareStatement("SELECT nextval(?) FROM generate_series(1, ?)")) {
            draw.setString(1, name);
            draw.setLong(2, count);
            return reply(draw, json, false);
        }
    }

    /** Executes the draw, and returns its numbers and its warning. */
    private static HttpReply reply(PreparedStatement draw, @Nullable Json json, boolean one)
            throws SQLException {
        return reply(numbers(draw), json, one, draw.getWarnings());
    }

    private static HttpReply reply(
            List<Long> numbers, @Nullable Json json, boolean one, @Nullable SQLWarning warning) {
        return WarningHeader.add(
                json != null ? json(json, numbers, one, warning) : text(numbers), warning);
    }

    private static List<Long> numbers(PreparedStatement draw) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (ResultSet rows = draw.executeQuery()) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }

    private static HttpReply text(List<Long> numbers) {
        return HttpReply.text(
                200, numbers.stream().map(String::valueOf).collect(Collectors.joining("\n")));
    }

    private static HttpReply json(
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
