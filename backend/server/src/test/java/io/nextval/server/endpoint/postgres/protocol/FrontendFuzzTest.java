package io.nextval.server.endpoint.postgres.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.nextval.fuzz.Allocation;
import io.nextval.fuzz.FuzzSeeds;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.listener.LargeFrames;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Any input is decoded or rejected, and allocates no more memory than its size. */
@Timeout(60)
final class FrontendFuzzTest {
    private static final int TRIES = 20_000;

    private static byte[] message(String type, Object... parts) {
        ByteBuf body = Unpooled.buffer();
        for (Object part : parts) {
            if (part instanceof String text) {
                body.writeCharSequence(text, StandardCharsets.UTF_8);
                body.writeByte(0);
            } else if (part instanceof Short number) {
                body.writeShort(number);
            } else if (part instanceof Integer number) {
                body.writeInt(number);
            } else {
                body.writeBytes((byte[]) part);
            }
        }
        ByteBuf whole = Unpooled.buffer();
        whole.writeCharSequence(type, StandardCharsets.US_ASCII);
        whole.writeInt(Integer.BYTES + body.readableBytes());
        whole.writeBytes(body);
        byte[] bytes = new byte[whole.readableBytes()];
        whole.readBytes(bytes);
        return bytes;
    }

    private static void take(byte[] input, boolean started) {
        FrontendDecoder decoder = new FrontendDecoder(new LargeFrames());
        if (started) {
            decoder.started();
            decoder.loggedIn();
        }
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        try {
            channel.writeInbound(Unpooled.wrappedBuffer(input));
        } catch (DecoderException e) {
            assertThat(e.getCause()).isInstanceOf(MalformedException.class);
        } finally {
            channel.releaseInbound();
            var unused = channel.close();
        }
    }

    @Test
    void refusesALongMessageBeforeItHasCome() {
        FrontendDecoder decoder = new FrontendDecoder(new LargeFrames());
        decoder.started();
        decoder.loggedIn();
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        ByteBuf head = Unpooled.buffer();
        head.writeByte('Q').writeInt(ServerLimits.POSTGRES_MESSAGE_BYTES.asInt() + 1);
        assertThatThrownBy(() -> channel.writeInbound(head))
                .hasRootCauseInstanceOf(MalformedException.class)
                .hasMessageContaining("exceeds the limit");
        var unused = channel.close();
    }

    @Test
    void firstMessagesAreReadOrRefused() throws Exception {
        List<byte[]> seeds = new ArrayList<>();
        seeds.add(message("", 196_608, "user", "anna", "database", "shop", new byte[1]));
        seeds.add(message("", 80_877_103));
        seeds.add(message("", 80_877_104));
        seeds.add(message("", 80_877_102, 4_711, 815));
        FuzzSeeds.damaged(
                seeds, TRIES, input -> Allocation.bounded(input, 100, () -> take(input, false)));
    }

    @Test
    void laterMessagesAreReadOrRefused() throws Exception {
        short none = 0;
        short one = 1;
        List<byte[]> seeds = new ArrayList<>();
        seeds.add(message("Q", "SELECT nextval('s')"));
        seeds.add(message("P", "s1", "SELECT nextval($1)", one, 25));
        seeds.add(message("B", "", "s1", one, one, one, 2, new byte[] {65, 66}, one, one));
        seeds.add(message("B", "", "s1", none, one, -1, none));
        seeds.add(message("D", new byte[] {'S'}, "s1"));
        seeds.add(message("E", "", 0));
        seeds.add(message("C", new byte[] {'P'}, ""));
        seeds.add(message("S"));
        seeds.add(message("X"));
        FuzzSeeds.damaged(
                seeds, TRIES, input -> Allocation.bounded(input, 100, () -> take(input, true)));
    }
}
