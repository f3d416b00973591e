package io.nextval.server.state.sequences;

import io.nextval.server.command.Finding;
import io.nextval.server.command.NewSequence;
import io.nextval.server.command.Target;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.Slots;
import io.nextval.server.state.StateLimits;
import io.nextval.server.state.access.Access;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.sql.SequenceDefinition;

import java.util.ArrayList;
import java.util.List;

/**
 * Makes the sequences of a group, one or several at once. Of several, {@link #free} says which can
 * be made without a word, and their names are locked from then on, so that {@link #make} cannot
 * fail. The applying thread only.
 */
final class Creations {
    private final SequenceTable table;
    private final long owner;
    private final long nowMillis;

    /**
     * @param owner who owns what is made; 0 for nobody
     */
    Creations(SequenceTable table, long owner, long nowMillis) {
        this.table = table;
        this.owner = owner;
        this.nowMillis = nowMillis;
    }

    /** Those whose creation would neither fail nor give a notice. */
    Finding free(List<NewSequence> sequences) {
        List<Target> free = new ArrayList<>();
        long held = 0;
        long bytes = 0;
        int room = StateLimits.SEQUENCES_PER_GROUP_MAX - table.size();
        for (NewSequence sequence : sequences) {
            SequenceName name = name(sequence);
            SequenceDefinition definition = sequence.definition();
            long more = HeapBytes.sequence(name, definition);
            if (table.look(name) == null
                    && table.memory().hasRoom(bytes + more)
                    && free.size() < room
                    && table.hasIdsLeft(slot(name))
                    && DefinitionCheck.problemOf(definition) == null
                    && (!definition.ordered() || definition.cache() <= 1)
                    && table.droppedNumbers().notice(name, definition, false) == null) {
                free.add(sequence.target());
                bytes += more;
                held = Math.max(held, table.droppedBlocks().untilMillis(name) - nowMillis);
            }
        }
        return new Finding(free.size(), free, List.of(), held);
    }

    /** Makes all of them; one that is there already was made by the same order. */
    void make(List<NewSequence> sequences) {
        for (NewSequence sequence : sequences) {
            SequenceName name = name(sequence);
            if (table.look(name) == null) {
                make(table.nextId(slot(name)), name, sequence.definition());
            }
        }
    }

    /** Makes one; drivers may still have blocks of an earlier one of this name. */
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
