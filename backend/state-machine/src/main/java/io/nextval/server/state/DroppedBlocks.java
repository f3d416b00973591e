package io.nextval.server.state;

import io.nextval.server.state.memory.HeapBytes;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Until when drivers may hand out what they reserved of what was dropped since, by its name and in
 * log time. The applying thread only.
 *
 * <p>Whoever creates or drops something of that name is told so only then, see {@code
 * docs/decisions/blocks.md}: it may be the one who dropped it first, and did not wait for the
 * answer. When there are too many names, what comes on top counts for every name: that may hold
 * somebody for nothing, and lets nobody pass too early.
 */
public final class DroppedBlocks<N extends Comparable<N>> {
    private record End<N extends Comparable<N>>(long untilMillis, N name) {}

    private final TreeMap<N, Long> untilByName = new TreeMap<>();

    /** The same, the next to be over first. */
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

    /** Until when drivers may have blocks of this name; 0 if none are left. */
    public long untilMillis(N name) {
        return Math.max(allUntilMillis, untilByName.getOrDefault(name, 0L));
    }

    /** Forgets blocks that are over. */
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

    /** What the entries count in {@link HeapBytes}. */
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

    /** For the names that there was no room for, and so for all; 0 if there are none. */
    public long allUntilMillis() {
        return allUntilMillis;
    }

    public void setAllUntilMillis(long untilMillis) {
        allUntilMillis = untilMillis;
    }
}
