package io.nextval.server.cli.backup.position;

import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.OrderedSequence;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;

/**
 * Where a sequence or its counters continue if their source may have issued more numbers than it
 * shows. Dumps, imports, restores, recoveries and reconciliations all follow it. Only documents can
 * make the margin unnecessary, see {@code ContinuationRule}. Pure.
 *
 * @param settings those of the source
 * @param margin how many values the source may have issued from each counter since it was read
 */
public record PositionRule(SequenceDefinition definition, CounterSettings settings, long margin) {
    /** The rule for a sequence without counters. */
    public PositionRule(SequenceDefinition definition, long margin) {
        this(definition, CounterSettings.NONE, margin);
    }

    /** Two margins in a row, limited to 64 bits. */
    public static long sum(long margin, long more) {
        return margin + Math.min(more, Long.MAX_VALUE - margin);
    }

    /** Whether the whole period of a date is closed, so that its counters issue nothing more. */
    public boolean isClosed(int day) {
        return settings.isPeriodClosed(definition.numbering(), day);
    }

    /** Where a sequence without counters continues. */
    public Position continued(long lastValue, boolean called) {
        return Position.of(definition, lastValue, called, margin);
    }

    /** Where a counter continues: after the margin, unless its period is closed. */
    public AdvanceCounters.Position continued(AdvanceCounters.Position known) {
        return skip(known, isClosed(known.day()) ? 0 : margin);
    }

    /** The most values that a leader or a driver takes as one block; 0 for a strict sequence. */
    public long blockMax() {
        return switch (definition.strictness()) {
            case STRICT -> 0;
            case ORDERED ->
                    Math.min(
                            definition.cache(),
                            Math.abs(OrderedSequence.BLOCK_DISTANCE_MAX / definition.increment()));
            case CACHED -> definition.cache();
        };
    }

    /**
     * Where a recovered sequence without counters continues. It also skips one block, which a
     * single lost log entry may have reserved.
     */
    public Position recovered(long lastValue, boolean called) {
        long block = blockMax();
        long last = withinBounds(lastValue);
        return Position.of(definition, last, called || last != lastValue, sum(margin, block));
    }

    /**
     * Takes the margin off a position. It stays, which is safe, if the sequence cycles or is
     * exhausted.
     */
    public AdvanceCounters.Position withoutMargin(AdvanceCounters.Position at) {
        return definition.cycle() || CounterPositions.next(definition, at) == null
                ? at
                : new AdvanceCounters.Position(
                        at.series(),
                        at.day(),
                        at.value() - margin * definition.increment(),
                        at.called());
    }

    /** Moves a position past a number that was issued after it was read. Adds no margin. */
    public AdvanceCounters.Position past(AdvanceCounters.Position known, long issued) {
        Long next = CounterPositions.next(definition, known);
        Long reached =
                next == null || definition.cycle() || issued != withinBounds(issued)
                        ? null
                        : new Grid(next, definition.increment()).upTo(issued);
        return reached == null
                ? known
                : new AdvanceCounters.Position(known.series(), known.day(), reached, true);
    }

    /** Whether the margin covers all remaining values of a counter. */
    public boolean exhausts(AdvanceCounters.Position known) {
        return CounterPositions.next(definition, known) != null
                && CounterPositions.next(definition, continued(known)) == null;
    }

    /** Where the source would have begun a counter that it does not list. */
    public AdvanceCounters.Position unlisted(String series, int day) {
        return afterStart(series, day, settings.skip());
    }

    /** Where a counter continues that the source does not list. */
    public AdvanceCounters.Position continuedUnlisted(String series, int day) {
        return afterStart(series, day, newCountersSkip());
    }

    /** The source may have begun any counter, so new ones skip the margin too. Margins add up. */
    public long newCountersSkip() {
        return sum(settings.skip(), margin);
    }

    /** Whether {@link #newCountersSkip} covers all values of a new counter. */
    public boolean exhaustsNewCounters() {
        return Position.of(definition, definition.start(), false, newCountersSkip()).ended();
    }

    private AdvanceCounters.Position afterStart(String series, int day, long count) {
        return skip(
                new AdvanceCounters.Position(series, day, definition.start(), count > 0),
                Math.max(0, count - 1));
    }

    /** The same counter further on, or exhausted if it has fewer values left. */
    private AdvanceCounters.Position skip(AdvanceCounters.Position from, long count) {
        long last = withinBounds(from.value());
        Position to = Position.of(definition, last, false, count);
        boolean called = from.called() || to.ended() || last != from.value();
        return new AdvanceCounters.Position(from.series(), from.day(), to.value(), called);
    }

    private long withinBounds(long value) {
        return Math.max(definition.minValue(), Math.min(definition.maxValue(), value));
    }
}
