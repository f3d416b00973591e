package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.nextval.wire.Authenticate;
import io.nextval.wire.Envelope;
import io.nextval.wire.Forwarding;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Goodbye;
import io.nextval.wire.Hello;
import io.nextval.wire.Ping;
import io.nextval.wire.Pong;
import io.nextval.wire.SaslContinue;
import io.nextval.wire.SaslFinal;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The frames that a server connection writes match the driver's frames.golden byte for byte. The
 * test provokes the frames that a server sends on its own, and injects the replies.
 */
@Timeout(60)
class GoldenRepliesTest {
    private static final int HELLO_ID = 1;

    static List<GoldenFrame> serverFrames() throws IOException {
        return GoldenFrame.fromServers();
    }

    @Test
    void findsTheFramesOfServers() throws IOException {
        assertThat(serverFrames())
                .extracting(GoldenFrame::name)
                .contains("welcome", "granted", "result-rows", "pong", "failure-safe", "goodbye");
    }

    @ParameterizedTest
    @MethodSource("serverFrames")
    void writesExactlyTheseBytes(GoldenFrame golden) {
        ByteBuffer bytes = ByteBuffer.wrap(golden.bytes());
        assertThat(bytes.getInt()).isEqualTo(bytes.remaining());
        Envelope envelope = FrameCodec.decode(bytes);
        assertThat(envelope.frame()).hasToString(golden.text());
        assertThat(written(envelope.requestId(), envelope.frame())).isEqualTo(golden.hex());
    }

    private static String written(int requestId, Frame frame) {
        if (frame instanceof Welcome welcome) {
            ServerIdentity identity =
                    new ServerIdentity(
                            welcome::clusterId,
                            welcome.nodeId(),
                            welcome.serverVersion(),
                            welcome.incarnation());
            return ask(channel(identity, frame), requestId, hello(welcome.version()));
        }
        EmbeddedChannel channel = channel(TestConnections.IDENTITY, frame);
        if (frame instanceof Authenticate
                || frame instanceof SaslContinue
                || frame instanceof SaslFinal
                || frame instanceof Forwarding) {
            channel.pipeline().get(ClientConnection.class).send(requestId, frame);
            return output(channel);
        }
        ask(channel, HELLO_ID, hello(WireLimits.VERSION_MAX));
        if (frame instanceof Goodbye) {
            return send(channel, HexFormat.of().parseHex("000000027f01"));
        }
        return ask(channel, requestId, frame instanceof Pong ? new Ping() : new GetTopology());
    }

    private static EmbeddedChannel channel(ServerIdentity identity, Frame answer) {
        return TestConnections.channel(
                identity,
                TestConnections.trusting(),
                (request, requestId, replies) -> replies.reply(requestId, answer));
    }

    private static Hello hello(int version) {
        return new Hello(1, version, "test", Map.of("user", "anna"));
    }

    private static String ask(EmbeddedChannel channel, int requestId, Frame request) {
        return send(channel, FrameCodec.encode(requestId, request));
    }

    private static String send(EmbeddedChannel channel, byte[] request) {
        channel.writeInbound(Unpooled.wrappedBuffer(request));
        return output(channel);
    }

    private static String output(EmbeddedChannel channel) {
        channel.runPendingTasks();
        StringBuilder hex = new StringBuilder();
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            hex.append(ByteBufUtil.hexDump(out));
            out.release();
        }
        return hex.toString();
    }
}
