package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.nextval.server.endpoint.listener.LargeFrames;
import io.nextval.wire.Envelope;
import io.nextval.wire.codec.FrameCodec;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** The frames that clients send, from the driver's frames.golden, through the server's decoder. */
@Timeout(60)
class GoldenFramesTest {
    private static final long SEED = 42;

    static List<GoldenFrame> clientFrames() throws IOException {
        return GoldenFrame.fromClients();
    }

    private static EmbeddedChannel channel() {
        FrameDecoder decoder = new FrameDecoder(new LargeFrames());
        decoder.handshakeDone();
        return new EmbeddedChannel(decoder);
    }

    private static Envelope read(EmbeddedChannel channel) {
        Object read = channel.readInbound();
        assertThat(read).isInstanceOf(Envelope.class);
        return (Envelope) read;
    }

    @Test
    void findsTheFramesOfTheDriver() throws IOException {
        assertThat(clientFrames())
                .extracting(GoldenFrame::name)
                .contains("hello", "next", "next-by-name", "execute-command", "execute-query");
    }

    @ParameterizedTest
    @MethodSource("clientFrames")
    void decodesAFrameThatComesByteByByte(GoldenFrame golden) {
        EmbeddedChannel channel = channel();
        byte[] bytes = golden.bytes();
        for (int i = 0; i < bytes.length - 1; i++) {
            assertThat(channel.writeInbound(Unpooled.wrappedBuffer(bytes, i, 1)))
                    .as("a frame after %d bytes", i + 1)
                    .isFalse();
        }
        channel.writeInbound(Unpooled.wrappedBuffer(bytes, bytes.length - 1, 1));
        Envelope envelope = read(channel);
        assertThat(envelope.frame()).hasToString(golden.text());
        assertThat(FrameCodec.encode(envelope.requestId(), envelope.frame())).isEqualTo(bytes);
        assertThat(channel.finish()).isFalse();
    }

    @Test
    void decodesAllFramesInOrderHoweverTheStreamIsCut() throws IOException {
        List<GoldenFrame> frames = clientFrames();
        ByteBuffer stream =
                ByteBuffer.allocate(frames.stream().mapToInt(f -> f.bytes().length).sum());
        frames.forEach(frame -> stream.put(frame.bytes()));
        SplittableRandom random = new SplittableRandom(SEED);
        for (int round = 0; round < 200; round++) {
            EmbeddedChannel channel = channel();
            for (int at = 0, length; at < stream.capacity(); at += length) {
                length = Math.min(random.nextInt(1, 64), stream.capacity() - at);
                byte[] chunk = Arrays.copyOfRange(stream.array(), at, at + length);
                channel.writeInbound(Unpooled.wrappedBuffer(chunk));
            }
            for (GoldenFrame golden : frames) {
                assertThat(read(channel).frame()).hasToString(golden.text());
            }
            assertThat(channel.finish()).isFalse();
        }
    }
}
