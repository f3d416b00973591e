package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HeapPlan;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.instruments.Meters;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Envelope;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.Ping;
import io.nextval.wire.Pong;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.Welcome;
import io.nextval.wire.codec.FrameCodec;
import io.nextval.wire.program.ResultColumn;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A hostile client exceeds each limit of a connection, on real sockets. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
class LimitsIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final Frame DONE = new Result(List.of(), List.of(), 0, List.of());

    private final List<Runnable> unanswered = Collections.synchronizedList(new ArrayList<>());
    private final List<WireClient> clients = new ArrayList<>();
    private final ScheduledExecutorService drip = new ScheduledThreadPoolExecutor(1);
    private volatile Frame answer = DONE;
    private volatile boolean answering = true;
    private final ClientListener listener =
            new ClientListener(
                    new HostPort("127.0.0.1", 0),
                    TestConnections.IDENTITY,
                    this::handle,
                    TestConnections.scramAuthenticator(),
                    ServerTls.OFF,
                    new Meters());

    @TempDir private Path directory = Path.of("");

    private void handle(Frame request, int requestId, Replies replies) {
        if (answering) {
            replies.reply(requestId, answer);
        } else {
            unanswered.add(() -> replies.reply(requestId, answer));
        }
    }

    @AfterEach
    void close() {
        drip.shutdownNow();
        clients.forEach(WireClient::close);
        listener.close();
    }

    private WireClient raw() throws IOException {
        int port = listener.address().port();
        WireClient client = WireClient.raw(new NodeAddress("n1", directory, port, 0, 0), LIMIT);
        clients.add(client);
        return client;
    }

    private WireClient loggedIn() throws IOException {
        WireClient client = raw();
        assertThat(client.login("anna", TestConnections.PASSWORD)).isInstanceOf(Welcome.class);
        return client;
    }

    private void assertOthersAreServed() throws IOException {
        try (WireClient other = loggedIn()) {
            assertThat(other.request(new Ping())).isEqualTo(new Pong());
        }
    }

    private static void assertGoodbye(WireClient client, String sqlState, String words)
            throws IOException {
        assertThat(client.receive().frame())
                .isInstanceOfSatisfying(
                        Goodbye.class,
                        goodbye -> {
                            assertThat(goodbye.sqlState()).isEqualTo(sqlState);
                            assertThat(goodbye.reason()).contains(words);
                        });
        assertThat(client.isClosedByServer()).isTrue();
    }

    private static byte[] length(int bytes) {
        return ByteBuffer.allocate(4).putInt(bytes).array();
    }

    @Test
    void refusesAFrameOfTwoGigabytesBeforeAndAfterTheLogin() throws IOException {
        WireClient stranger = raw();
        stranger.sendBytes(length(Integer.MAX_VALUE));
        assertGoodbye(stranger, "08P01", "2147483647");
        WireClient client = loggedIn();
        client.sendBytes(length(Integer.MAX_VALUE));
        assertGoodbye(client, "08P01", "2147483647");
        assertOthersAreServed();
    }

    @Test
    void refusesALongFrameBeforeTheLogin() throws IOException {
        WireClient stranger = raw();
        stranger.sendBytes(length(ServerLimits.HANDSHAKE_FRAME_BYTES.asInt() + 1));
        assertGoodbye(stranger, "08P01", "1024");
    }

    /** Each byte arrives in time, but the limit applies to the total. */
    @Test
    void timesOutASlowSenderLikeASilentClient() throws IOException {
        WireClient silent = raw();
        WireClient stranger = raw();
        byte[] hello = FrameCodec.encode(1, new Hello(7, 7, "drip", Map.of("user", "anna")));
        int[] next = {0};
        var unused =
                drip.scheduleAtFixedRate(
                        () -> {
                            try {
                                stranger.sendBytes(new byte[] {hello[next[0]++ % 20]});
                            } catch (IOException e) {
                                throw new IllegalStateException(e);
                            }
                        },
                        0,
                        500,
                        TimeUnit.MILLISECONDS);
        assertThat(stranger.receive().frame())
                .isInstanceOfSatisfying(
                        Goodbye.class,
                        goodbye ->
                                assertThat(goodbye.reason())
                                        .contains("handshake did not complete"));
        assertGoodbye(silent, "08P01", "the handshake did not complete within 10000 ms");
        assertOthersAreServed();
    }

    @Test
    void refusesTooManyPendingLoginsFromOneAddress() throws IOException {
        WireClient early = loggedIn();
        for (int i = 0; i < ServerLimits.LOGINS_PER_ADDRESS.value(); i++) {
            raw();
        }
        await().atMost(LIMIT).until(() -> listener.connections() > 100);
        assertGoodbye(raw(), "53300", "connections from 127.0.0.1 are waiting to log in");
        assertThat(early.request(new Ping())).isEqualTo(new Pong());
        clients.forEach(WireClient::close);
        await().atMost(LIMIT).until(() -> listener.connections() == 0);
        assertOthersAreServed();
    }

    @Test
    void refusesTooManyRequestsWithoutAnAnswer() throws IOException {
        answering = false;
        WireClient client = loggedIn();
        int max = ServerLimits.REQUESTS_PER_CONNECTION.asInt();
        for (int i = 0; i < max; i++) {
            client.send(new GetTopology());
        }
        int oneMore = client.send(new GetTopology());
        Envelope refused = client.receive();
        assertThat(refused.requestId()).isEqualTo(oneMore);
        assertThat(refused.frame())
                .isInstanceOfSatisfying(
                        Failure.class,
                        failure -> {
                            assertThat(failure.sqlState()).isEqualTo("53000");
                            assertThat(failure.retry()).isEqualTo(Retry.SAFE);
                        });
        assertThat(unanswered).hasSize(max);
        answering = true;
        unanswered.forEach(Runnable::run);
        assertThat(client.request(new GetTopology())).isEqualTo(DONE);
    }

    private static Frame large(int chars) {
        return new Execute(-1, null, "public", "x".repeat(chars), List.of());
    }

    @Test
    void refusesLargeFramesBeyondTheMemoryForThem() throws IOException {
        answering = false;
        WireClient client = loggedIn();
        int each = 15 << 20;
        int fit = Math.toIntExact(HeapPlan.OF_JVM.largeRequestBytes() / each);
        for (int i = 0; i < fit; i++) {
            client.send(large(each));
        }
        await().atMost(LIMIT).until(() -> unanswered.size() == fit);
        WireClient other = loggedIn();
        other.sendBytes(length(each));
        assertGoodbye(other, "53200", "leaves no memory for one of " + each);
        assertOthersAreServed();
        answering = true;
        unanswered.forEach(Runnable::run);
        for (int i = 0; i < fit; i++) {
            assertThat(client.receive().frame()).isEqualTo(DONE);
        }
        assertThat(client.request(large(each))).isEqualTo(DONE);
    }

    @Test
    void releasesTheMemoryOfALargeFrameThatNeverArrived() throws IOException {
        int each = 16 << 20;
        int fit = Math.toIntExact(HeapPlan.OF_JVM.largeRequestBytes() / each);
        for (int round = 0; round < 3; round++) {
            List<WireClient> broken = new ArrayList<>();
            for (int i = 0; i < fit; i++) {
                WireClient client = loggedIn();
                client.sendBytes(length(each));
                assertThat(client.isClosedByServer(Duration.ofMillis(50))).isFalse();
                broken.add(client);
            }
            broken.forEach(WireClient::close);
            await().atMost(LIMIT).until(() -> listener.connections() == 0);
        }
        assertThat(loggedIn().request(large(1 << 20))).isEqualTo(DONE);
    }

    private static Frame text(int chars) {
        List<ResultColumn> columns = List.of(new ResultColumn("x", "text"));
        return new Result(columns, List.of(List.of("x".repeat(chars))), 0, List.of());
    }

    /** Starts clients that each send this many requests and read none of the replies. */
    private void ask(int askers, int times) throws IOException {
        answering = false;
        for (int i = 0; i < askers; i++) {
            WireClient client = loggedIn();
            for (int k = 0; k < times; k++) {
                client.send(new GetTopology());
            }
        }
        await().atMost(LIMIT).until(() -> unanswered.size() == askers * times);
        unanswered.forEach(Runnable::run);
        answering = true;
    }

    @Test
    void endsAConnectionThatReadsNothing() throws IOException {
        answer = text(8 << 20);
        int replies = Math.toIntExact(ServerLimits.UNREAD_REPLY_BYTES.value() / (8 << 20)) + 4;
        ask(1, replies);
        await().atMost(LIMIT).until(() -> listener.connections() == 0);
        WireClient deaf = clients.get(0);
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < replies; i++) {
                                deaf.receive();
                            }
                        })
                .isInstanceOfAny(EOFException.class, SocketException.class);
        assertOthersAreServed();
    }

    /** Each client is within its own limit. A client that reads gets all replies, however large. */
    @Test
    void disconnectsClientsWhoseUnreadRepliesExceedTheTotalLimit() throws IOException {
        answer = text(8 << 20);
        WireClient reader = loggedIn();
        // Each client leaves about half of the total limit unread.
        ask(5, (int) (HeapPlan.OF_JVM.unreadReplyBytes() / 2 / (8 << 20)) + 1);
        await().atMost(LIMIT).until(() -> listener.connections() <= 4);
        for (int i = 0; i < 20; i++) {
            assertThat(reader.request(new GetTopology())).isEqualTo(answer);
        }
        assertThat(listener.connections()).isGreaterThan(1);
    }

    @Test
    void endsAConnectionThatReadsNothingForTooLong() throws IOException {
        answer = text(8 << 20);
        ask(1, 3);
        assertThat(listener.connections()).isEqualTo(1);
        await().atMost(LIMIT).until(() -> listener.connections() == 0);
        assertOthersAreServed();
    }

    @Test
    void survivesTruncatedAndMalformedFrames() throws IOException {
        byte[] hello = FrameCodec.encode(1, new Hello(7, 7, "test", Map.of("user", "anna")));
        for (int cut = 0; cut < hello.length; cut++) {
            WireClient client = raw();
            client.sendBytes(Arrays.copyOf(hello, cut));
            client.close();
        }
        WireClient nonsense = raw();
        nonsense.sendBytes(new byte[] {0, 0, 0, 9, 1, 2, 3, 4, 5, 6, 7, 8, 9});
        assertGoodbye(nonsense, "08P01", "");
        assertOthersAreServed();
    }
}
