package io.nextval.server.state.sequences.reads;

import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.view.SequenceMemory;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the sequences of a group that use most memory. Created on the applying thread; {@link
 * #find} may run on another.
 */
public final class LargestSequences {
    private final PagedTable.View<Sequence> sequences;

    public LargestSequences(SequenceTable table) {
        sequences = table.view();
    }

    /** At most {@code count} sequences, the largest first. */
    public List<SequenceMemory> find(int count) {
        List<SequenceMemory> found = new ArrayList<>();
        for (Sequence sequence : sequences) {
            long bytes = bytes(sequence);
            if (found.size() < count || bytes > found.get(count - 1).bytes()) {
                found.add(new SequenceMemory(sequence.info(0), bytes));
                found.sort(SequenceMemory.LARGEST_FIRST);
                if (found.size() > count) {
                    found.remove(count);
                }
            }
        }
        return found;
    }

    private static long bytes(Sequence sequence) {
        return HeapBytes.sequence(sequence.name(), sequence.definition())
                + HeapBytes.text(sequence.comment())
                + (long) sequence.access().grants().size() * HeapBytes.GRANT
                + Quotas.bytes(sequence);
    }
}
