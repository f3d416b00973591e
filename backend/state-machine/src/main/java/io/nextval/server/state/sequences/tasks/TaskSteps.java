package io.nextval.server.state.sequences.tasks;

import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.state.sequences.Locks;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceRefusals;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.commands.Creations;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A sequencer group's part of a task: prepare, then finish. Both steps are idempotent, however late
 * they are repeated. The applying thread only.
 */
public final class TaskSteps {
    private final SequenceTable table;
    private final Locks locks;
    private final TransferSteps transfers;

    public TaskSteps(SequenceTable table, Locks locks) {
        this.table = table;
        this.locks = locks;
        this.transfers = new TransferSteps(table, locks, this);
    }

    /** The steps that only slot moves and renames have. */
    public TransferSteps transfers() {
        return transfers;
    }

    public Answer prepare(PrepareTaskCommand command, long nowMillis) {
        Answer refusal = refusal(command.task(), command.sequences());
        if (refusal != null) {
            return refusal;
        }
        GrantChange change = command.grant();
        Locks.Granting granting =
                change == null ? null : new Locks.Granting(change, command.userId());
        locks.lock(command.task(), command.sequences(), command.schemas(), granting);
        boolean named = command.schemas().isEmpty();
        if (granting != null) {
            mark(false);
            GrantSteps steps = of(granting);
            TaskFinding finding =
                    named
                            ? steps.named(command.sequences(), nowMillis)
                            : steps.all(inLockedSchemas(), nowMillis);
            steps.reserve(locked());
            return new Answer.Prepared(finding.stored());
        }
        table.reserveGrants(0);
        mark(true);
        TaskFinding finding =
                named ? prepareDrop(command, nowMillis) : prepareDropOfSchemas(nowMillis);
        return new Answer.Prepared(finding.stored());
    }

    /** The name, as SQL, of a locked sequence that must not be dropped; empty if there is none. */
    private String firstProtected() {
        return locked().stream()
                .filter(sequence -> sequence.definition().isProtected())
                .map(Sequence::name)
                .min(SequenceName.BY_SCHEMA)
                .map(SequenceName::toSql)
                .orElse("");
    }

    /** Why it is not this task's turn; null if it is. */
    @Nullable Answer refusalOfTask(long task) {
        if (task <= locks.finishedTask()) {
            return SequenceRefusals.taskIsOver(task);
        }
        return locks.task() != 0 && locks.task() != task
                ? SequenceRefusals.otherTask(task, locks.task())
                : null;
    }

    /** The answer if the task cannot be prepared; otherwise null. */
    private @Nullable Answer refusal(long task, List<Target> sequences) {
        Answer refusal = refusalOfTask(task);
        if (refusal != null) {
            return refusal;
        }
        if (table.ownedRuns().isEmpty()) {
            return Answers.MOVED;
        }
        for (Target target : sequences) {
            if (!table.owns(Slots.of(target.schema(), target.name()))) {
                return Answers.MOVED;
            }
        }
        return null;
    }

    /** Prepares or finishes the creation of several sequences. */
    public Answer create(CreateStepCommand command, long nowMillis) {
        Creations creations = new Creations(table, command.owner(), nowMillis);
        if (command.finish()) {
            if (command.task() > locks.finishedTask() && locks.task() == command.task()) {
                creations.make(command.sequences());
            }
            return finish(new FinishTaskCommand(command.task(), false), nowMillis);
        }
        List<Target> named = command.sequences().stream().map(NewSequence::target).toList();
        Answer refusal = refusal(command.task(), named);
        if (refusal != null) {
            return refusal;
        }
        TaskFinding.CreateSequences finding = creations.free(command.sequences());
        locks.lock(command.task(), finding.free(), List.of(), null);
        return new Answer.Prepared(finding.stored());
    }

    /** Rebuilds the lock flags or grant reservation of the running task, which snapshots omit. */
    public void restored() {
        Locks.Granting granting = locks.granting();
        if (granting != null) {
            of(granting).reserve(locked());
        } else {
            mark(true);
        }
    }

    private GrantSteps of(Locks.Granting granting) {
        return new GrantSteps(table, granting.change(), granting.userId());
    }

