package io.nextval.server.state.sequences;

import io.nextval.server.state.HeapBytes;
import io.nextval.server.state.PagedTable;
import io.nextval.server.state.SequenceMemory;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.keys.Keys;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the sequences of a group that use most memory. Made by the applying thread; {@link #find}
 * is for any one thread.
 *
 * <p>Keys are not counted by sequence, but their hashes spread them evenly over the segments of the
 * table, so some segments are a fair sample.
 */
public final class LargestSequences {
    private static final int SAMPLED_KEYS = 16_384;

    private final PagedTable.View<Sequence> sequences;
    private final Map<Integer, Integer> sampledByHistory = new HashMap<>();
    private final int sampledSegments;

    public LargestSequences(SequenceTable table) {
        sequences = table.view();
        KeyTable keys = table.keys().table();
        long wanted = (long) KeyTable.SEGMENTS * SAMPLED_KEYS / Math.max(keys.size(), SAMPLED_KEYS);
        sampledSegments = (int) Math.max(1, wanted);
        keys.look(
                0,
                sampledSegments,
                (high, low, value, mark) ->
                        sampledByHistory.merge(Keys.historyOf(mark), 1, Integer::sum));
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

    private long bytes(Sequence sequence) {
        long sampled = sampledByHistory.getOrDefault(sequence.keyHistory(), 0);
        Accounts accounts = sequence.accounts();
        return HeapBytes.sequence(sequence.name(), accounts != null)
                + HeapBytes.text(sequence.comment())
                + (long) sequence.access().grants().size() * HeapBytes.GRANT
                + sampled * KeyTable.SEGMENTS / sampledSegments * HeapBytes.KEY
                + (accounts == null ? 0 : accounts.heapBytes());
    }
}
