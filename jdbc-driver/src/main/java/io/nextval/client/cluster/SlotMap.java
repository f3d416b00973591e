package io.nextval.client.cluster;

import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The owner of each slot. It stores runs, of which a cluster has few, because a node keeps a map
 * for each user of its PostgreSQL and HTTP ports. Immutable.
 */
final class SlotMap {
    private final int[] firstSlots;
    private final int[] lastSlots;
    private final GroupRoute[] owners;

    SlotMap(List<SlotRun> runs, IntFunction<GroupRoute> groups) {
        List<SlotRun> sorted =
                runs.stream().sorted(Comparator.comparingInt(SlotRun::firstSlot)).toList();
        firstSlots = sorted.stream().mapToInt(SlotRun::firstSlot).toArray();
        lastSlots = sorted.stream().mapToInt(SlotRun::lastSlot).toArray();
        owners = sorted.stream().map(run -> groups.apply(run.group())).toArray(GroupRoute[]::new);
    }

    /** Returns null if no run contains the slot. */
    @Nullable GroupRoute ownerOf(int slot) {
        int found = Arrays.binarySearch(firstSlots, slot);
        int run = found >= 0 ? found : -found - 2;
        return run >= 0 && slot <= lastSlots[run] ? owners[run] : null;
    }
}
