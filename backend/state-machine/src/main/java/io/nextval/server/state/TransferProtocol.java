package io.nextval.server.state;

import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.OfferCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TransferSize;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.state.view.TransferExport;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.zip.CRC32C;

/**
 * Takes a slot move or a rename through the logs of its source, its target and the catalog.
 *
 * <ol>
 *   <li>The source freezes the slots or the sequence, and answers BUSY for them. No timer lifts the
 *       freeze.
 *   <li>The target reserves memory, and logs the exported state in chunks. It does not serve it
 *       yet.
 *   <li>The catalog commits or aborts, once. A commit changes the slot map.
 *   <li>After a commit the target installs the state, and then the source deletes it. After an
 *       abort the source resumes, and the target discards its copy.
 * </ol>
 *
 * <p>So at most one group serves a slot at any time. The protocol has no state of its own: every
 * step is idempotent and names its task, so a coordinator may fail at any point, and two may run at
 * once. Recorded answers stay in the source, which keeps answering retries.
 */
public final class TransferProtocol<E extends Exception> {
    /** The groups, as a coordinator reaches them. An exception leaves the outcome unknown. */
    public interface Groups<E extends Exception> {
        Answer submit(int group, Command command) throws E;

        /** {@link GroupState#export} on a state that has all entries which were answered so far. */
        @Nullable TransferExport export(int group, long task) throws E;
    }

    private final Groups<E> groups;
    private final TaskInfo task;
    private final Task.Transfer transfer;
    private final int source;
    private final int target;

    /**
     * @param task must hold a {@link Task.Transfer}
     */
    public TransferProtocol(Groups<E> groups, TaskInfo task, List<SlotRun> slots) {
        this.groups = groups;
        this.task = task;
        this.transfer = (Task.Transfer) task.task();
        if (transfer instanceof Task.RenameSequence rename) {
            source = owner(slots, rename.from());
            target = owner(slots, rename.to());
        } else {
            source = ((Task.MoveSlots) transfer).from();
            target = ((Task.MoveSlots) transfer).to();
        }
    }

    private static int owner(List<SlotRun> slots, Target name) {
        return Slots.owner(slots, Slots.of(name.schema(), name.name()));
    }

    /**
     * Freezes and copies.
     *
     * @param attempt differs from that of every other call for this task
     * @param chunkBytes at most {@link ChunkCommand#BYTES_MAX}
     * @return the command with which the catalog decides; null if this must be called again
     */
    public @Nullable DecideTaskCommand prepare(long attempt, int chunkBytes) throws E {
        Answer answer =
                groups.submit(source, new FreezeCommand(task.id(), transfer, task.userId()));
        if (!(answer instanceof Answer.Prepared frozen)) {
            return null;
        } else if (source == target || !frozen.finding().allowsTransfer()) {
            return new DecideTaskCommand(task.id(), List.of(frozen.finding()));
        }
        try (TransferExport export = groups.export(source, task.id())) {
            if (export == null) {
                return null;
            }
            TransferSize size = export.size();
            Copy copy = new Copy(attempt);
            copy.answer =
                    groups.submit(target, new OfferCommand(task.id(), transfer, attempt, size));
            if (copy.answer instanceof Answer.Done) {
                export.writeTo(chunkBytes, copy);
            }
            Finding sent = Finding.copied(size.sequences(), frozen.finding().heldMillis());
            return copy.answer instanceof Answer.Prepared received
                    ? new DecideTaskCommand(task.id(), List.of(sent, received.finding()))
                    : null;
        }
    }

    /** Sends chunks for as long as the target asks for more. */
    private final class Copy implements TransferExport.Sink<E> {
        private final long attempt;
        private final CRC32C checksum = new CRC32C();
        private int index;
        Answer answer = Answers.BUSY;

        Copy(long attempt) {
            this.attempt = attempt;
        }

        @Override
        public void take(byte[] chunk, boolean last) throws E {
            if (answer instanceof Answer.Done) {
                checksum.update(chunk);
                answer =
                        groups.submit(
                                target,
                                new ChunkCommand(
                                        task.id(),
                                        attempt,
                                        index++,
                                        chunk,
                                        last ? (Integer) (int) checksum.getValue() : null));
            }
        }
    }

    /** The command with which the catalog aborts the task, unless it has decided already. */
    public DecideTaskCommand abort(String reason) {
        return new DecideTaskCommand(task.id(), List.of(Finding.refusal(reason)));
    }

    /** Carries out the catalog's decision; false if this must be called again. */
    public boolean finish() throws E {
        Command finish = new FinishTaskCommand(task.id(), task.commit());
        int first = task.commit() ? target : source;
        int second = task.commit() ? source : target;
        return groups.submit(first, finish) instanceof Answer.Done
                && (first == second || groups.submit(second, finish) instanceof Answer.Done);
    }
}
