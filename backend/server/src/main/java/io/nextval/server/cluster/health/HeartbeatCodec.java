package io.nextval.server.cluster.health;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Encodes a {@link Heartbeat}. Control requests carry text, so the bytes are in Base64. Stateless.
 *
 * <pre>
 * heartbeat := version | heap bytes | stopping | connectivity u8 | slow disk | warm | recovering
 *            | n, ready group… | reaches a majority | n, serving node… | n, silent node…
 *            | percent of all processors u8 | percent of the busiest thread u8
 *            | percent of the time spent on clients u8
 *            | wall-clock time of the answer in milliseconds
 * </pre>
 *
 * <p>A later version may append fields, which earlier versions ignore.
 */
public final class HeartbeatCodec {
    private static final List<Heartbeat.Connectivity> LEVELS =
            List.of(
                    Heartbeat.Connectivity.FULL,
                    Heartbeat.Connectivity.PARTIAL,
                    Heartbeat.Connectivity.CUT_OFF);

    private HeartbeatCodec() {}

    /**
     * A heartbeat as a peer has sent it.
     *
     * @param wallMillis the peer's own clock when it answered
     */
    public record Timed(Heartbeat heartbeat, long wallMillis) {}

    public static String encode(Heartbeat heartbeat, long wallMillis) {
        ByteWriter out = new ByteWriter(64, IllegalArgumentException::new);
        out.writeUnsigned(heartbeat.version());
        out.writeUnsigned(heartbeat.heapBytes());
        out.writeBoolean(heartbeat.stopping());
        out.writeByte(LEVELS.indexOf(heartbeat.connectivity()));
        out.writeBoolean(heartbeat.slowDisk());
        out.writeBoolean(heartbeat.warm());
        out.writeBoolean(heartbeat.recovering());
        out.writeUnsigned(heartbeat.ready().size());
        heartbeat.ready().forEach(out::writeUnsigned);
        out.writeBoolean(heartbeat.reachesMajority());
        for (Set<String> nodes : List.of(heartbeat.serving(), heartbeat.silent())) {
            out.writeUnsigned(nodes.size());
            nodes.forEach(out::writeText);
        }
        out.writeByte(heartbeat.processors().all());
        out.writeByte(heartbeat.processors().thread());
        out.writeByte(heartbeat.processors().clients());
        out.writeSigned(wallMillis);
        return Base64.getEncoder().encodeToString(out.toByteArray());
    }

    /**
     * Decodes a peer's heartbeat.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Timed decode(String text) {
        ByteReader in =
                new ByteReader(
                        ByteBuffer.wrap(Base64.getDecoder().decode(text)),
                        IllegalArgumentException::new);
        Heartbeat heartbeat = read(in);
        return new Timed(heartbeat, in.readSigned("time"));
    }

    private static Heartbeat read(ByteReader in) {
        return Heartbeat.builder(
                        (int) in.readUpTo(Integer.MAX_VALUE, "version"),
                        in.readUpTo(Long.MAX_VALUE, "heap"))
                .stopping(in.readBoolean("stopping"))
                .connectivity(LEVELS.get(in.readByteUpTo(LEVELS.size() - 1, "connectivity")))
                .slowDisk(in.readBoolean("slow disk"))
                .warm(in.readBoolean("warm"))
                .recovering(in.readBoolean("recovering"))
                .ready(set(in, () -> (int) in.readUpTo(Slots.COUNT, "group")))
                .reachesMajority(in.readBoolean("majority"))
                .serving(set(in, () -> in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "node")))
                .silent(set(in, () -> in.readText(CommandLimits.NODE_TEXT_BYTES_MAX, "node")))
                .processors(
                        new ProcessorUse(
                                in.readByteUpTo(100, "processors"),
                                in.readByteUpTo(100, "thread"),
                                in.readByteUpTo(100, "clients")))
                .build();
    }

    private static <T> Set<T> set(ByteReader in, Supplier<T> element) {
        Set<T> elements = new HashSet<>();
        for (int left = in.readCount(Slots.COUNT + 1, 1, "count"); left > 0; left--) {
            elements.add(element.get());
        }
        return elements;
    }
}
