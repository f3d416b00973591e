package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.wire.Compile;
import io.nextval.wire.Envelope;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.InOrder;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SetValue;
import io.nextval.wire.Ticket;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The replies of one connection for each negotiated version, on an embedded channel. */
@Timeout(60)
class ClientConnectionTest {
    private static final Frame QUERY = new Execute(-1, null, "public", "SELECT 1", List.of());

    private final List<Frame> handled = new ArrayList<>();
    private final List<ClientInfo> clients = new ArrayList<>();
    private final List<Frame> sent = new ArrayList<>();
    private Frame answer = new Result(List.of(), List.of(), 0, List.of());
    private final EmbeddedChannel channel = channel();

    private EmbeddedChannel channel() {
        return TestConnections.channel(TestConnections.trusting(), this::handle);
    }

    private void handle(Frame request, int requestId, Replies replies) {
        handled.add(request);
        clients.add(replies.client());
        replies.reply(requestId, answer);
    }

    @AfterEach
    void close() {
        channel.close().awaitUninterruptibly();
    }

    /** Sends a frame and returns the next reply. */
    private Frame ask(Frame frame) {
        channel.writeInbound(Unpooled.wrappedBuffer(FrameCodec.encode(5, frame)));
        channel.runPendingTasks();
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            ByteBuffer bytes = out.nioBuffer();
            bytes.getInt();
            Envelope envelope = FrameCodec.decode(bytes);
            sent.add(envelope.frame());
            out.release();
        }
        return sent.remove(0);
    }

    private static ClientInfo client(int version) {
        return new ClientInfo(version, SessionUser.nobody("anna"), "", "embedded");
    }

    private int hello(int versionMin, int versionMax) {
        Frame welcome = ask(new Hello(versionMin, versionMax, "test", Map.of("user", "anna")));
        assertThat(welcome).isInstanceOf(Welcome.class);
        return ((Welcome) welcome).version();
    }

    @Test
    void agreesOnTheHighestVersionThatBothSpeak() {
        assertThat(hello(1, 99)).isEqualTo(WireLimits.VERSION_MAX);
        assertThat(ask(QUERY)).isEqualTo(answer);
        assertThat(clients).containsExactly(client(WireLimits.VERSION_MAX));
    }

    @Test
    void keepsToVersion1WithAClientOfVersion1() {
        assertThat(hello(1, 1)).isEqualTo(1);
        assertThat(ask(QUERY)).isEqualTo(answer);
        assertThat(clients).containsExactly(client(1));
    }

    @Test
    void refusesAVersionThatItDoesNotSpeak() {
        assertThat(ask(new Hello(98, 99, "test", Map.of())))
                .isInstanceOfSatisfying(
                        Goodbye.class,
                        goodbye -> assertThat(goodbye.reason()).contains("98 to 99"));
    }

    /** Otherwise a client could fill the log by starting many handshakes. */
    @Test
    void closesWithoutAnErrorInTheLogWhereTooManyHandshakesWait() {
        Logger logger = (Logger) LoggerFactory.getLogger(ClientConnection.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            channel.pipeline()
                    .fireExceptionCaught(
                            new DecoderException(new RejectedExecutionException("too many")));
            channel.runPendingTasks();
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(channel.isOpen()).isFalse();
        assertThat(lines.list).isEmpty();
    }

    static Stream<Frame> framesOfVersion2() {
        return Stream.of(
                new Compile("public", "SELECT 1", List.of()),
                new SetValue(1, new Ticket(1, 1, 1), "public", "a", 5, true));
    }

    @ParameterizedTest
    @MethodSource("framesOfVersion2")
    void takesFramesOfVersion2OnlyOnAConnectionOfVersion2(Frame frame) {
        assertThat(hello(1, 2)).isEqualTo(2);
        assertThat(ask(frame)).isEqualTo(answer);
        assertThat(handled).containsExactly(frame);
    }

    @ParameterizedTest
    @MethodSource("framesOfVersion2")
    void endsAConnectionOfVersion1ThatSendsAFrameOfVersion2(Frame frame) {
        hello(1, 1);
        assertThat(ask(frame))
                .isEqualTo(
                        new Goodbye(
                                "08P01",
                                "protocol version 1 has no frame of type " + frame.type()));
        assertThat(handled).isEmpty();
    }

    private static Result result(@Nullable Object... values) {
        List<ResultColumn> columns =
                Collections.nCopies(values.length, new ResultColumn("x", "text"));
        return new Result(columns, List.of(Arrays.asList(values)), -1, List.of());
    }

    @Test
    void sendsNewKindsOfValuesAsTextsToAClientOfVersion1() {
        hello(1, 1);
        answer =
                result(
                        7L,
                        null,
                        true,
                        "x",
                        new BigDecimal("1E+2"),
                        0.5,
                        Instant.parse("2026-01-02T03:04:05.000600Z"));
        assertThat(ask(QUERY))
                .isEqualTo(
                        result(7L, null, true, "x", "100", "0.5", "2026-01-02 03:04:05.000600+00"));
    }

    @Test
    void sendsNewKindsOfValuesAsTheyAreToAClientOfVersion2() {
        hello(1, 2);
        answer = result(new BigDecimal("1.50"), 0.5, Instant.parse("2026-01-02T03:04:05Z"));
        assertThat(ask(QUERY)).isEqualTo(answer);
    }

    @Test
    void reportsAnAnswerThatExceedsTheFrameLimit() {
        hello(1, 2);
        answer = result("x".repeat(WireLimits.FRAME_BYTES_MAX));
        assertThat(ask(QUERY))
                .isInstanceOfSatisfying(
                        Failure.class,
                        failure -> {
                            assertThat(failure.sqlState()).isEqualTo("54000");
                            assertThat(failure.retry()).isEqualTo(Retry.NEVER);
                            assertThat(failure.message()).startsWith("the result cannot be sent");
                        });
    }

    /** The memory for statements has room for one request. */
    @Test
    void refusesAllOrderedRequestsAfterOneThatItRefuses() {
        ListenerContext shared = TestConnections.trusting();
        List<Integer> admitted = new ArrayList<>();
        EmbeddedChannel full =
                TestConnections.channel(shared, (request, id, replies) -> admitted.add(id));
        full.writeInbound(
                Unpooled.wrappedBuffer(
                        FrameCodec.encode(1, new Hello(1, InOrder.VERSION, "test", Map.of()))));
        full.runPendingTasks();
        for (int bytes = 1 << 30; bytes > 0; bytes /= 2) {
            while (shared.statements().take(bytes)) {
                // until the pool is empty
            }
        }
        shared.statements().give(2_000);
        List<Envelope> requests =
                IntStream.range(2, 6).mapToObj(id -> new Envelope(id, QUERY)).toList();

        full.writeInbound(Unpooled.wrappedBuffer(FrameCodec.encode(0, new InOrder(requests))));
        full.runPendingTasks();

        assertThat(admitted).containsExactly(2);
        assertThat(full.finishAndReleaseAll()).isTrue();
    }

    @Test
    void closesAnOlderConnectionThatSendsOrderedRequests() {
        hello(1, InOrder.VERSION - 1);
        assertThat(ask(new InOrder(List.of(new Envelope(6, QUERY))))).isInstanceOf(Goodbye.class);
        assertThat(handled).isEmpty();
    }
}
