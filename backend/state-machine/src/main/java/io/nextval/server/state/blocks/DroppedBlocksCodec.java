package io.nextval.server.state.blocks;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.function.BiConsumer;
import java.util.function.Function;

/** The {@link DroppedBlocks} in a snapshot, see {@link SnapshotFormat}. Stateless. */
public final class DroppedBlocksCodec {
    private DroppedBlocksCodec() {}

    public static void write(ByteWriter out, DroppedBlocks<SequenceName> blocks) {
        write(
                out,
                blocks,
                (to, name) -> {
                    to.writeText(name.schema());
                    to.writeText(name.name());
                });
    }

    public static void writeOfSchemas(ByteWriter out, DroppedBlocks<String> blocks) {
        write(out, blocks, ByteWriter::writeText);
    }

    private static <N extends Comparable<N>> void write(
            ByteWriter out, DroppedBlocks<N> blocks, BiConsumer<ByteWriter, N> writeName) {
        out.writeUnsigned(blocks.allUntilMillis());
        out.writeUnsigned(blocks.byName().size());
        blocks.byName()
                .forEach(
                        (name, until) -> {
                            writeName.accept(out, name);
                            out.writeUnsigned(until);
                        });
    }

    public static void read(ByteReader in, long logTimeMillis, DroppedBlocks<SequenceName> blocks) {
        read(in, logTimeMillis, blocks, from -> new SequenceName(name(from), name(from)));
    }

    public static void readOfSchemas(
            ByteReader in, long logTimeMillis, DroppedBlocks<String> blocks) {
        read(in, logTimeMillis, blocks, DroppedBlocksCodec::name);
    }

    private static <N extends Comparable<N>> void read(
            ByteReader in,
            long logTimeMillis,
            DroppedBlocks<N> blocks,
            Function<ByteReader, N> readName) {
        long max = BlockLeases.until(logTimeMillis, CommandLimits.HELD_MILLIS_MAX);
        long all = in.readUpTo(max, "end of dropped blocks");
        in.require(all == 0 || all > logTimeMillis, "an expired lease for all dropped names");
        blocks.setAllUntilMillis(all);
        int count = in.readCount(StateLimits.DROPPED_BLOCKS_MAX, 2, "dropped block count");
        N before = null;
        for (int i = 0; i < count; i++) {
            N name = readName.apply(in);
            in.require(before == null || before.compareTo(name) < 0, "dropped blocks out of order");
            long until = in.readUpTo(max, "end of a dropped block");
            in.require(until > logTimeMillis, "an expired lease of a dropped name");
            blocks.add(name, until, logTimeMillis);
            before = name;
        }
    }

    private static String name(ByteReader in) {
        return in.readText(CommandLimits.NAME_BYTES_MAX, "name of a dropped block");
    }
}
