package io.nextval.server.endpoint.http.api;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Clients;
import io.nextval.client.calls.DrawListener;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.security.auth.SessionUser;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Runs a {@link Call}. Stateless. */
final class CallOperation {
    private CallOperation() {}

    /**
     * Starts a call. Returns null if the request needs {@link #run}: it is invalid, or its user or
     * its statement is new to this node.
     */
    static @Nullable CompletableFuture<HttpReply> withoutThread(
            Gateway gateway, AuthorizedRequest request) {
        Call call;
        try {
            call = Call.of(request);
        } catch (SQLException invalid) {
            return null;
        }
        Clients.Lease lease =
                gateway.connected(new GatewayUser(request.user(), request.password()));
        if (lease == null) {
            return null;
        }
        List<NameArgument> name = List.of(new NameArgument(1, call.values().get(0)));
        PreparedProgram program = lease.client().known("public", call.sql(), name);
        if (program == null || !program.program().notices().isEmpty()) {
            lease.close();
            return null;
        }
        Reply reply = new Reply(lease, call, program, new CompletableFuture<>());
        start(gateway, reply, request.user());
        return reply.future();
    }

    private static void start(Gateway gateway, Reply reply, SessionUser user) {
        PreparedProgram program = reply.program();
        long millis = ServerLimits.HTTP_CALL_MILLIS.value();
        if (program.shape() == PreparedProgram.Shape.ONE_VALUE) {
            gateway.start(gateway.draw(program, 1, millis, reply), user);
            return;
        }
        Long count = reply.call().count();
        if (count != null) {
            Deadline deadline = Deadline.after(TimeUnit.MILLISECONDS.toNanos(millis));
            deadline.count();
            reply.after(
                    program.sequences()
                            .get(0)
                            .start(count, deadline, gateway.retries().within(millis)),
                    granted ->
                            reply.take(
                                    granted.sequenceId(),
                                    LongStream.range(0, count).map(granted::value).toArray(),
                                    granted.notices()));
        } else {
            List<@Nullable Object> values = new ArrayList<>(reply.call().values());
            reply.after(
                    gateway.call(reply.lease().client(), program, values, ZoneOffset.UTC, millis),
                    result -> reply.complete(result.rows().get(0), result.notices()));
        }
    }

    private record Reply(
            Clients.Lease lease,
            Call call,
            PreparedProgram program,
            CompletableFuture<HttpReply> future)
            implements DrawListener {
        <T> void after(CompletableFuture<T> outcome, Consumer<T> then) {
            var unused =
                    outcome.thenAccept(then)
                            .whenComplete(
                                    (done, failure) -> {
                                        if (failure != null
                                                && failure.getCause()
                                                        instanceof ClientException refusal) {
                                            fail(refusal);
                                        } else if (failure != null) {
                                            future.completeExceptionally(failure);
                                        }
                                    });
        }

        @Override
        public void take(long sequenceId, long[] values, List<Notice> warnings) {
            complete(LongStream.of(values).boxed().toList(), warnings);
        }

        void complete(List<?> column, List<Notice> warnings) {
            lease.close();
            SQLWarning warning =
                    warnings.isEmpty()
                            ? null
                            : new SQLWarning(warnings.get(0).message(), warnings.get(0).sqlState());
            future.complete(call.reply(column, warning));
        }

        @Override
        public void fail(ClientException failure) {
            lease.close();
            future.completeExceptionally(Gateway.error(failure, program));
        }
    }

    /** Blocks on a gateway thread. */
    static HttpReply run(Connection connection, AuthorizedRequest request) throws SQLException {
        Call call = Call.of(request);
        try (PreparedStatement statement = connection.prepareStatement(call.sql())) {
            for (int i = 0; i < call.values().size(); i++) {
                statement.setString(i + 1, call.values().get(i));
            }
            Long count = call.count();
            if (count != null) {
                statement.setLong(2, count);
            }
            List<Object> column = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    column.add(rows.getObject(1));
                }
            }
            return call.reply(column, statement.getWarnings());
        }
    }
}
