package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.nextval.client.settings.Password;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.gateway.RetryThreads;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.node.Node;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Every kind of call over HTTP gives the same replies with and without a worker thread. */
@Timeout(180)
final class CallOperationIT {
    private static final GatewayUser USER = new GatewayUser(SessionUser.nobody(""), Password.NONE);
    private static final int DRAWS_MAX = 100;

    @Test
    void everyKindOfCallRunsWithoutAWorkerThread(@TempDir Path directory) throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        try (Node node =
                        Node.start(
                                new NodeConfig(
                                        "n1",
                                        directory.resolve("n1"),
                                        any,
                                        null,
                                        any,
                                        any,
                                        Map.of()));
                Gateway gateway = new Gateway(node.clientAddress(), ServerTls.OFF)) {
            assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
            check(gateway, "", "next", n -> "" + n);
            check(gateway, "", "next?key=k%d", n -> "" + n);
            check(gateway, "INCREMENT 5", "next?count=2", n -> (10 * n - 9) + "\n" + (10 * n - 4));
            check(gateway, "WITH SERIES", "next?series=a", n -> "" + n);
            check(gateway, "WITH SERIES", "next?series=a&key=k%d", n -> "" + n);
            check(gateway, "FORMAT 'A-{N}'", "nextcode", n -> "A-" + n);
            check(
                    gateway,
                    "WITH SERIES PER YEAR FORMAT '{YYYY}-{N}'",
                    "nextcode?series=a&on_date=2026-03-01&key=k%d",
                    n -> "2026-" + n);
            check(gateway, "WITH ACCOUNTS", "settle?number=%d", n -> "1");
            check(gateway, "WITH ACCOUNTS", "void?number=%d&reason=test", n -> "1");
        }
    }

    private static void check(
            Gateway gateway, String options, String call, IntFunction<String> expected)
            throws Exception {
        RetryThreads retries = gateway.retries();
        try (Connection connection = gateway.open(USER, "http", 60_000);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE s " + options);
            if (call.contains("number=")) {
                statement.execute(
                        "SELECT max(nextval('s')) FROM generate_series(1, " + DRAWS_MAX + ")");
            }
            assertThat(text(CallOperation.run(connection, request(call, 1))))
                    .isEqualTo(expected.apply(1));
            // A draw continues on a thread if its reply is slow, as on a busy machine.
            long tasks = -1;
            for (int n = 2; tasks != retries.tasks(); n++) {
                assertThat(n).as("draws of %s that took a thread", call).isLessThan(DRAWS_MAX);
                tasks = retries.tasks();
                assertThat(text(start(gateway, call, n).get())).isEqualTo(expected.apply(n));
            }

            statement.execute("DROP SEQUENCE s");
            assertThatThrownBy(start(gateway, call, 0)::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getSQLState()).isEqualTo("42P01"));
        }
    }

    private static CompletableFuture<HttpReply> start(Gateway gateway, String call, int n) {
        return Objects.requireNonNull(CallOperation.withoutThread(gateway, request(call, n)), call);
    }

    private static AuthorizedRequest request(String call, int n) {
        QueryStringDecoder uri = new QueryStringDecoder(call.replace("%d", "" + n));
        return new AuthorizedRequest(
                "POST",
                List.of("sequences", "s", uri.path()),
                uri.parameters(),
                USER.user(),
                Password.NONE,
                EmptyHttpHeaders.INSTANCE);
    }

    private static String text(HttpReply reply) {
        return new String(reply.body(), StandardCharsets.UTF_8).strip();
    }
}
