package io.nextval.server.cli.recovery;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Positions that sequences had before the state that a recovery keeps: before a change that may not
 * have been committed, in another group, or under another name. A sequence continues from the
 * furthest of them, which is right whether or not the later change counted.
 */
final class EarlierPositions {
    /**
     * @param version when the sequence had its name, see {@link SlotCopy#version}
     */
    private record Seen(long version, int group, SequenceInfo info, List<CounterList> counters) {}

    /**
     * @param to null if the logs lose track of the sequence there
     */
    private record Rename(long version, @Nullable SequenceName to) {}

    /** By sequence id, which a move keeps and a rename changes. */
    private final Map<Long, Seen> byId = new HashMap<>();

    private final Map<SequenceName, List<Rename>> renames = new HashMap<>();

    /** The slots in which the logs lose track of the names, by the version of their move. */
    private final NavigableMap<Long, BitSet> untracked = new TreeMap<>();

    /** Remembers where some sequences of a group are now. */
    void add(GroupState state, long version, Predicate<SequenceName> which) {
        SequenceList list = state.sequenceList();
        list.forEach(
                state.logTimeMillis(),
                info -> {
                    if (info.counters() == null && which.test(info.fullName())) {
                        add(new Seen(version, state.group(), info, List.of()));
                    }
                });
        list.counters(which)
                .forEach(
                        one -> add(new Seen(version, state.group(), one.sequence(), List.of(one))));
    }

    void addAll(EarlierPositions other) {
        other.byId.values().forEach(this::add);
    }

    private void add(Seen seen) {
        byId.merge(
                seen.info().id(),
                seen,
                (a, b) ->
                        new Seen(
                                Math.max(a.version(), b.version()),
                                a.version() > b.version() ? a.group() : b.group(),
                                isFurther(a.info(), b.info()) ? a.info() : b.info(),
                                Stream.concat(a.counters().stream(), b.counters().stream())
                                        .toList()));
    }

    /**
     * Records a committed rename.
     *
     * @param to null to forget the positions from before the rename
     */
    void renamed(long task, SequenceName from, @Nullable SequenceName to) {
        renames.computeIfAbsent(from, name -> new ArrayList<>())
                .add(new Rename(SlotCopy.versionOf(task), to));
    }

    /** Forgets the positions that the sequences of some slots had before their move. */
    void movedOutOfSight(long task, BitSet slots) {
        if (!slots.isEmpty()) {
            untracked.put(SlotCopy.versionOf(task), slots);
        }
    }

    /** All positions, by the names that their sequences have after the renames. */
    Map<SequenceName, Positions> byFinalName() {
        Map<SequenceName, Positions> byName = new HashMap<>();
        for (Seen seen : byId.values()) {
            Rename last = lastRename(seen.info().fullName(), seen.version());

            SequenceName to = last.to();
            if (to == null) {
                continue;
            }
            Positions positions = byName.computeIfAbsent(to, name -> new Positions());
            positions.seen.add(seen);
            if (last.version() != seen.version()) {
                positions.renamedIds.add(seen.info().id());
            }
        }
        return byName;
    }

    private Rename lastRename(SequenceName first, long firstVersion) {
        Rename last = new Rename(firstVersion, first);
        for (Rename next = after(last); next != null; next = after(last)) {
            last = next;
        }
        return last;
    }

    private @Nullable Rename after(Rename last) {
        SequenceName name = last.to();
        if (name == null) {
            return null;
        }
        int slot = Slots.of(name.schema(), name.name());
        return Stream.concat(
                        renames.getOrDefault(name, List.of()).stream(),
                        untracked.entrySet().stream()
                                .filter(move -> move.getValue().get(slot))
                                .map(move -> new Rename(move.getKey(), null)))
                .filter(rename -> rename.version() > last.version())
                .min(Comparator.comparingLong(Rename::version))
                .orElse(null);
    }

    private static boolean isFurther(SequenceInfo a, SequenceInfo b) {
        if (a.lastValue() == b.lastValue()) {
            return a.isCalled() && !b.isCalled();
        }
        boolean ascending = b.definition().increment() > 0;
        return ascending == (a.lastValue() > b.lastValue());
    }

    /** The earlier positions under one name. */
    static final class Positions {
        private final List<Seen> seen = new ArrayList<>();
        private final Set<Long> renamedIds = new HashSet<>();

        /**
         * Returns the positions that may belong to this sequence. One with another id in a former
         * group of the slot does not: that sequence was dropped or renamed, perhaps in entries that
         * a snapshot hides.
         */
        Positions of(SequenceInfo now, int group) {
            Positions own = new Positions();
            for (Seen one : seen) {
                long id = one.info().id();
                if (one.group() == group || id == now.id() || renamedIds.contains(id)) {
                    own.seen.add(one);
                }
            }
            return own;
        }

        /** The same sequence, at the furthest of its positions. */
        SequenceInfo furthest(SequenceInfo now) {
            SequenceInfo furthest = now;
            for (Seen one : seen) {
                if (!now.definition().cycle() && isFurther(one.info(), furthest)) {
                    furthest = now.at(one.info().lastValue(), one.info().isCalled());
                }
            }
            return furthest;
        }

        List<CounterList> counters() {
            return seen.stream().flatMap(one -> one.counters().stream()).toList();
        }
    }
}
