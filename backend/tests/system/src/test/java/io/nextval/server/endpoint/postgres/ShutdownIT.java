package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.SecurityConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The last messages that PostgreSQL clients receive from a node that stops. */
@Timeout(60)
final class ShutdownIT {
    @TempDir private Path directory = Path.of("");

    @Test
    void refusesLoginsWith57P03AndEndsSessionsWith57P01() throws Exception {
        try (PostgresNode node = PostgresNode.start(directory, SecurityConfig.TRUST);
                RawClient idle = new RawClient(node.port());
                RawClient pipelining = new RawClient(node.port());
                RawClient connecting = new RawClient(node.port())) {
            assertThat(idle.logIn()).matches("RS+KZ");
            assertThat(pipelining.logIn()).matches("RS+KZ");
            assertThat(idle.query("CREATE SEQUENCE s")).isEqualTo("CZ");
            assertThat(idle.query("SELECT nextval('s')")).isEqualTo("TDCZ");
            pipelining.send('P', "\0SELECT nextval('s')\0\0\0");
            pipelining.send('B', "\0".repeat(8));
            pipelining.send('E', "\0".repeat(5));

            CompletableFuture<Void> stopped =
                    CompletableFuture.runAsync(node::close, task -> new Thread(task).start());
            await().pollInterval(Duration.ofMillis(10)).until(() -> isRefused(node.port()));

            // libpq tries its next host only after 57P03 that precedes AuthenticationOk.
            assertThat(connecting.requestTls()).isEqualTo('N');
            assertThat(connecting.logIn()).isEqualTo("E FATAL 57P03");
            assertThat(idle.reply()).isEqualTo("E FATAL 57P01");
            pipelining.send('S', "");
            assertThat(pipelining.reply()).isEqualTo("12DCZ");
            assertThat(pipelining.reply()).isEqualTo("E FATAL 57P01");
            stopped.get();
        }
    }

    private static boolean isRefused(int port) throws IOException {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return false;
        } catch (ConnectException e) {
            return true;
        }
    }
}
