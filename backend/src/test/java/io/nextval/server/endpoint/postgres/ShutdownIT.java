package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.SecurityConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The last messages that PostgreSQL clients receive from a node that stops. */
@Timeout(60)
final class ShutdownIT {
    private static final int SSL_REQUEST = 80877103;

    @TempDir private Path directory = Path.of("");

    @Test
    void refusesLoginsWith57P03AndEndsSessionsWith57P01() throws Exception {
        try (PostgresNode node = PostgresNode.start(directory, SecurityConfig.TRUST);
                Client idle = new Client(node.port());
                Client pipelining = new Client(node.port());
                Client connecting = new Client(node.port())) {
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

    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final DataInputStream in;
        private final DataOutputStream out;

        Client(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(socket.getInputStream());
            out = new DataOutputStream(socket.getOutputStream());
        }

        char requestTls() throws IOException {
            out.writeInt(8);
            out.writeInt(SSL_REQUEST);
            return (char) in.readByte();
        }

        String logIn() throws IOException {
            sendBody("\0\3\0\0user\0anna\0\0");
            return reply();
        }

        String query(String sql) throws IOException {
            send('Q', sql + '\0');
            return reply();
        }

        void send(char type, String body) throws IOException {
            out.writeByte(type);
            sendBody(body);
        }

        private void sendBody(String body) throws IOException {
            out.writeInt(Integer.BYTES + body.length());
            out.write(body.getBytes(StandardCharsets.US_ASCII));
        }

        /** Returns the message types up to ReadyForQuery, an error or the end of the stream. */
        String reply() throws IOException {
            StringBuilder types = new StringBuilder();
            for (int type = in.read(); type >= 0; type = in.read()) {
                byte[] body = in.readNBytes(in.readInt() - Integer.BYTES);
                types.append((char) type);
                if (type == 'E') {
                    String fields = new String(body, StandardCharsets.UTF_8);
                    return types + fields.replaceFirst("(?s)S(\\w+).*?\0C(\\w{5}).*", " $1 $2");
                } else if (type == 'Z') {
                    break;
                }
            }
            return types.toString();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
