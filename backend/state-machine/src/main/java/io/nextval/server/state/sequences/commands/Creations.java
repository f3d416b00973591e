package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.DefinitionCheck;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.Access;
import io.nextval.sql.model.SequenceDefinition;

import java.util.ArrayList;
import java.util.List;

/**
 * Creates sequences, singly or as a batch. For a batch, {@link #free} finds those that can be
 * created without an error or notice. Their names are then locked, so that {@link #make} cannot
 * fail. The applying thread only.
 */
public final class Creations {
    private final SequenceTable table;
    private final long owner;
    private final long nowMillis;

    /**
     * @param owner the user id that owns the new sequences; 0 for no owner
     */
    public Creations(SequenceTable table, long owner, long nowMillis) {
        this.table = table;
        this.owner = owner;
        this.nowMillis = nowMillis;
    }

    /**
     * The definition that a command creates. CACHE with ORDER gives leader blocks only from the
     * entry on that has the cluster version for them, so earlier entries keep their effect. With
     * LOADING it stays strict, which is what the dumps of earlier releases mean by it.
     */
    static SequenceDefinition asCreated(SequenceDefinition requested, SequenceTable table) {
        return requested.withLeaderBlocks(table.knowsLeaderBlocks() && !requested.loading());
    }

    /**
     * Finds the sequences whose creation would neither fail nor give a notice, except the one about
     * leader blocks, which a batch omits.
     */
    public TaskFinding.CreateSequences free(List<NewSequence> sequences) {
        List<Target> free = new ArrayList<>();
        long held = 0;
        long bytes = 0;
        int capacity = table.limits().sequences() - table.size();
        for (NewSequence sequence : sequences) {
            SequenceName name = name(sequence);
            SequenceDefinition definition = asCreated(sequence.definition(), table);
            long more = HeapBytes.sequence(name, definition);
            if (table.look(name) == null
                    && table.memory().hasRoom(bytes + more)
                    && free.size() < capacity
                    && table.hasIdsLeft(slot(name))
                    && DefinitionCheck.problemOf(definition) == null
                    && (!definition.ordered()
                            || definition.cache() <= 1
                            || definition.leaderBlocks())
                    && table.droppedNumbers().notice(name, definition, false) == null) {
                free.add(sequence.target());
                bytes += more;
                held = Math.max(held, table.droppedBlocks().untilMillis(name) - nowMillis);
            }
        }
        return new TaskFinding.CreateSequences(free, held);
    }

    /** Creates all of them. One that already exists was created by the same command. */
    public void make(List<NewSequence> sequences) {
        for (NewSequence sequence : sequences) {
            SequenceName name = name(sequence);
            if (table.look(name) == null) {
                make(table.nextId(slot(name)), name, asCreated(sequence.definition(), table));
            }
        }
    }

    /** Creates a sequence, which inherits the unexpired leases of a dropped one with its name. */
    void make(long id, SequenceName name, SequenceDefinition definition) {
        Access access = Access.ownedBy(owner);
        Sequence sequence =
                table.sequence(id, name, definition, definition.start(), false, 0, null, access);
        sequence.setBlockUntilMillis(table.droppedBlocks().untilMillis(name));
        table.put(sequence);
        table.exhaustionMarks().moved(sequence, 0, nowMillis);
    }

    private static SequenceName name(NewSequence sequence) {
        return new SequenceName(sequence.target().schema(), sequence.target().name());
    }

    private static int slot(SequenceName name) {
        return Slots.of(name.schema(), name.name());
    }
}
