package io.nextval.server.state.sequences;

import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.TaskCodec;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TransferSize;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A group's state in the transfer that is under way, see {@link
 * io.nextval.server.state.TransferProtocol}. The applying thread only, except for methods marked
 * thread-safe.
 */
public final class Transfers {
    private final SequenceTable table;

    private volatile boolean known;
    private long balance;

    /** The transfer of the task that holds the locks; null if it has none. */
    private Task.@Nullable Transfer current;

    /** Null unless this group is the target of that transfer, and another group its source. */
    private @Nullable Incoming incoming;

    /** The copy that a target receives. */
    public static final class Incoming {
        public long attempt;
        public TransferSize size = TransferSize.NONE;
        public long reservedBytes;
        public boolean complete;
        public final List<byte[]> chunks = new ArrayList<>();

        public int checksum() {
            CRC32C crc = new CRC32C();
            chunks.forEach(crc::update);
            return (int) crc.getValue();
        }

        public ByteBuffer joined() {
            ByteBuffer all = ByteBuffer.allocate(chunks.stream().mapToInt(c -> c.length).sum());
            chunks.forEach(all::put);
            return all.flip();
        }

        /** Joins the chunks, and releases them. */
        public ByteBuffer take() {
            ByteBuffer all = joined();
            chunks.clear();
            return all;
        }
    }

    Transfers(SequenceTable table) {
        this.table = table;
    }

    /** Whether the log had a command about groups or transfers. Thread-safe. */
    public boolean known() {
        return known;
    }

    public void setKnown() {
        known = true;
    }

    /**
     * Each committed transfer adds a number to the balance of its source, and subtracts it from
     * that of its target. So states of all groups, read at different moments, have each sequence
     * exactly once if their balances add up to 0.
     */
    public long balance() {
        return balance;
    }

    /** For an offline recovery, once the states of all groups agree. */
    public void resetBalance() {
        balance = 0;
    }

    public void count(long task, int sign) {
        balance += sign * weight(task);
    }

    public static long weight(long task) {
        long mixed = task * 0x9E37_79B9_7F4A_7C15L;
        return (mixed ^ (mixed >>> 31)) * 0xBF58_476D_1CE4_E5B9L;
    }

    /** The transfer of the task that holds the locks; null if it has none. */
    public Task.@Nullable Transfer current() {
        return current;
    }

    /** Whether this group holds the complete copy of a transfer that it has not finished. */
    public boolean hasCompleteCopy() {
        return incoming != null && incoming.complete;
    }

    public @Nullable Incoming incoming() {
        return incoming;
    }

    public TransferSize incomingSize() {
        return incoming == null ? TransferSize.NONE : incoming.size;
    }

    public long reservedBytes() {
        return incoming == null ? 0 : incoming.reservedBytes;
    }

    /** Sets the transfer, and with it the frozen slots and the reserved capacity. */
    public void set(Task.@Nullable Transfer transfer, @Nullable Incoming copy) {
        current = transfer;
        incoming = copy;
        if (transfer instanceof Task.MoveSlots move && move.from() == table.group()) {
            table.locks().freeze(move);
        }
        table.keys().reserve(incomingSize().keys());
        table.reserveGrants(incomingSize().grants());
    }

    /** Writes the snapshot section that precedes the chunks, and returns the chunks. */
    public List<byte[]> write(ByteWriter out) {
        out.writeSigned(balance);
        out.writeBoolean(current != null);
        if (current == null) {
            return List.of();
        }
        TaskCodec.write(out, current);
        out.writeBoolean(incoming != null);
        if (incoming == null) {
            return List.of();
        }
        out.writeSigned(incoming.attempt);
        incoming.size.write(out);
        out.writeUnsigned(incoming.reservedBytes);
        out.writeBoolean(incoming.complete);
        out.writeUnsigned(incoming.chunks.size());
        return List.copyOf(incoming.chunks);
    }

    /** Reads that section and the chunks. The locks must have been read before. */
    public void read(ByteReader in) {
        balance = in.readSigned("balance of transfers");
        if (!in.readBoolean("has a transfer")) {
            return;
        }
        in.require(table.locks().task() != 0, "a transfer without a task,");
        Task.Transfer transfer = TaskCodec.readTransfer(in);
        Incoming copy = in.readBoolean("is the target") ? new Incoming() : null;
        if (copy != null) {
            copy.attempt = in.readSigned("attempt");
            copy.size = TransferSize.read(in);
            copy.reservedBytes = in.readUpTo(Long.MAX_VALUE / 2, "reserved bytes");
            copy.complete = in.readBoolean("is the copy complete");
            int count = in.readCount(Integer.MAX_VALUE, 1, "chunk count");
            for (int i = 0; i < count; i++) {
                copy.chunks.add(
                        in.readBytes(
                                in.readCount(ChunkCommand.BYTES_MAX, 1, "chunk length"), "chunk"));
            }
        }
        set(transfer, copy);
    }
}