    private Set<Sequence> locked() {
        Set<Sequence> locked = new LinkedHashSet<>(inLockedSchemas());
        for (SequenceName name : locks.names()) {
            Sequence sequence = table.find(name);
            if (sequence != null) {
                locked.add(sequence);
            }
        }
        return locked;
    }

    /** Flags the locked sequences, so that a draw by id need not look up the locks. */
    void mark(boolean locked) {
        for (SequenceName name : locks.names()) {
            Sequence sequence = table.find(name);
            if (sequence != null) {
                sequence.setLocked(locked);
            }
        }
        for (Sequence sequence : inLockedSchemas()) {
            sequence.setLocked(locked);
        }
    }

    private List<Sequence> inLockedSchemas() {
        return locks.schemas().isEmpty() ? List.of() : table.inSchemas(locks::coversSchema);
    }

    /**
     * The result of looking up sequences that a task is about to drop or rename.
     *
     * @param heldMillis the time until the leases under these names expire
     */
    record Lookup(List<Target> missing, List<Target> notOwned, long heldMillis) {}

    Lookup lookUp(List<Target> targets, long userId, long nowMillis) {
        List<Target> missing = new ArrayList<>();
        List<Target> notOwned = new ArrayList<>();
        long held = 0;
        for (Target target : targets) {
            SequenceName name = new SequenceName(target.schema(), target.name());
            Sequence sequence = table.find(name);
            if (sequence == null) {
                missing.add(target);
                long until = table.droppedBlocks().untilMillis(name);
                held = Math.max(held, until - nowMillis);
                continue;
            }
            held = Math.max(held, sequence.heldFor(nowMillis));
            if (userId != 0 && sequence.access().owner() != userId) {
                notOwned.add(target);
            }
        }
        return new Lookup(missing, notOwned, held);
    }

    private TaskFinding.DropSequences prepareDrop(PrepareTaskCommand command, long nowMillis) {
        Lookup found = lookUp(command.sequences(), command.userId(), nowMillis);
        return new TaskFinding.DropSequences(
                found.missing(), found.notOwned(), found.heldMillis(), firstProtected());
    }

    private TaskFinding.DropSchemas prepareDropOfSchemas(long nowMillis) {
        List<SequenceName> names = new ArrayList<>();
        long held = 0;
        for (Sequence sequence : inLockedSchemas()) {
            names.add(sequence.name());
            held = Math.max(held, sequence.heldFor(nowMillis));
        }
        names.sort(SequenceName.BY_SCHEMA);
        List<Target> first = new ArrayList<>();
        for (SequenceName name :
                names.subList(0, Math.min(names.size(), StateLimits.DEPENDENTS_NAMED_MAX))) {
            first.add(new Target(name.schema(), name.name()));
        }
        return new TaskFinding.DropSchemas(names.size(), first, held, firstProtected());
    }

    public Answer finish(FinishTaskCommand command, long nowMillis) {
        if (command.task() <= locks.finishedTask()) {
            return Answers.DONE;
        }
        if (locks.task() != 0 && locks.task() != command.task()) {
            return SequenceRefusals.otherTask(command.task(), locks.task());
        }
        Locks.Granting granting = locks.granting();
        Task.Transfer transfer = table.transfers().current();
        if (transfer != null) {
            transfers.finish(transfer, command.commit(), nowMillis);
        } else if (granting != null) {
            of(granting).apply(command.commit() ? locked() : List.of());
        } else if (command.commit()) {
            drop(nowMillis);
        } else {
            mark(false);
        }
        locks.unlock(command.task());
        return Answers.DONE;
    }

    private void drop(long nowMillis) {
        for (SequenceName name : locks.names()) {
            Sequence sequence = table.find(name);
            if (sequence != null) {
                table.remove(sequence, nowMillis);
            }
        }
        List<Sequence> all = new ArrayList<>(inLockedSchemas());
        // droppedNumbers keeps the order of the drops
        all.sort(Comparator.comparing(Sequence::name));
        all.forEach(sequence -> table.remove(sequence, nowMillis));
        for (SchemaRef schema : locks.schemas()) {
            locks.dropped().add(schema.id());
        }
    }
}
