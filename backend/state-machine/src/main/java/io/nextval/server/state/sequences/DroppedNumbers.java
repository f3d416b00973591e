package io.nextval.server.state.sequences;

import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The last values of recently dropped sequences, by name. Creating a sequence with the same name
 * gives a notice that explains how to continue after the issued numbers. The applying thread only,
 * except for methods marked thread-safe.
 *
 * <p>Nodes of the first release do not record these values, so a group starts to record them only
 * after a log entry enables it.
 */
public final class DroppedNumbers {
    /**
     * The furthest number that any sequence with this name reached.
     *
     * @param increment the increment of the sequence that reached it
     * @param droppedMillis when the last of these sequences was dropped, in log time
     */
    public record Reached(long lastValue, long increment, long droppedMillis) {

        /** The further of the two, with this drop time; this one if their directions differ. */
        private Reached orFarther(Reached before) {
            boolean farther =
                    increment > 0 ? before.lastValue > lastValue : before.lastValue < lastValue;
            return farther && sameWay(before.increment)
                    ? new Reached(before.lastValue, before.increment, droppedMillis)
                    : this;
        }

        private boolean sameWay(long otherIncrement) {
            return increment > 0 == otherIncrement > 0;
        }

        /** The number at this distance after the last value, in the sequence's direction. */
        private BigInteger after(BigInteger distance) {
            BigInteger last = BigInteger.valueOf(lastValue);
            return increment > 0 ? last.add(distance) : last.subtract(distance);
        }
    }

    /** The name whose sequence was dropped longest ago comes first. */
    private final LinkedHashMap<SequenceName, Reached> byName = new LinkedHashMap<>();

    private volatile boolean remembers;
    private long heapBytes;

    /** Enables recording. */
    public void remember() {
        remembers = true;
    }

    /** Whether recording is enabled. Thread-safe. */
    public boolean remembers() {
        return remembers;
    }

    /**
     * @param bytesMax beyond this size, older names are evicted so that the memory does not grow
     * @param thorough false to record only a last value that was issued, as release 0.2.0 did
     */
    void add(Sequence dropped, boolean thorough, long nowMillis, long bytesMax) {
        Long reached =
                thorough
                        ? reached(dropped)
                        : dropped.isCalled() ? (Long) dropped.lastValue() : null;
        if (remembers && reached != null) {
            long increment = dropped.definition().increment();
            add(dropped.name(), new Reached(reached, increment, nowMillis), bytesMax);
        }
    }

    /** The furthest number that the sequence or a counter has passed; null if there is none. */
    private static @Nullable Long reached(Sequence sequence) {
        SequenceDefinition definition = sequence.definition();
        Grid values = new Grid(definition.start(), definition.increment());
        Counters counters = sequence.counters();
        if (counters == null) {
            return sequence.isCalled()
                    ? (Long) sequence.lastValue()
                    : values.before(sequence.lastValue());
        }
        // CLOSE BEFORE frees counters, which have issued their first value at least.
        Long furthest = counters.closedBefore() == Days.NONE ? null : (Long) definition.start();
        for (Counter counter : counters.all()) {
            Long last =
                    counter.isCalled()
                            ? (Long) counter.lastValue()
                            : values.before(counter.lastValue());
            if (last != null
                    && (furthest == null
                            || !Positions.hasPassed(
                                    furthest, true, definition.increment(), last))) {
                furthest = last;
            }
        }
        return furthest;
    }

    public void add(SequenceName name, Reached reached, long bytesMax) {
        long allowed = Math.max(heapBytes, bytesMax);
        Reached before = remove(name);
        put(name, before == null ? reached : reached.orFarther(before));
        while (byName.size() > StateLimits.DROPPED_NUMBERS_MAX || heapBytes > allowed) {
            remove(byName.keySet().iterator().next());
        }
    }

    public void removeIf(Predicate<SequenceName> which) {
        byName.keySet().stream().filter(which).toList().forEach(this::remove);
    }

    /** Adds a name as the newest; false if it was already present. */
    boolean put(SequenceName name, Reached reached) {
        heapBytes += heapBytes(name);
        return byName.put(name, reached) == null;
    }

    private @Nullable Reached remove(SequenceName name) {
        Reached removed = byName.remove(name);
        heapBytes -= removed == null ? 0 : heapBytes(name);
        return removed;
    }

    /** The size of the names, by {@link HeapBytes}. */
    long heapBytes() {
        return heapBytes;
    }

    private static long heapBytes(SequenceName name) {
        return HeapBytes.NAMED_ENTRY + HeapBytes.characters(name);
    }

    /** Removes the entries whose retention time has passed. */
    public void forget(long nowMillis) {
        while (!byName.isEmpty()) {
            Map.Entry<SequenceName, Reached> oldest = byName.entrySet().iterator().next();
            if (!isOver(oldest.getValue().droppedMillis(), nowMillis)) {
                return;
            }
            remove(oldest.getKey());
        }
    }

    static boolean isOver(long droppedMillis, long nowMillis) {
        return BlockLeases.until(droppedMillis, StateLimits.DROPPED_NUMBERS_RETENTION_MILLIS)
                <= nowMillis;
    }

    /**
     * The notice for the creation of this sequence; null if it cannot repeat a number.
     *
     * @param thorough false for the text of release 0.2.0, which advises RESTART for counters too
     */
    public @Nullable NoticeText notice(
            SequenceName name, SequenceDefinition created, boolean thorough) {
        Reached reached = byName.get(name);
        if (reached == null || !reached.sameWay(created.increment())) {
            return null;
        }
        BigInteger start = BigInteger.valueOf(created.start());
        BigInteger step = BigInteger.valueOf(reached.increment()).abs();
        int order = start.compareTo(reached.after(step));
        if (reached.increment() > 0 ? order >= 0 : order <= 0) {
            return null;
        }
        if (thorough && created.numbering().hasCounters()) {
            return new NoticeText(
                    SqlState.SUCCESSFUL_COMPLETION,
                    "the counters of sequence \""
                            + name.display()
                            + "\" start at "
                            + created.start()
                            + ", but a dropped sequence of this name had reached "
                            + reached.lastValue()
                            + "; to continue from there, set them with ALTER SEQUENCE … ADVANCE COUNTERS");
        }
        // An application may use all numbers between two draws, so skip the longer step.
        BigInteger next = reached.after(step.max(BigInteger.valueOf(created.increment()).abs()));
        boolean possible =
                next.compareTo(BigInteger.valueOf(created.minValue())) >= 0
                        && next.compareTo(BigInteger.valueOf(created.maxValue())) <= 0;
        return new NoticeText(
                SqlState.SUCCESSFUL_COMPLETION,
                "sequence \""
                        + name.display()
                        + "\" begins at "
                        + created.start()
                        + ", but one of this name that was dropped had come to "
                        + reached.lastValue()
                        + (possible ? "; to go on behind it: " + restart(name, next) : ""));
    }

    private static String restart(SequenceName name, BigInteger next) {
        return "ALTER SEQUENCE "
                + Identifier.quoteIfNeeded(name.schema())
                + '.'
                + Identifier.quoteIfNeeded(name.name())
                + " RESTART WITH "
                + next;
    }

    /** All names, in the order of a snapshot. */
    public Map<SequenceName, Reached> byName() {
        return byName;
    }
}
