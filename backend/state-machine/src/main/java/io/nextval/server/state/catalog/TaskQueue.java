package io.nextval.server.state.catalog;

import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.clients.AnswerWindow;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.TaskInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The catalog's queue of open tasks, of which the first is running, and the outcomes of completed
 * tasks. Changed by the applying thread only; {@link #current} is thread-safe.
 *
 * <p>A task goes through three entries of the catalog's log. It starts with the entry that queues
 * it, or with the one that completes its predecessor. {@link #decide} commits or aborts it,
 * irrevocably. {@link #complete} ends it, and only then is the client of a commit answered. A
 * decision or completion is ignored unless the task is waiting for it, so both may be repeated.
 */
public final class TaskQueue {
    /** The result of a completed task, kept while its client may ask for it. */
    public record Outcome(Answer answer, long doneAtMillis) {}

    /**
     * An open task.
     *
     * @param userId the user who must own the affected objects; 0 for no check
     * @param acknowledged whether the client will no longer ask for the outcome
     */
    record Open(Task task, long userId, boolean acknowledged) {}

    /** An id that no schema has. */
    private static final long NO_SCHEMA = -1;

    private final Schemas schemas;
    private final Placement placement;
    private final TreeMap<Long, Open> open = new TreeMap<>();
    private final TreeMap<Long, Outcome> outcomes = new TreeMap<>();
    private long lastId;

    /** The estimated memory of open tasks and outcomes. */
    private long bytes;

    private long bytesMax = StateLimits.TASK_BYTES_MAX;

    private volatile @Nullable TaskInfo current;

    /** The answer for the client of the current task; null until the task is decided. */
    private @Nullable Answer decision;

    /** The current task's id and {@link #decision} if it is aborted, for other threads. */
    private volatile Map<Long, Answer> aborted = Map.of();

    private volatile boolean hadCreations;

    TaskQueue(Schemas schemas, Placement placement) {
        this.placement = placement;
        this.schemas = schemas;
    }

    void setBytesMax(long limit) {
        bytesMax = limit;
    }

    /** The estimated memory of open tasks and outcomes. */
    public long bytes() {
        return bytes;
    }

    /** Queues a task. Its outcome is kept until the client acknowledges the request. */
    public Answer begin(Task task, Caller caller, long nowMillis) {
        if (bytes >= bytesMax
                || open.size() >= StateLimits.OPEN_TASKS_MAX
                || open.size() + outcomes.size() >= StateLimits.TASK_OUTCOMES_MAX) {
            return Answers.BUSY;
        }
        lastId = Math.addExact(lastId, 1);
        putOpen(lastId, new Open(task, caller.unchecked() ? 0 : caller.id(), false));
        beginNext(nowMillis);
        return new Answer.Started(lastId);
    }

    /** Starts a move for which no client waits, unless a task is open. */
    public Answer begin(Task.MoveSlots move, long nowMillis) {
        if (!open.isEmpty()) {
            return Answers.BUSY;
        }
        lastId = Math.addExact(lastId, 1);
        putOpen(lastId, new Open(move, 0, true));
        beginNext(nowMillis);
        return new Answer.Started(lastId);
    }

    /** Discards the outcomes of tasks whose requests the client has acknowledged. */
    public void acknowledge(AnswerWindow answers, long answeredBelow) {
        for (int i = 0; i < answers.size() && answers.callAt(i) < answeredBelow; i++) {
            if (answers.answerAt(i) instanceof Answer.Started started) {
                Open task = open.get(started.taskId());
                if (task != null) {
                    open.put(started.taskId(), new Open(task.task(), task.userId(), true));
                } else {
                    removeOutcome(started.taskId());
                }
            }
        }
    }

    private void end(long id, Answer answer, long nowMillis) {
        Open task = open.remove(id);
        if (task == null) {
            throw new BrokenStateException("task " + id + " ended twice");
        }
        bytes -= TaskBytes.of(task.task());
        if (!task.acknowledged()) {
            putOutcome(id, new Outcome(answer, nowMillis));
        }
    }

    /** Starts the first open task. Tasks that need no sequencer group end at once. */
    private void beginNext(long nowMillis) {
        while (current == null && !open.isEmpty()) {
            long id = open.firstKey();
            Task task = open.firstEntry().getValue().task();
            long userId = open.firstEntry().getValue().userId();
            List<SchemaRef> existing = new ArrayList<>();
            Answer answer = null;
            if (task instanceof Task.DropSchemas drop) {
                answer = resolve(drop, userId, existing, nowMillis);
            } else if (task instanceof Task.GrantInSchemas grant) {
                answer = resolve(grant, existing);
            } else if (task instanceof Task.CreateSequences create) {
                int possible = inSchemas(create);
                shorten(id, possible);
                task = open.firstEntry().getValue().task();
                answer = possible == 0 ? new Answer.Created(0) : null;
            } else if (task instanceof Task.MoveSlots move && !placement.allows(move)) {
                answer = Refusals.badSlots("the slot map has changed since the move was planned");
            } else if (task instanceof Task.RenameSequence rename) {
                SchemaRef schema = schemas.find(rename.to().schema());
                if (schema == null || schema.id() != rename.schemaId()) {
                    answer = CatalogRefusals.unknownSchema(rename.to().schema());
                }
            }
            if (answer != null) {
                end(id, answer, nowMillis);
            } else {
                current = new TaskInfo(id, task, userId, existing, false, false);
            }
        }
    }

    /** Counts the sequences before the first one whose schema no longer exists. */
    private int inSchemas(Task.CreateSequences create) {
        int count = 0;
        for (NewSequence sequence : create.sequences()) {
            SchemaRef schema = schemas.find(sequence.target().schema());
            if (sequence.schemaId() != (schema == null ? NO_SCHEMA : schema.id())) {
                break;
            }
            count++;
        }
        return count;
    }

    /** Truncates a creation task to its first {@code count} sequences, unless that is 0. */
    private void shorten(long id, int count) {
        Open whole = open.get(id);
        if (whole != null
                && whole.task() instanceof Task.CreateSequences create
                && count > 0
                && count < create.sequences().size()) {
            Task part =
                    new Task.CreateSequences(create.owner(), create.sequences().subList(0, count));
            bytes -= TaskBytes.of(create);
            putOpen(id, new Open(part, whole.userId(), whole.acknowledged()));
        }
    }

    /** Finds the schemas, each once; returns the outcome if one does not exist. */
    private @Nullable Answer resolve(Task.GrantInSchemas grant, List<SchemaRef> existing) {
        Set<SchemaRef> found = new LinkedHashSet<>();
        for (String name : grant.schemas()) {
            SchemaRef schema = schemas.find(name);
            if (schema == null) {
                return CatalogRefusals.unknownSchema(name);
            }
            found.add(schema);
        }
        existing.addAll(found);
        return null;
    }

    /** Finds the schemas that exist; returns the outcome if it is already known. */
    private @Nullable Answer resolve(
            Task.DropSchemas drop, long userId, List<SchemaRef> existing, long nowMillis) {
        Set<SchemaRef> found = new LinkedHashSet<>();
        for (String name : drop.schemas()) {
            SchemaRef schema = schemas.find(name);
            SchemaInfo info = schemas.info(name);
            if (info != null && userId != 0 && info.owner() != userId) {
                return AccessRefusals.mustOwn("schema " + name);
            } else if (Schemas.reserved(name) || name.equals(Schemas.PUBLIC)) {
                return CatalogRefusals.requiredSchema(name);
            } else if (schema != null) {
                found.add(schema);
            } else if (!drop.ifExists()) {
                long blockUntil = schemas.droppedBlocks().untilMillis(name);
                return BlockLeases.hold(blockUntil, nowMillis, CatalogRefusals.unknownSchema(name));
            }
        }
        existing.addAll(found);
        return found.isEmpty()
                ? BlockLeases.hold(
                        droppedBlocksUntil(drop),
                        nowMillis,
                        new Answer.Done(TaskDecision.missing(drop, existing)))
                : null;
    }

    /** When the last lease expires in dropped schemas with the names that the task lists. */
    private long droppedBlocksUntil(Task task) {
        long until = 0;
        for (String schema : task.namedSchemas()) {
            until = Math.max(until, schemas.droppedBlocks().untilMillis(schema));
        }
        return until;
    }

    /** Decides the current task. Its answer is held until the affected leases have expired. */
    public Answer decide(long id, List<Finding> findings, long nowMillis) {
        TaskInfo task = current;
        if (task != null && task.id() == id && !task.decided()) {
            TaskDecision verdict =
                    TaskDecision.of(task, findings, name -> owns(task.userId(), name));
            long until =
                    task.task() instanceof Task.DropSchemas ? droppedBlocksUntil(task.task()) : 0;
            for (Finding finding : findings) {
                until = Math.max(until, BlockLeases.until(nowMillis, finding.heldMillis()));
            }
            Answer answer = verdict.answer();
            if (answer instanceof Answer.Created created) {
                shorten(id, created.count());
            }
            if (verdict.commit()) {
                answer = BlockLeases.hold(until, nowMillis, answer);
            }
            if (task.task() instanceof Task.Transfer transfer) {
                placement.decided(id, transfer, findings, verdict.commit());
            }
            setCurrent(task.schemas(), verdict.commit(), answer);
        }
        return Answers.DONE;
    }

    private boolean owns(long userId, String schema) {
        SchemaInfo info = schemas.info(schema);
        return info != null && info.owner() == userId;
    }

    /** Ends the task if it is decided; the answer is its outcome, if it has one. */
    public Answer complete(long id, long nowMillis) {
        TaskInfo task = current;
        Answer answer = decision;
        if (task != null && task.id() == id && answer != null) {
            if (task.commit() && task.task() instanceof Task.DropSchemas) {
                long blockUntil = answer instanceof Answer.Held held ? held.untilLogMillis() : 0;
                for (SchemaRef schema : task.schemas()) {
                    schemas.remove(schema);
                    schemas.droppedBlocks().add(schema.name(), blockUntil, nowMillis);
                }
            }
            end(id, answer, nowMillis);
            current = null;
            decision = null;
            aborted = Map.of();
            beginNext(nowMillis);
            return answer;
        }
        Answer outcome = outcome(id);
        return outcome == null ? Answers.BUSY : outcome;
    }

    /** Forgets outcomes that no client can ask for any more. */
    void forget(long nowMillis) {
        while (!outcomes.isEmpty()) {
            Map.Entry<Long, Outcome> oldest = outcomes.firstEntry();
            if (nowMillis - oldest.getValue().doneAtMillis()
                    <= StateLimits.TICKET_RETENTION_MILLIS) {
                return;
            }
            removeOutcome(oldest.getKey());
        }
    }

    private void removeOutcome(long id) {
        Outcome outcome = outcomes.remove(id);
        bytes -= outcome == null ? 0 : TaskBytes.of(outcome.answer());
    }

    /** The outcome of a task, null while there is none. */
    public @Nullable Answer outcome(long id) {
        Outcome done = outcomes.get(id);
        if (done != null) {
            return done.answer();
        }
        return open.containsKey(id) ? null : CatalogRefusals.unknownTask(id);
    }

    /** The outcome of a task that is aborted but not completed; otherwise null. Thread-safe. */
    public @Nullable Answer abortOutcome(long id) {
        return aborted.get(id);
    }

    /** Whether the current task is a DROP SCHEMA that names this schema, existing or not. */
    boolean concerns(String schema) {
        TaskInfo task = current;
        return task != null
                && task.task() instanceof Task.DropSchemas drop
                && drop.schemas().contains(schema);
    }

    /** The running task, or null. Thread-safe. */
    public @Nullable TaskInfo current() {
        return current;
    }

    /**
     * Whether this queue has held a {@link Task.CreateSequences} or its outcome, which a client may
     * still ask for. Thread-safe.
     */
    public boolean hadCreations() {
        return hadCreations;
    }

    @Nullable Answer decision() {
        return decision;
    }

    long lastId() {
        return lastId;
    }

    Map<Long, Open> open() {
        return open;
    }

    public Map<Long, Outcome> outcomes() {
        return outcomes;
    }

    void setLastId(long id) {
        lastId = id;
    }

    void putOpen(long id, Open task) {
        hadCreations |= task.task() instanceof Task.CreateSequences;
        open.put(id, task);
        bytes += TaskBytes.of(task.task());
    }

    void putOutcome(long id, Outcome outcome) {
        Answer unwrapped =
                outcome.answer() instanceof Answer.Held held ? held.answer() : outcome.answer();
        hadCreations |= unwrapped instanceof Answer.Created;
        outcomes.put(id, outcome);
        bytes += TaskBytes.of(outcome.answer());
    }

    /** Makes the first open task current. A non-null answer marks it as decided. */
    void setCurrent(List<SchemaRef> dropped, boolean commit, @Nullable Answer answer) {
        long id = open.firstKey();
        Open first = open.firstEntry().getValue();
        decision = answer;
        aborted = answer == null || commit ? Map.of() : Map.of(id, answer);
        current = new TaskInfo(id, first.task(), first.userId(), dropped, answer != null, commit);
    }
}
