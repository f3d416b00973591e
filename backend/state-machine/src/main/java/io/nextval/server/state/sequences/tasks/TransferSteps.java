package io.nextval.server.state.sequences.tasks;

import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.OfferCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.command.value.TransferSize;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.Locks;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.Transfers;
import io.nextval.server.state.sequences.Transfers.Incoming;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A sequencer group's steps in a slot move or a rename, see {@link
 * io.nextval.server.state.TransferProtocol}. Each is idempotent, however late it is repeated. The
 * applying thread only.
 */
public final class TransferSteps {
    private static final String NO_MEMORY = "the cluster's memory budget has no room for the copy";

    /** A copy is read from one array. It has fewer bytes than it counts toward the budget. */
    private static final long COPY_BYTES_MAX = 1536L << 20;

    private final SequenceTable table;
    private final Locks locks;
    private final TaskSteps tasks;
    private final Transfers transfers;

    TransferSteps(SequenceTable table, Locks locks, TaskSteps tasks) {
        this.table = table;
        this.locks = locks;
        this.tasks = tasks;
        this.transfers = table.transfers();
    }

    /** Stops serving the slots or the sequence. A rename within this group needs no other step. */
    public Answer freeze(FreezeCommand command, long nowMillis) {
        Answer refusal = tasks.refusalOfTask(command.task());
        if (refusal != null) {
            return refusal;
        }
        return new Answer.Prepared(
                command.transfer() instanceof Task.RenameSequence rename
                        ? freeze(command, rename, nowMillis)
                        : freeze(command.task(), (Task.MoveSlots) command.transfer()));
    }

    private Finding freeze(long task, Task.MoveSlots move) {
        if (!IntStream.rangeClosed(move.firstSlot(), move.lastSlot()).allMatch(table::owns)) {
            return Finding.refusal("group " + table.group() + " does not own these slots");
        }
        lock(task, move, List.of());
        return Finding.NOTHING;
    }

    private Finding freeze(FreezeCommand command, Task.RenameSequence rename, long nowMillis) {
        TaskSteps.Lookup old = tasks.lookUp(List.of(rename.from()), command.userId(), nowMillis);
        Finding found =
                new TaskFinding.RenameSequence(
                                old.missing(), old.notOwned(), List.of(), old.heldMillis(), "")
                        .stored();
        if (!found.allowsTransfer()) {
            return found;
        } else if (!table.owns(slot(rename.to()))) {
            lock(command.task(), rename, List.of(rename.from()));
            return found;
        }
        Finding free = newName(rename.to(), nowMillis);
        long longer =
                HeapBytes.characters(name(rename.to())) - HeapBytes.characters(name(rename.from()));
        if (!free.allowsTransfer()) {
            return free;
        } else if (transfers.current() == null && !table.memory().hasRoom(longer)) {
            return Finding.refusal("the cluster's memory budget has no room for a longer name");
        }
        lock(command.task(), rename, List.of(rename.from(), rename.to()));
        return TaskFinding.RenameSequence.allowed(Math.max(found.heldMillis(), free.heldMillis()))
                .stored();
    }

    /** Whether a name is free, and for how long drivers may still have blocks under it. */
    private Finding newName(Target to, long nowMillis) {
        if (table.look(name(to)) != null) {
            return TaskFinding.RenameSequence.nameTaken(to).stored();
        } else if (!table.hasIdsLeft(slot(to))) {
            return Finding.refusal("slot " + slot(to) + " has no ids left");
        }
        long held = Math.max(0, table.droppedBlocks().untilMillis(name(to)) - nowMillis);
        return TaskFinding.RenameSequence.allowed(held).stored();
    }

    private void lock(long task, Task.Transfer transfer, List<Target> names) {
        locks.lock(task, names, List.of(), null);
        tasks.mark(true);
        transfers.set(transfer, transfers.incoming());
    }

    /**
     * Answers DONE if the chunks may follow, BUSY if the group waits for a larger share of the
     * memory budget, and otherwise with its finding.
     */
    public Answer offer(OfferCommand command, long nowMillis, long entry) {
        Answer refusal = tasks.refusalOfTask(command.task());
        if (refusal != null) {
            return refusal;
        } else if (transfers.hasCompleteCopy()) {
            return received(nowMillis);
        }
        List<Target> names = List.of();
        if (command.transfer() instanceof Task.RenameSequence rename) {
            if (!table.owns(slot(rename.to()))) {
                return Answers.MOVED;
            }
            Finding free = newName(rename.to(), nowMillis);
            if (!free.allowsTransfer()) {
                return new Answer.Prepared(free);
            }
            names = List.of(rename.to());
        } else if (table.adoptedAtEntry() == 0) {
            table.setAdoptedAtEntry(entry); // from now on, slots come only with their state
        }
        lock(command.task(), command.transfer(), names);
        return reserve(command);
    }

    private Answer reserve(OfferCommand command) {
        long reserved = transfers.reservedBytes();
        // The chunks and the state that is read from them are in memory together.
        long missing = Math.max(0, 2 * command.size().heapBytes() - reserved);
        transfers.set(command.transfer(), null);
        String limit = exceededLimit(command.size(), reserved + missing);
        if (limit != null) {
            return new Answer.Prepared(Finding.refusal(limit));
        }
        // Half of the group's share stays free for its clients, until the share has grown.
        long room = Math.max(0, table.memory().budget().dataBytes() - table.dataBytes() - reserved);
        Incoming copy = new Incoming();
        copy.attempt = command.attempt();
        copy.size = command.size();
        copy.reservedBytes = reserved + Math.min(missing, room / 2);
        transfers.set(command.transfer(), copy);
        return missing > room / 2 ? Answers.BUSY : Answers.DONE;
    }

