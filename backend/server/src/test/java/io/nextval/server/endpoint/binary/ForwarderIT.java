package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.channel.embedded.EmbeddedChannel;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.instruments.Meters;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.wire.Authenticate;
import io.nextval.wire.Forwarding;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.NodeInfo;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The client port of n1, with a plain socket of the test in the place of the node n2. */
@Timeout(120)
class ForwarderIT {
    /** Far more than the buffers of four sockets hold. */
    private static final long FLOOD_BYTES = 256L << 20;

    private final ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<Closeable> opened = new ArrayList<>(List.of(other));

    ForwarderIT() throws IOException {}

    @AfterEach
    void close() throws IOException {
        for (Closeable each : opened) {
            each.close();
        }
    }

    @Test
    void copiesBothDirectionsAndDeliversTheLastBytesBeforeItCloses() throws IOException {
        Socket client = connect(trusting()).socket();
        assertThat(askFor("n2", client)).isEqualTo(new Forwarding());
        try (Socket target = other.accept()) {
            client.getOutputStream().write(new byte[] {22, 3, 1});
            assertThat(target.getInputStream().readNBytes(3)).containsExactly(22, 3, 1);
            target.getOutputStream().write(new byte[] {4, 5});
        }
        assertThat(client.getInputStream().readAllBytes()).containsExactly(4, 5);
    }

    @Test
    void closesBothConnectionsWhenTheClientLeaves() throws IOException {
        ClientListener listener = trusting();
        Socket client = connect(listener).socket();
        assertThat(askFor("n2", client)).isEqualTo(new Forwarding());
        try (Socket target = other.accept()) {
            client.close();
            assertThat(target.getInputStream().read()).isEqualTo(-1);
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> listener.connections() == 0);
    }

    @Test
    void stopsReadingWhileTheOtherEndDoesNotAndLosesNothing() throws IOException {
        SocketChannel client = connect(trusting());
        assertThat(askFor("n2", client.socket())).isEqualTo(new Forwarding());
        try (Socket target = other.accept()) {
            long written = writeUntilBlocked(client);
            assertThat(written).isLessThan(FLOOD_BYTES);
            target.getInputStream().skipNBytes(written);
        }
    }

    @Test
    void forwardsOnlyToANodeOfTheClusterByItsId() throws IOException {
        ClientListener listener = trusting();
        for (String name : List.of("n3", "", "127.0.0.1:" + other.getLocalPort())) {
            assertThat(askFor(name, connect(listener).socket()))
                    .isEqualTo(
                            new Goodbye(
                                    "08001",
                                    "cannot forward: this node knows no node with that id"));
        }
    }

    @Test
    void requiresTheLoginFirst() throws IOException {
        Socket client = connect(listen(TestConnections.scramAuthenticator())).socket();
        assertThat(askFor("n2", client)).isInstanceOf(Authenticate.class);
    }

    @Test
    void welcomesAClientThatAsksForThisNode() throws IOException {
        assertThat(askFor("n1", connect(trusting()).socket())).isInstanceOf(Welcome.class);
    }

    @Test
    void namesTheAddressThatItCannotReach() throws IOException {
        ClientListener listener = trusting();
        other.close();
        assertThat(askFor("n2", connect(listener).socket()).toString())
                .contains("08001", "advertised address 127.0.0.1:" + other.getLocalPort());
    }

    @Test
    void givesUpOnANodeThatAcceptsNoConnection() throws IOException {
        fillTheBacklog();
        assertThat(askFor("n2", connect(trusting()).socket()).toString())
                .contains("08001", "timed out");
    }

    /** The event loops of these channels never run, so no attempt opens a socket. */
    @Test
    void limitsTheForwardedConnections() {
        Forwarder forwarder = new Forwarder(ServerTls.OFF);
        forwarder.nodes(this::nodes);
        EmbeddedChannel first = new EmbeddedChannel();
        assertThat(forwarder.connect(first, "n2").isDone()).isFalse();
        for (int i = 1; i < HeapPlan.OF_JVM.forwardedConnections(); i++) {
            assertThat(forwarder.connect(new EmbeddedChannel(), "n2").isDone()).isFalse();
        }
        assertThat(forwarder.connect(new EmbeddedChannel(), "n2").cause())
                .hasMessageContaining("which is its limit");

        assertThat(first.pipeline().close().isSuccess()).isTrue();
        assertThat(forwarder.connect(new EmbeddedChannel(), "n2").isDone()).isFalse();
    }

    @Test
    void closesBothEndsIfOneDoesNotReadForTooLong() {
        EmbeddedChannel client = new EmbeddedChannel();
        EmbeddedChannel target = new EmbeddedChannel(new Relay(client));
        client.pipeline().addLast(new Relay(target));
        client.freezeTime();
        client.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        client.runPendingTasks();
        assertThat(target.config().isAutoRead()).isFalse();

        client.advanceTimeBy(ServerLimits.FORWARDED_STALL_MILLIS.value() - 1, MILLISECONDS);
        client.runPendingTasks();
        assertThat(client.isOpen()).isTrue();
        client.advanceTimeBy(1, MILLISECONDS);
        client.runPendingTasks();
        client.runPendingTasks();
        assertThat(client.isOpen()).isFalse();
        assertThat(target.isOpen()).isFalse();
    }

    /** Connects to n2 until the kernel stops answering, because the test accepts nothing. */
    private void fillTheBacklog() throws IOException {
        try {
            while (true) {
                Socket waiting = new Socket();
                opened.add(waiting);
                waiting.connect(other.getLocalSocketAddress(), 500);
            }
        } catch (SocketTimeoutException e) {
            // The backlog is full.
        }
    }

    private List<NodeInfo> nodes() {
        return List.of(new NodeInfo("n2", "127.0.0.1", other.getLocalPort()));
    }

    private ClientListener trusting() {
        return listen(
                new Authenticator(SecurityConfig.TRUST, new TestConnections.Users(List.of())));
    }

    private ClientListener listen(Authenticator authenticator) {
        ClientListener listener =
                new ClientListener(
                        new HostPort("127.0.0.1", 0),
                        TestConnections.IDENTITY,
                        (request, requestId, replies) -> {},
                        authenticator,
                        ServerTls.OFF,
                        new Meters());
        opened.add(listener::close);
        listener.forwardTo(this::nodes);
        return listener;
    }

    private SocketChannel connect(ClientListener listener) throws IOException {
        SocketChannel channel =
                SocketChannel.open(
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(), listener.address().port()));
        opened.add(channel);
        return channel;
    }

    private static Frame askFor(String node, Socket client) throws IOException {
        Map<String, String> properties = Map.of("user", "anna", Hello.FORWARD_TO, node);
        Hello hello = new Hello(WireLimits.VERSION_MIN, WireLimits.VERSION_MAX, "test", properties);
        client.getOutputStream().write(FrameCodec.encode(1, hello));
        DataInputStream in = new DataInputStream(client.getInputStream());
        return FrameCodec.decode(ByteBuffer.wrap(in.readNBytes(in.readInt()))).frame();
    }

    /** On a slow machine this stops early, which can only make the test pass. */
    private static long writeUntilBlocked(SocketChannel client) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
        long written = 0;
        try (Selector selector = Selector.open()) {
            client.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            while (written < FLOOD_BYTES && selector.select(500) > 0) {
                selector.selectedKeys().clear();
                written += client.write(bytes.clear());
            }
        }
        return written;
    }
}
