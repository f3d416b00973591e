package io.nextval.server.cluster.reads;

import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A value that was read from a sequencer group, and what the group owned at the same log entry.
 *
 * @param balance see {@link GroupState#transferBalance}
 * @param transfer the unfinished transfer in which the group takes part; null if there is none
 */
record GroupReading<T>(
        int group, long balance, List<SlotRun> slots, Task.@Nullable Transfer transfer, T value) {

    static <T> GroupReading<T> of(GroupState state, T value) {
        return new GroupReading<>(
                state.group(),
                state.transferBalance(),
                state.ownedSlots(),
                state.currentTransfer(),
                value);
    }

    /** Looks up those of the names whose slots the group owns. */
    static <T> Map<SequenceName, T> lookUp(
            GroupState state, Collection<SequenceName> names, NameLookup<T> lookup) {
        Map<SequenceName, T> found = new HashMap<>();
        for (SequenceName name : names) {
            T value = owner(state.ownedSlots(), name) < 0 ? null : lookup.find(state, name);
            if (value != null) {
                found.put(name, value);
            }
        }
        return found;
    }

    /** The group to which a slot map gives the name; -1 for none. */
    static int owner(List<SlotRun> map, SequenceName name) {
        return Slots.owner(map, Slots.of(name.schema(), name.name()));
    }

    /** The sum of the balances; 0 if these states have each sequence exactly once. */
    static long balance(List<? extends GroupReading<?>> readings) {
        return readings.stream().mapToLong(GroupReading::balance).sum();
    }

    boolean owns(SequenceName name) {
        return owner(slots, name) >= 0;
    }

    /** Whether the group owns the name, and no other group can be serving its sequence already. */
    boolean serves(SequenceName name) {
        boolean frozen =
                transfer instanceof Task.RenameSequence rename
                        ? name.equals(name(rename.from()))
                        : transfer instanceof Task.MoveSlots move
                                && move.from() == group
                                && move.has(Slots.of(name.schema(), name.name()));
        return !frozen && owns(name);
    }

    static SequenceName name(Target target) {
        return new SequenceName(target.schema(), target.name());
    }
}
