package io.nextval.server.cli.recovery;

import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Completes or undoes the renames that the newest copies of their two slots do not both reflect.
 * Otherwise a sequence would exist under both names and issue its numbers twice, or under neither.
 *
 * <p>The constructor plans on the states as the logs left them. {@link #apply} then repeats the
 * renames in their order, on the slots that lack them.
 */
final class RenameRepair {
    private static final long UNKNOWN_ID = 0;

    /** The newest export of the sequence that has a name since some version; null for none. */
    private static final class Saved {
        final long version;
        final byte @Nullable [] export;

        Saved(long version, byte @Nullable [] export) {
            this.version = version;
            this.export = export;
        }
    }

    /**
     * @param sequenceId the sequence's id under its old name, if a log shows it
     */
    private record Step(
            long task, Task.RenameSequence rename, boolean commit, long sequenceId, Saved saved) {}

    private final SlotOwners slots;
    private final TransferHistory history;
    private final TransferAudit audit;
    private final Map<Target, Saved> saved = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** The names under which a repair has installed a sequence, which gave it a new id. */
    private final Set<Target> installed = new HashSet<>();

    RenameRepair(SlotOwners slots, TransferHistory history, TransferAudit audit) {
        this.slots = slots;
        this.history = history;
        this.audit = audit;
        for (TransferHistory.Entry entry : history.entries()) {
            if (entry.transfer() instanceof Task.RenameSequence rename) {
                plan(entry, rename, history.export(entry.task()));
            }
        }
    }

    private void plan(
            TransferHistory.Entry entry, Task.RenameSequence rename, byte @Nullable [] export) {
        long id = export == null ? UNKNOWN_ID : OfflineTransfers.sequenceId(export);
        boolean commit = commits(entry, rename, id);
        if (!commit && export == null) {
            return;
        }
        long version = SlotCopy.versionOf(entry.task());
        Saved state = new Saved(version, export == null ? olderExport(rename, version) : export);
        saved.put(rename.from(), new Saved(version, null));
        saved.put(commit ? rename.to() : rename.from(), state);
        steps.add(new Step(entry.task(), rename, commit, id, state));
    }

    /** Where no log proves the outcome, chooses the one that cannot lose the sequence. */
    private boolean commits(TransferHistory.Entry entry, Task.RenameSequence rename, long id) {
        if (entry.committed() != null || audit.provesCommit(entry.task())) {
            return entry.isCommitted() || audit.provesCommit(entry.task());
        }
        SlotCopy source = slots.newest(rename.from());
        SlotCopy target = slots.newest(rename.to());
        boolean sourceEnded = source.isAfter(entry.task());
        boolean targetEnded = target.isAfter(entry.task());
        if (sourceEnded != targetEnded && audit.provesAllCommits()) {
            return false;
        }
        boolean commit;
        if (sourceEnded) {
            commit = !is(find(source.state(), rename.from()), id);
        } else {
            commit =
                    entry.presumed() && (!targetEnded || find(target.state(), rename.to()) != null);
        }
        warnings.add(
                "the logs do not show how the rename of "
                        + text(rename)
                        + " ended, so it counts as "
                        + (commit ? "committed" : "aborted")
                        + "; check both names, and if both are the same sequence, drop the one that is behind");
        return commit;
    }

    /** The newest state of a sequence from before a rename whose own export no log has. */
    private byte @Nullable [] olderExport(Task.RenameSequence rename, long version) {
        Target name = rename.from();
        Saved known = saved.getOrDefault(name, new Saved(0, null));
        return slots.copiesOf(Slots.of(name.schema(), name.name()))
                .filter(copy -> copy.version() > known.version && copy.version() < version)
                .filter(copy -> find(copy.state(), name) != null)
                .findFirst()
                .map(copy -> new OfflineTransfers(copy.state()).export(rename))
                .orElse(known.export);
    }

    /** Changes the groups, after {@link SlotOwners#apply}. */
    void apply(EarlierPositions earlier) {
        for (Step step : steps) {
            Target from = step.rename().from();
            Target to = step.commit() ? step.rename().to() : from;
            boolean sourceLacks = !slots.newest(from).isAfter(step.task());
            boolean targetLacks = !slots.newest(to).isAfter(step.task());
            long id = installed.contains(from) ? UNKNOWN_ID : step.sequenceId();
            if (sourceLacks && is(find(slots.owner(from), from), id)) {
                discard(from, step.task(), earlier);
            }
            boolean exists = !targetLacks || install(step, to, earlier);
            if (step.commit()) {
                // After a task that no log shows, another sequence may have the name. Earlier
                // positions are not needed then: the target has finished the rename, so all
                // entries before it were committed.
                boolean tracked =
                        targetLacks || history.covers(step.task(), slots.newest(to).seenTask());
                earlier.renamed(step.task(), name(from), tracked ? name(to) : null);
                if (exists && (sourceLacks || targetLacks)) {
                    notes.add("the rename of " + text(step.rename()) + " is completed");
                }
            }
        }
    }

    private boolean install(Step step, Target to, EarlierPositions earlier) {
        byte[] export = step.saved().export;
        if (export == null) {
            warnings.add(
                    "no data directory has the sequence that was renamed from "
                            + text(step.rename())
                            + "; add another survivor with --with, or create it again afterwards,"
                            + " with a START beyond its last number");
            return false;
        }
        if (find(slots.owner(to), to) != null) {
            discard(to, step.task(), earlier);
            warnings.add(
                    "an earlier sequence "
                            + name(to).qualified()
                            + " is replaced, because lost entries dropped or renamed it");
        }
        new OfflineTransfers(slots.owner(to))
                .install(
                        new Task.RenameSequence(step.rename().from(), to, 0, false, false), export);
        installed.add(to);
        return true;
    }

    private void discard(Target name, long task, EarlierPositions earlier) {
        GroupState owner = slots.owner(name);
        earlier.add(owner, SlotCopy.versionOf(task) - 1, name(name)::equals);
        new OfflineTransfers(owner).discard(name(name));
    }

    private static @Nullable SequenceInfo find(GroupState state, Target name) {
        return state.sequenceInfo(name.schema(), name.name());
    }

    private static boolean is(@Nullable SequenceInfo found, long id) {
        return found != null && (id == UNKNOWN_ID || found.id() == id);
    }

    private static SequenceName name(Target target) {
        return new SequenceName(target.schema(), target.name());
    }

    private static String text(Task.RenameSequence rename) {
        return name(rename.from()).qualified() + " to " + name(rename.to()).qualified();
    }

    /** What was repaired, for the operator. */
    List<String> notes() {
        return notes;
    }

    /** What the operator must check. */
    List<String> warnings() {
        return warnings;
    }
}
