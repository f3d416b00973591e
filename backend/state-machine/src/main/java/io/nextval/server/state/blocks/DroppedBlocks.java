package io.nextval.server.state.blocks;

import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The log time at which the leases of a dropped sequence or schema expire, by name. The applying
 * thread only.
 *
 * <p>The answer to a CREATE or DROP of that name is held until then, because it may come from a
 * client that dropped the object and did not wait for the answer; see {@code
 * docs/internals/blocks.md}. When the table is full, the expiry of each further name applies to all
 * names. That can delay an answer needlessly, but never releases one too early.
 */
public final class DroppedBlocks<N extends Comparable<N>> {
    private record End<N extends Comparable<N>>(long untilMillis, N name) {}

    private final TreeMap<N, Long> untilByName = new TreeMap<>();

    /** The same entries, earliest expiry first. */
    private final TreeSet<End<N>> ends =
            new TreeSet<>(
                    Comparator.<End<N>>comparingLong(End::untilMillis).thenComparing(End::name));

    private long allUntilMillis;
    private long heapBytes;

    public void add(N name, long untilMillis, long nowMillis) {
        if (untilMillis <= nowMillis) {
            return;
        }
        Long before = untilByName.get(name);
        if (before == null && untilByName.size() >= StateLimits.DROPPED_BLOCKS_MAX) {
            allUntilMillis = Math.max(allUntilMillis, untilMillis);
        } else if (before == null || before < untilMillis) {
            untilByName.put(name, untilMillis);
            ends.add(new End<>(untilMillis, name));
            if (before != null) {
                ends.remove(new End<>(before, name));
            } else {
                heapBytes += heapBytes(name);
            }
        }
    }

    /** When the last lease for this name expires; 0 if there is none. */
    public long untilMillis(N name) {
        return Math.max(allUntilMillis, untilByName.getOrDefault(name, 0L));
    }

    /** Removes the expired leases. */
    public void forget(long nowMillis) {
        while (!ends.isEmpty() && ends.first().untilMillis() <= nowMillis) {
            untilByName.remove(ends.first().name());
            heapBytes -= heapBytes(ends.first().name());
            ends.pollFirst();
        }
        if (allUntilMillis <= nowMillis) {
            allUntilMillis = 0;
        }
    }

    /** The size of the entries, by {@link HeapBytes}. */
    public long heapBytes() {
        return heapBytes;
    }

    private long heapBytes(N name) {
        return HeapBytes.NAMED_ENTRY
                + (name instanceof SequenceName sequence
                        ? HeapBytes.characters(sequence)
                        : HeapBytes.characters(name.toString()));
    }

    public boolean isEmpty() {
        return untilByName.isEmpty() && allUntilMillis == 0;
    }

    public Map<N, Long> byName() {
        return untilByName;
    }

    /** The latest expiry among names that did not fit, which applies to all names; or 0. */
    public long allUntilMillis() {
        return allUntilMillis;
    }

    public void setAllUntilMillis(long untilMillis) {
        allUntilMillis = untilMillis;
    }
}
