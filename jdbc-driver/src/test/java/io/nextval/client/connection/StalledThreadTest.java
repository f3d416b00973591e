package io.nextval.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.Deadline;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Ping;
import io.nextval.wire.Pong;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A link whose writing or reading thread gets no processor time. */
@Timeout(60)
class StalledThreadTest {
    private final CompletableFuture<Boolean> writing = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private Socket node;
    private Link link;

    /** Holds the first write until the test resumes it. */
    private final class StallingSocket extends Socket {
        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    writing.complete(true);
                    resumed.join();
                    out.write(bytes, offset, length);
                }
            };
        }
    }

    @BeforeEach
    void connect() throws IOException {
        Socket socket = new StallingSocket();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            socket.connect(listener.getLocalSocketAddress());
            node = listener.accept();
        }
        node.setSoTimeout(20_000);
        UUID id = UUID.randomUUID();
        Welcome welcome = new Welcome(WireLimits.VERSION_MAX, id, "n1", "test", 1 << 24, id);
        Endpoint endpoint = new Endpoint("127.0.0.1", socket.getPort());
        FrameInput input = new FrameInput(socket.getInputStream());
        link = new Link(endpoint, welcome, false, socket, socket, input, 100);
    }

    @AfterEach
    void close() throws IOException {
        resumed.complete(true);
        link.close(new IOException("the test has ended"));
        node.close();
    }

    private boolean send(long timeoutMillis) {
        return link.start(
                new Exchange(link, new GetTopology(), Thread.currentThread()),
                Deadline.after(TimeUnit.MILLISECONDS.toNanos(timeoutMillis)));
    }

    private void stallAWriter() {
        new Thread(() -> send(20_000)).start();
        writing.join();
    }

    private Frame received() throws IOException {
        DataInputStream in = new DataInputStream(node.getInputStream());
        return FrameCodec.decode(ByteBuffer.wrap(in.readNBytes(in.readInt()))).frame();
    }

    @Test
    void aSmallRequestDoesNotWaitForTheWriter() throws IOException {
        stallAWriter();

        assertThat(send(1)).isTrue();
        resumed.complete(true);

        assertThat(received()).isInstanceOf(GetTopology.class);
        assertThat(received()).isInstanceOf(GetTopology.class);
    }

    @Test
    void theWriterSendsAPingThatCameWhileItWrote() throws IOException {
        stallAWriter();

        long unused = link.pingedSince(System.nanoTime());
        resumed.complete(true);

        assertThat(received()).isInstanceOf(GetTopology.class);
        assertThat(received()).isInstanceOf(Ping.class);
    }

    @Test
    void aPongThatNobodyHasReadIsAnAnswer() throws IOException {
        resumed.complete(true);
        long pinged = link.pingedSince(System.nanoTime());
        assertThat(received()).isInstanceOf(Ping.class);
        assertThat(link.pingedSince(pinged + 1)).as("before the answer").isEqualTo(pinged);

        node.getOutputStream().write(FrameCodec.encode(Integer.MAX_VALUE, new Pong()));

        await().until(() -> link.pingedSince(pinged + 1) == pinged + 1);
    }
}
