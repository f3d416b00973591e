package io.nextval.server.state.sequences.tasks;

import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.catalog.Catalog;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.Transfers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.SequenceName;
import io.nextval.wire.SlotRun;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/**
 * Copies slots and sequences between states that were taken out of their logs, for a recovery. It
 * bypasses the freeze, the locks and the limits of a transfer, so it must never touch a running
 * group. One thread.
 */
public final class OfflineTransfers {
    /** The parts of a group's state that a transfer changes. */
    public interface Group {
        SequenceTable sequences();

        TaskSteps steps();

        Catalog catalog();

        long logTimeMillis();

        long appliedEntries();

        void publishSizes();
    }

    private final Group state;
    private final SequenceTable table;

    public OfflineTransfers(Group state) {
        this.state = state;
        this.table = state.sequences();
    }

    /** What a committed transfer adds to the {@link Transfers#balance} of its source. */
    public static long weight(long task) {
        return Transfers.weight(task);
    }

    /** The id that the sequence in the export of a rename had in its source. */
    public static long sequenceId(byte[] export) {
        ByteReader in = new ByteReader(ByteBuffer.wrap(export), BrokenStateException::new);
        in.readUpTo(Long.MAX_VALUE, "log time");
        in.require(in.readUpTo(1, "sequence count") == 1, "a rename without a sequence");
        return in.readUpTo(Long.MAX_VALUE, "sequence id");
    }

    /** Whether the group's log had a command about groups or transfers. */
    public boolean known() {
        return table.transfers().known();
    }

    /** Declares that no transfer is half done, once the states of all groups agree. */
    public void markComplete() {
        table.transfers().setKnown();
        table.transfers().resetBalance();
    }

    /** Replaces the groups and the slot map of a catalog. */
    public void replacePlacement(int groups, List<SlotRun> slots) {
        state.catalog().placement().recover(groups, slots);
    }

    /** The last task that the group has finished. */
    public long finishedTask() {
        return table.locks().finishedTask();
    }

    /** Whether the group is the source of its {@link Transfers#current} transfer. */
    public boolean isSource(Task.Transfer transfer) {
        return state.steps().transfers().isSource(transfer);
    }

    /** The export that the group has received and not installed; null unless it is complete. */
    public byte @Nullable [] receivedExport() {
        Transfers.Incoming copy = table.transfers().incoming();
        if (copy == null || !copy.complete) {
            return null;
        }
        ByteWriter all = new ByteWriter(1024, BrokenStateException::new);
        copy.chunks.forEach(all::writeBytes);
        return all.toByteArray();
    }

    /** Exports what the transfer takes; the groups that it names do not matter. */
    public byte[] export(Task.Transfer transfer) {
        ByteWriter all = new ByteWriter(1024, BrokenStateException::new);
        try (TransferWriter writer = new TransferWriter(table, transfer, state.logTimeMillis())) {
            writer.<RuntimeException>writeTo(
                    ChunkCommand.BYTES_MAX, (chunk, last) -> all.writeBytes(chunk));
        }
        return all.toByteArray();
    }

    /** Installs slots that the group does not own, or a sequence under a name that is free. */
    public void install(Task.Transfer transfer, byte[] export) {
        if (table.adoptedAtEntry() == 0) {
            table.setAdoptedAtEntry(state.appliedEntries());
        }
        new TransferReader(ByteBuffer.wrap(export), table, state.logTimeMillis()).install(transfer);
        state.publishSizes();
    }

    /** Deletes slots with all their state. */
    public void discard(Task.MoveSlots slots) {
        state.steps().transfers().release(slots);
        state.publishSizes();
    }

    /** Deletes a sequence that exists, and does not remember it as dropped. */
    public void discard(SequenceName name) {
        table.release(Objects.requireNonNull(table.find(name)));
        state.publishSizes();
    }
}