    private @Nullable String exceededLimit(TransferSize size, long bytes) {
        String group = "group " + table.group() + " would exceed its limit on ";
        // Without a budget, a snapshot with too many accounts is unreadable: leave a wide margin.
        long accountBytesMax =
                table.limits().accountBytes() / (table.memory().budget().isSet() ? 1 : 2);
        if (table.size() + size.sequences() > table.limits().sequences()) {
            return group + "sequences";
        } else if (table.keys().table().size() + size.keys() > table.limits().keys()) {
            return group + "idempotency keys";
        } else if (table.grantCount() + size.grants() > table.limits().grants()) {
            return group + "grants";
        } else if (size.accountBytes() > 0
                && table.accountBook().bytes() + size.accountBytes() > accountBytesMax) {
            return group + "accounts";
        } else if (table.commentBytes() + size.commentBytes() > table.limits().commentBytes()) {
            return group + "comments";
        } else if (table.knowsSummaries() && size.heapBytes() > COPY_BYTES_MAX) {
            return group + "the size of one copy, " + (COPY_BYTES_MAX >> 20) + " MiB";
        }
        return bytes > 0 && bytes > table.memory().freeBytes() / 2 ? NO_MEMORY : null;
    }

    /**
     * Answers DONE, the finding once the copy is complete, or BUSY if the copy must start again.
     */
    public Answer chunk(ChunkCommand command, long nowMillis) {
        Incoming copy = transfers.incoming();
        if (copy == null || locks.task() != command.task()) {
            return Answers.BUSY;
        } else if (copy.complete) {
            return received(nowMillis);
        } else if (copy.attempt != command.attempt() || command.index() > copy.chunks.size()) {
            return Answers.BUSY;
        } else if (command.index() < copy.chunks.size()) {
            return Answers.DONE;
        }
        copy.chunks.add(command.bytes());
        Integer checksum = command.checksum();
        if (checksum == null) {
            return Answers.DONE;
        } else if (checksum != copy.checksum()) {
            copy.chunks.clear();
            return Answers.BUSY;
        }
        // After the commit, a copy that cannot be read would stop every replica of this group.
        String problem =
                table.damage().enforced()
                        ? TransferReader.problemOf(
                                copy.joined(),
                                Objects.requireNonNull(transfers.current()),
                                table,
                                nowMillis)
                        : null;
        if (problem != null) {
            copy.chunks.clear();
            return new Answer.Prepared(
                    Finding.refusal("group " + table.group() + " cannot read the copy"));
        }
        copy.complete = true;
        return received(nowMillis);
    }

    private Answer received(long nowMillis) {
        return new Answer.Prepared(
                transfers.current() instanceof Task.RenameSequence rename
                        ? newName(rename.to(), nowMillis)
                        : Finding.NOTHING);
    }

    /** Ends the transfer of the task that holds the locks. */
    void finish(Task.Transfer transfer, boolean commit, long nowMillis) {
        Incoming copy = transfers.incoming();
        transfers.set(null, null);
        tasks.mark(false);
        if (!commit) {
            return;
        }
        if (isSource(transfer)) {
            giveAway(transfer, nowMillis);
        } else if (copy != null && copy.complete) {
            new TransferReader(copy.take(), table, nowMillis).install(transfer);
            transfers.count(locks.task(), -1);
        } else {
            throw new BrokenStateException(
                    "task " + locks.task() + " was committed without a complete copy");
        }
    }

    boolean isSource(Task.Transfer transfer) {
        return transfer instanceof Task.RenameSequence rename
                ? table.owns(slot(rename.from()))
                : ((Task.MoveSlots) transfer).from() == table.group();
    }

    private void giveAway(Task.Transfer transfer, long nowMillis) {
        if (transfer instanceof Task.RenameSequence rename) {
            Sequence sequence = Objects.requireNonNull(table.find(name(rename.from())));
            table.droppedBlocks().add(sequence.name(), sequence.blockUntilMillis(), nowMillis);
            if (table.owns(slot(rename.to()))) {
                TransferReader.inheritBlocks(table, table.rename(sequence, name(rename.to())));
                return;
            }
            table.release(sequence);
        } else {
            release((Task.MoveSlots) transfer);
        }
        table.keys().sweepAhead(nowMillis);
        transfers.count(locks.task(), 1);
    }

    void release(Task.MoveSlots move) {
        for (Sequence sequence : TransferWriter.select(table.look(), move)) {
            table.release(Objects.requireNonNull(table.find(sequence.id())));
        }
        Predicate<SequenceName> moved = name -> move.has(Slots.of(name.schema(), name.name()));
        table.droppedNumbers().removeIf(moved);
        table.databases().removeIf(moved);
        table.disown(move.firstSlot(), move.lastSlot());
    }

    static SequenceName name(Target target) {
        return new SequenceName(target.schema(), target.name());
    }

    private static int slot(Target target) {
        return Slots.of(target.schema(), target.name());
    }
}
