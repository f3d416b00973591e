package io.nextval.server.state;

import io.nextval.server.state.catalog.CatalogCodec;
import io.nextval.server.state.clients.ClientTable;
import io.nextval.server.state.clients.ClientTableCodec;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.keys.KeysCodec;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.sequences.LocksCodec;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.SequenceTableCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.snapshot.SnapshotFormatException;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;
import java.util.zip.CRC32C;

/**
 * Writes a snapshot of a group's state, see {@link SnapshotFormat}. The applying thread creates the
 * writer. Any thread may write it later, and gets the state as of its creation. The constructor
 * encodes the small parts at once. It takes only a view of the keys and of the sequences, which may
 * number a million.
 */
public final class SnapshotWriter {
    private static final int PIECE_BYTES = 65_536;

    /** Receives the snapshot piece by piece. */
    public interface Sink<E extends Exception> {
        /** Writes the first {@code length} bytes, which are valid during the call only. */
        void write(byte[] bytes, int length) throws E;
    }

    private final int version;
    private final long logTimeMillis;
    private final ByteWriter before;
    private final PagedTable.View<Sequence> sequences;
    private final ByteWriter after;
    private final List<byte[]> chunks;
    private final ByteWriter beforeKeys = writer(64);
    private final KeyTable.View keys;
    private final KeyTable.View tags;

    public SnapshotWriter(GroupState state) {
        SequenceTable table = state.sequences();
        version = versionOf(state);
        logTimeMillis = state.logTimeMillis();
        before = writer(1024);
        before.writeFixedInt(SnapshotFormat.MAGIC);
        before.writeByte(version);
        before.writeSigned(state.group());
        before.writeUnsigned(logTimeMillis);
        before.writeUnsigned(state.appliedEntries());
        if (version >= SnapshotFormat.WITH_BUDGET) {
            MemoryBudget budget = state.memory().budget();
            before.writeUnsigned(budget.heapBytes());
            before.writeUnsigned(budget.dataBytes());
            before.writeUnsigned(budget.sideBytes());
            before.writeUnsigned(budget.ceilingBytes());
            before.writeBoolean(state.stamped());
        }
        if (version >= SnapshotFormat.WITH_INVARIANTS) {
            before.writeBoolean(table.transfers().known());
        }
        CatalogCodec.write(before, version, state.catalog());
        SequenceTableCodec.writeBefore(before, table);
        sequences = table.view();
        ClientTable clients = state.clients();
        after = writer(SequenceTableCodec.guessBehind(table) + ClientTableCodec.guess(clients));
        SequenceTableCodec.writeBehind(after, version, table);
        LocksCodec.write(after, state.locks());
        ClientTableCodec.write(after, clients);
        chunks =
                version >= SnapshotFormat.WITH_TRANSFERS
                        ? table.transfers().write(after)
                        : List.of();
        if (version >= SnapshotFormat.WITH_KEYS) {
            KeysCodec.writeBefore(beforeKeys, table.keys());
        }
        keys = table.keys().table().view();
        tags = table.keys().tags().view();
    }

    private static ByteWriter writer(long bytes) {
        return new ByteWriter((int) Math.min(bytes, 1 << 30), SnapshotFormatException::new);
    }

    /** Writes the snapshot; returns its size in bytes. */
    public <E extends Exception> long writeTo(Sink<E> out) throws E {
        try {
            return writeAll(out);
        } finally {
            discard();
        }
    }

    /**
     * Releases the state. Required if the snapshot is never written, or keys stay copy-on-write.
     */
    public void discard() {
        keys.end();
        tags.end();
    }

    private <E extends Exception> long writeAll(Sink<E> out) throws E {
        CRC32C checksum = new CRC32C();
        long bytes = write(before, checksum, out);
        ByteWriter piece = writer(PIECE_BYTES + PIECE_BYTES / 8);
        bytes += writeSequences(piece, checksum, out);
        bytes += write(piece, checksum, out);
        bytes += write(after, checksum, out);
        piece.clear();
        for (byte[] chunk : chunks) {
            piece.writeUnsigned(chunk.length);
            piece.writeBytes(chunk);
            bytes += write(piece, checksum, out);
            piece.clear();
        }
        bytes += write(beforeKeys, checksum, out);
        bytes += writeKeys(keys, piece, checksum, out);
        if (tags.size() > 0) {
            piece.writeUnsigned(tags.size());
            bytes += writeKeys(tags, piece, checksum, out);
        }
        piece.writeFixedInt((int) checksum.getValue());
        return bytes + write(piece, checksum, out);
    }

    private <E extends Exception> long writeSequences(
            ByteWriter piece, CRC32C checksum, Sink<E> out) throws E {
        long[] bytes = {0};
        for (Sequence sequence : sequences) {
            SequenceTableCodec.write(
                    piece,
                    version,
                    sequence,
                    logTimeMillis,
                    () -> bytes[0] += writeFull(piece, checksum, out));
        }
        return bytes[0];
    }

    private static <E extends Exception> long writeKeys(
            KeyTable.View table, ByteWriter piece, CRC32C checksum, Sink<E> out) throws E {
        long[] bytes = {0};
        table.read(
                (high, low, value, mark) -> {
                    KeysCodec.write(piece, high, low, value, mark);
                    if (piece.size() >= PIECE_BYTES) {
                        bytes[0] += write(piece, checksum, out);
                        piece.clear();
                    }
                });
        bytes[0] += write(piece, checksum, out);
        piece.clear();
        return bytes[0];
    }

    /** Writes and clears a piece if it is full. */
    private static <E extends Exception> int writeFull(
            ByteWriter piece, CRC32C checksum, Sink<E> out) throws E {
        if (piece.size() < PIECE_BYTES) {
            return 0;
        }
        int bytes = write(piece, checksum, out);
        piece.clear();
        return bytes;
    }

    private static <E extends Exception> int write(ByteWriter piece, CRC32C checksum, Sink<E> out)
            throws E {
        checksum.update(piece.array(), 0, piece.size());
        out.write(piece.array(), piece.size());
        return piece.size();
    }

    /** The oldest version that can hold the state. */
    public static int versionOf(GroupState state) {
        if (state.sequences().knowsLeaderBlocks()) {
            return SnapshotFormat.WITH_LEADER_BLOCKS;
        } else if (state.sequences().knowsSummaries()) {
            return SnapshotFormat.WITH_SUMMARIES;
        } else if (state.sequences().knowsProtection()) {
            return SnapshotFormat.WITH_PROTECTION;
        } else if (state.sequences().damage().enforced()) {
            return SnapshotFormat.WITH_INVARIANTS;
        } else if (state.sequences().transfers().known()) {
            return SnapshotFormat.WITH_TRANSFERS;
        } else if (state.memory().budget().isSet() || state.stamped()) {
            return SnapshotFormat.WITH_BUDGET;
        } else if (state.knowsKeys()) {
            return SnapshotFormat.WITH_KEYS;
        } else if (state.knowsMembers()) {
            return SnapshotFormat.WITH_MEMBERS;
        }
        return state.knowsDatabases()
                ? SnapshotFormat.WITH_DATABASES
                : SnapshotFormat.OLDEST_VERSION;
    }
}
