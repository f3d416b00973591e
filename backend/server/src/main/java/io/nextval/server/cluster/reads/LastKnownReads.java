package io.nextval.server.cluster.reads;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceList;
import io.nextval.wire.SlotRun;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Reads this node's replicas as they are, without a quorum. The result may be stale, and may lack
 * sequences that were being moved, but has no name twice. Thread-safe. A read briefly waits for
 * each group's log, and up to 100 ms for a transfer to finish. It fails if a replica is marked as
 * differing.
 */
public final class LastKnownReads {
    private static final int REPEATS_MAX = 20;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ClusterView view;

    public LastKnownReads(ClusterView view) {
        this.view = view;
    }

    /** The sequences of each sequencer group, by the group's number. */
    public Map<Integer, SequenceList> sequences() {
        List<GroupReading<SequenceList>> readings = read(GroupState::sequenceList);
        boolean balanced = GroupReading.balance(readings) == 0;
        ToIntFunction<SequenceName> holder = holder(readings);
        Map<Integer, SequenceList> lists = new TreeMap<>();
        for (GroupReading<SequenceList> reading : readings) {
            lists.put(
                    reading.group(),
                    balanced
                            ? reading.value()
                            : new FilteredSequences(
                                    reading.value(),
                                    name -> holder.applyAsInt(name) == reading.group()));
        }
        return lists;
    }

    /** The results of the lookup for these sequences. */
    public <T> Map<SequenceName, T> named(Set<SequenceName> names, NameLookup<T> lookup) {
        List<GroupReading<Map<SequenceName, T>>> readings =
                read(state -> GroupReading.lookUp(state, names, lookup));
        ToIntFunction<SequenceName> holder = holder(readings);
        Map<SequenceName, T> found = new HashMap<>();
        for (GroupReading<Map<SequenceName, T>> reading : readings) {
            reading.value()
                    .forEach(
                            (name, value) -> {
                                if (holder.applyAsInt(name) == reading.group()) {
                                    found.put(name, value);
                                }
                            });
        }
        return found;
    }

    private <T> List<GroupReading<T>> read(Function<GroupState, T> reader) {
        for (int repeats = 0; ; repeats++) {
            List<GroupReading<T>> readings = new ArrayList<>();
            for (GroupReplica replica : view.replicas()) {
                if (replica.group() != GroupState.CATALOG_GROUP) {
                    readings.add(
                            replica.readStale(
                                    state -> GroupReading.of(state, reader.apply(state))));
                }
            }
            if (GroupReading.balance(readings) == 0 || repeats == REPEATS_MAX) {
                return readings;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private ToIntFunction<SequenceName> holder(List<? extends GroupReading<?>> readings) {
        Set<SequenceName> renamed = new HashSet<>();
        for (GroupReading<?> reading : readings) {
            if (GroupReading.balance(readings) != 0
                    && reading.transfer() instanceof Task.RenameSequence rename
                    && exists(GroupReading.name(rename.to()))) {
                renamed.add(GroupReading.name(rename.from()));
            }
        }
        List<SlotRun> map = view.slots();
        return name -> renamed.contains(name) ? -1 : holder(readings, map, name);
    }

    /**
     * The group whose copy counts: a frozen copy only if there is no other, and the slot map
     * decides between others. -1 if no group has the slot.
     */
    static int holder(
            List<? extends GroupReading<?>> readings, List<SlotRun> map, SequenceName name) {
        int holder = -1;
        boolean served = false;
        for (GroupReading<?> reading : readings) {
            if (reading.serves(name)) {
                holder =
                        !served || reading.group() == GroupReading.owner(map, name)
                                ? reading.group()
                                : holder;
                served = true;
            } else if (holder < 0 && reading.owns(name)) {
                holder = reading.group();
            }
        }
        return holder;
    }

    private boolean exists(SequenceName name) {
        return view.replicas().stream()
                .anyMatch(
                        replica ->
                                replica.readStale(
                                        state -> NameLookup.INFO.find(state, name) != null));
    }
}
