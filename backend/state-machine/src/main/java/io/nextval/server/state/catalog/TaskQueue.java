package io.nextval.server.state.catalog;

import io.nextval.server.command.Finding;
import io.nextval.server.command.NewSequence;
import io.nextval.server.command.SchemaRef;
import io.nextval.server.command.Task;
import io.nextval.server.state.Answer;
import io.nextval.server.state.Answers;
import io.nextval.server.state.BlockLeases;
import io.nextval.server.state.BrokenStateException;
import io.nextval.server.state.Refusals;
import io.nextval.server.state.StateLimits;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.access.Caller;
import io.nextval.server.state.clients.AnswerWindow;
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
 * The tasks of the catalog: those that are open, one of which has its turn, and the outcomes of
 * those that are done. Changed by the applying thread only; {@link #current} is for any thread.
 *
 * <p>A task goes through three entries of the catalog's log. Its turn begins with the one that
 * starts it, or that ends the one before it. {@link #decide} says once and for all whether it is
 * carried out. {@link #complete} ends it, and only now its client is answered. Each of them is
 * ignored unless it is the one that the task waits for, so any of them may come again.
 */
public final class TaskQueue {
    /** A task that is done, as long as its client may ask for it. */
    public record Outcome(Answer answer, long doneAtMillis) {}

    /**
     * A task under way.
     *
     * @param userId who must own what it is about, 0 if nobody needs to
     * @param settled whether its client will not ask for the outcome
     */
    record Open(Task task, long userId, boolean settled) {}

    /** The id of no schema. */
    private static final long NO_SCHEMA = -1;

    private final Schemas schemas;
    private final Placement placement;
    private final TreeMap<Long, Open> open = new TreeMap<>();
    private final TreeMap<Long, Outcome> outcomes = new TreeMap<>();
    private long lastId;

    /** Roughly what open tasks and outcomes take. */
    private long bytes;

    private long bytesMax = StateLimits.TASK_BYTES_MAX;

    private volatile @Nullable TaskInfo current;

    /** What the client of the current task will be told, once it is decided. */
    private @Nullable Answer decision;

    private volatile boolean hadCreations;

    TaskQueue(Schemas schemas, Placement placement) {
        this.placement = placement;
        this.schemas = schemas;
    }

    void setBytesMax(long limit) {
        bytesMax = limit;
    }

    /** Roughly what open tasks and outcomes take. */
    public long bytes() {
        return bytes;
    }

    /** Queues a task whose outcome goes with its ticket. */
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

    /** Forgets what the client of these answers will not ask for any more. */
    public void settle(AnswerWindow answers, long answeredBelow) {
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
        if (!task.settled()) {
            putOutcome(id, new Outcome(answer, nowMillis));
        }
    }

    /** Gives the first open task its turn, and ends those that need no group. */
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

    /** How many come before the first one whose schema does not exist any more. */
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

    /** Leaves so many sequences to be created, unless that is none. */
    private void shorten(long id, int count) {
        Open whole = open.get(id);
        if (whole != null
                && whole.task() instanceof Task.CreateSequences create
                && count > 0
                && count < create.sequences().size()) {
            Task part =
                    new Task.CreateSequences(create.owner(), create.sequences().subList(0, count));
            bytes -= TaskBytes.of(create);
            putOpen(id, new Open(part, whole.userId(), whole.settled()));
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

    /** Finds the schemas that exist; returns the outcome if there is one already. */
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
                        new Answer.Done(Verdict.missing(drop, existing)))
                : null;
    }

    /** Until when drivers may have blocks of what was in schemas of these names. */
    private long droppedBlocksUntil(Task task) {
        long until = 0;
        for (String schema : task.namedSchemas()) {
            until = Math.max(until, schemas.droppedBlocks().untilMillis(schema));
        }
        return until;
    }

    /** The answer is held back while drivers may have reserved values of what is dropped. */
    public Answer decide(long id, List<Finding> findings, long nowMillis) {
        TaskInfo task = current;
        if (task != null && task.id() == id && !task.decided()) {
            Verdict verdict = Verdict.of(task, findings, name -> owns(task.userId(), name));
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

    /** True if the task whose turn it is will drop the schema, or found that it does not exist. */
    boolean concerns(String schema) {
        TaskInfo task = current;
        return task != null
                && task.task() instanceof Task.DropSchemas drop
                && drop.schemas().contains(schema);
    }

    /** The task whose turn it is. Any thread. */
    public @Nullable TaskInfo current() {
        return current;
    }

    /**
     * Whether there was a {@link Task.CreateSequences} for which somebody may still ask. Any
     * thread.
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
        Answer told =
                outcome.answer() instanceof Answer.Held held ? held.answer() : outcome.answer();
        hadCreations |= told instanceof Answer.Created;
        outcomes.put(id, outcome);
        bytes += TaskBytes.of(outcome.answer());
    }

    /** The first open task has its turn; an answer says that it is decided. */
    void setCurrent(List<SchemaRef> dropped, boolean commit, @Nullable Answer answer) {
        long id = open.firstKey();
        Open first = open.firstEntry().getValue();
        decision = answer;
        current = new TaskInfo(id, first.task(), first.userId(), dropped, answer != null, commit);
    }
}
