package io.nextval.server.soak.testbed;

import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/** The slot maps that nodes have reported, by {@link System#nanoTime}. Thread-safe. */
public final class SlotHistory {
    private final NavigableMap<Long, List<SlotRun>> maps = new ConcurrentSkipListMap<>();

    /** Ignores the empty map of a node that does not know the slots yet. */
    public void note(long nanos, List<SlotRun> slots) {
        if (!slots.isEmpty()) {
            maps.put(nanos, slots);
        }
    }

    /**
     * The groups that had one of these sequences, in the maps from the last one before this time to
     * the first one after it.
     *
     * @param names in the form {@code schema.name}
     */
    public SortedSet<Integer> groupsOf(List<String> names, long fromNanos, long untilNanos) {
        long first = Objects.requireNonNullElse(maps.floorKey(fromNanos), fromNanos);
        long last = Objects.requireNonNullElse(maps.ceilingKey(untilNanos), untilNanos);
        SortedSet<Integer> groups = new TreeSet<>();
        for (Map.Entry<Long, List<SlotRun>> map : maps.subMap(first, true, last, true).entrySet()) {
            for (String name : names) {
                int dot = name.indexOf('.');
                int slot = Slots.of(name.substring(0, dot), name.substring(dot + 1));
                groups.add(Slots.owner(map.getValue(), slot));
            }
        }
        return groups;
    }
}
