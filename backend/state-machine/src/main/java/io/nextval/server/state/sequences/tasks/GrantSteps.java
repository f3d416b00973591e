package io.nextval.server.state.sequences.tasks;

import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * A group's part of a GRANT or REVOKE on several sequences. The result of {@link #find} stays valid
 * until {@link #apply}, because locked sequences allow only draws, and capacity for the grants is
 * reserved. The applying thread only.
 */
final class GrantSteps {
    /** The effect of a GRANT or REVOKE on one sequence, which depends on the caller. */
    private enum Fate {
        CHANGED,
        /** The user may not change it, but has some privilege: a warning, as in PostgreSQL. */
        PASSED_OVER,
        DENIED
    }

    private final SequenceTable table;
    private final GrantChange change;
    private final long userId;

    /**
     * @param userId the user who must own the sequences; 0 for no check
     */
    GrantSteps(SequenceTable table, GrantChange change, long userId) {
        this.table = table;
        this.change = change;
        this.userId = userId;
    }

    private Fate fate(Access access) {
        if (userId == 0 || access.owner() == userId) {
            return Fate.CHANGED;
        }
        return access.allows(userId, Privileges.ON_SEQUENCE) ? Fate.PASSED_OVER : Fate.DENIED;
    }

    /** Prepares the change for sequences that the statement lists by name. */
    TaskFinding.GrantOnSequences named(List<Target> targets, long nowMillis) {
        List<Target> missing = new ArrayList<>();
        List<Sequence> existing = new ArrayList<>();
        for (Target target : new LinkedHashSet<>(targets)) {
            Sequence sequence = table.find(new SequenceName(target.schema(), target.name()));
            if (sequence == null) {
                missing.add(target);
            } else {
                existing.add(sequence);
            }
        }
        Found found = find(existing, nowMillis);
        return new TaskFinding.GrantOnSequences(
                missing,
                targets(found.denied),
                targets(found.passedOver),
                found.heldMillis,
                found.limit);
    }

    /** Prepares the change for all sequences of some schemas. */
    TaskFinding.GrantInSchemas all(Collection<Sequence> sequences, long nowMillis) {
        Found found = find(sequences, nowMillis);
        return new TaskFinding.GrantInSchemas(
                found.passedOver.size(),
                first(found.passedOver),
                first(found.denied),
                found.heldMillis,
                found.limit);
    }

    private static final class Found {
        final List<SequenceName> denied = new ArrayList<>();
        final List<SequenceName> passedOver = new ArrayList<>();
        long heldMillis;
        String limit = "";
    }

    private Found find(Collection<Sequence> sequences, long nowMillis) {
        Found found = new Found();
        SequenceName tooMany = null;
        // Removed grants are not subtracted, because additions may be applied before them.
        long more = 0;
        for (Sequence sequence : sequences) {
            Access access = sequence.access();
            switch (fate(access)) {
                case DENIED -> found.denied.add(sequence.name());
                case PASSED_OVER -> found.passedOver.add(sequence.name());
                case CHANGED -> {
                    Access changed = access.changed(change, Privileges.ON_SEQUENCE);
                    if (changed != null) {
                        more += Math.max(0, changed.grants().size() - access.grants().size());
                    } else if (tooMany == null
                            || SequenceName.BY_SCHEMA.compare(sequence.name(), tooMany) < 0) {
                        tooMany = sequence.name();
                    }
                    if (change.revoke()) {
                        found.heldMillis = Math.max(found.heldMillis, sequence.heldFor(nowMillis));
                    }
                }
            }
        }
        boolean fits = table.reserveGrants(more);
        if (tooMany != null) {
            found.limit = AccessRefusals.grantsOfObject("sequence " + tooMany.name());
        } else if (!fits) {
            found.limit = AccessRefusals.grantsOfGroup(table.group());
        } else if (!change.revoke() && more > 0 && !table.memory().isWithinBudget()) {
            found.limit = Refusals.noMemoryFor("more grants");
        }
        return found;
    }

    /** Reserves capacity for the change. Also needed after a restore, as snapshots omit it. */
    void reserve(Collection<Sequence> sequences) {
        find(sequences, 0);
    }

    /** Applies the change to the sequences that the user may change. */
    void apply(Collection<Sequence> sequences) {
        table.reserveGrants(0);
        for (Sequence sequence : sequences) {
            if (fate(sequence.access()) == Fate.CHANGED) {
                Access changed = sequence.access().changed(change, Privileges.ON_SEQUENCE);
                if (changed == null || !table.access(sequence, changed)) {
                    throw new BrokenStateException(
                            "the grants on " + sequence.name() + " exceed the reserved capacity");
                }
            }
        }
    }

    private static List<Target> first(List<SequenceName> names) {
        names.sort(SequenceName.BY_SCHEMA);
        return targets(names.subList(0, Math.min(names.size(), StateLimits.DEPENDENTS_NAMED_MAX)));
    }

    private static List<Target> targets(List<SequenceName> names) {
        return names.stream().map(name -> new Target(name.schema(), name.name())).toList();
    }
}
