package io.nextval.server.state.sequences;

import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The locks that a group holds for the running task, the last finished task, and the ids of dropped
 * schemas. The applying thread only.
 *
 * <p>A name is locked whether or not a sequence has it, so that the task's findings stay true until
 * it finishes. Tasks run one at a time in the order of their ids, so one id says which have
 * finished. A step of an older task is a delayed duplicate.
 */
public final class Locks {
    private final TreeSet<SequenceName> names = new TreeSet<>();
    private final TreeMap<String, Long> schemas = new TreeMap<>();
    private final DroppedSchemas dropped = new DroppedSchemas();

    /** The task that holds the locks, 0 if there is none. */
    private long task;

    /** All tasks up to this id have finished in this group. */
    private long finishedTask;

    /** The slots that the task takes away from this group, else null. */
    private Task.@Nullable MoveSlots frozen;

    /** The change of privileges that the task makes; null for other tasks. */
    private @Nullable Granting granting;

    /**
     * A change of privileges that holds locks.
     *
     * @param userId the user who must own the sequences; 0 for no check
     */
    public record Granting(GrantChange change, long userId) {}

    public void lock(
            long forTask,
            List<Target> sequences,
            List<SchemaRef> whole,
            @Nullable Granting aboutPrivileges) {
        task = forTask;
        granting = aboutPrivileges;
        for (Target sequence : sequences) {
            names.add(new SequenceName(sequence.schema(), sequence.name()));
        }
        for (SchemaRef schema : whole) {
            schemas.put(schema.name(), schema.id());
        }
    }

    /** Ends the task with this number, whether or not it has locked anything here. */
    public void unlock(long finished) {
        task = 0;
        granting = null;
        frozen = null;
        finishedTask = finished;
        names.clear();
        schemas.clear();
    }

    void freeze(Task.MoveSlots slots) {
        frozen = slots;
    }

    public boolean isFrozen(int slot) {
        return frozen != null && frozen.has(slot);
    }

    public boolean covers(SequenceName name) {
        return task != 0
                && (names.contains(name)
                        || schemas.containsKey(name.schema())
                        || (frozen != null && frozen.has(Slots.of(name.schema(), name.name()))));
    }

    /** Whether the locks block draws. Those of a GRANT or REVOKE do not. */
    boolean stopDraws() {
        return task != 0 && granting == null;
    }

    /** Whether the locks block new leases. Those of a REVOKE do, as a lease could outlast it. */
    boolean stopReservations() {
        return task != 0 && (granting == null || granting.change().revoke());
    }

    public @Nullable Granting granting() {
        return granting;
    }

    public boolean coversSchema(String schema) {
        return schemas.containsKey(schema);
    }

    public long task() {
        return task;
    }

    public long finishedTask() {
        return finishedTask;
    }

    void setFinishedTask(long finished) {
        finishedTask = finished;
    }

    public DroppedSchemas dropped() {
        return dropped;
    }

    /** The locked names, sorted. */
    public List<SequenceName> names() {
        return List.copyOf(names);
    }

    /** The locked schemas, by name. */
    public List<SchemaRef> schemas() {
        List<SchemaRef> refs = new ArrayList<>();
        schemas.forEach((name, id) -> refs.add(new SchemaRef(id, name)));
        return refs;
    }
}
