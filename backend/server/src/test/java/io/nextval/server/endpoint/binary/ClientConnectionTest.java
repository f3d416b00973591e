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
import io.nextval.wire.Envelope;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.InOrder;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;

/** The replies of one connection, on an embedded channel. */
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

    @ParameterizedTest
    @CsvSource({
        "4, 4, upgrade the driver",
        "4, 6, upgrade the driver",
        "98, 99, upgrade the cluster"
    })
    void refusesAVersionThatItDoesNotSpeak(int min, int max, String remedy) {
        assertThat(ask(new Hello(min, max, "test", Map.of())))
                .isInstanceOfSatisfying(
                        Goodbye.class,
                        goodbye -> {
                            assertThat(goodbye.sqlState()).isEqualTo("08P01");
                            assertThat(goodbye.reason()).contains(min + " to " + max, remedy);
                        });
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

    private static Result result(@Nullable Object... values) {
        List<ResultColumn> columns =
                Collections.nCopies(values.length, new ResultColumn("x", "text"));
        return new Result(columns, List.of(Arrays.asList(values)), -1, List.of());
    }

    @Test
    void reportsAnAnswerThatExceedsTheFrameLimit() {
        hello(4, 7);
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
                Unpooled.wrappedBuffer(FrameCodec.encode(1, new Hello(7, 7, "test", Map.of()))));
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
}
