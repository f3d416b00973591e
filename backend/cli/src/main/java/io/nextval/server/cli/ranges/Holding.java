package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.RangeRecord;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * The state of a database's sequence at one moment.
 *
 * @param isNew whether it was created after another sequence of its database had got a range
 * @param now the time of the database's clock
 */
record Holding(Member member, Settings settings, Position position, boolean isNew, Instant now) {
    /** What only DDL changes. */
    record Settings(
            long start, Span bounds, long increment, boolean cycle, @Nullable String comment) {}

    /** The columns {@code last_value} and {@code is_called} of the sequence itself. */
    record Position(long value, boolean called) {
        /** Returns the least value that the sequence has not issued. */
        long unused() {
            return called ? Sizes.plus(value, 1) : value;
        }
    }

    @Nullable RangeRecord record() {
        return RangeRecord.of(settings.comment());
    }

    boolean isPending() {
        return settings.comment() != null && settings.comment().contains(RangeRecord.PENDING);
    }

    boolean isHolder() {
        RangeRecord record = record();
        return record != null && member.site().holds(record);
    }

    /**
     * Returns the range that it draws from, rightly or not; null if it has none. Tools copy the
     * bounds without the comment, so a range also shows in their shape.
     */
    @Nullable Span claim() {
        RangeRecord record = record();
        return record != null ? new Span(record.first(), record.last()) : rangeOfBounds();
    }

    private @Nullable Span rangeOfBounds() {
        Span bounds = settings.bounds();
        Span range = bounds.bounds(-increment());
        return range.first() > 1
                        && settings.start() == bounds.first()
                        && !isUnbounded()
                        && range.size() % Sizes.UNIT == 0
                ? range
                : null;
    }

    private boolean isUnbounded() {
        long max = settings.bounds().last();
        return max == Long.MAX_VALUE || max == Integer.MAX_VALUE;
    }

    /** Whether its MAXVALUE is neither that of a type nor that of a range. */
    boolean hasOwnMaxValue() {
        Span range = claim();
        Span bounds = settings.bounds();
        // The second comparison allows for an increment that has changed since the move.
        boolean endsRange =
                range != null
                        && (bounds.last() == range.last() - increment()
                                || bounds.equals(range.bounds(range.last() - bounds.last())));
        return !isUnbounded() && !endsRange && rangeOfBounds() == null;
    }

    /** Whether its position lies within the bounds that its range should give it. */
    boolean isInside() {
        Span range = claim();
        return range != null && range.bounds(increment()).contains(position.value());
    }

    /** Whether its bounds keep it within its range. */
    boolean isConfined() {
        Span range = claim();
        return range != null && range.bounds(increment()).equals(settings.bounds());
    }

    /** Returns how many ids of its range are left. */
    long left() {
        Span range = claim();
        return range == null || !isInside()
                ? 0
                : range.bounds(increment()).last() - position.unused() + 1;
    }

    /** Whether its next draw fails at the end of its range. */
    boolean isExhausted() {
        return isConfined()
                && position.called()
                && position.value() > settings.bounds().last() - increment();
    }

    /** Returns the greatest id that an application can have made of the values up to this one. */
    long reach(Position at) {
        return at.called() ? Sizes.plus(at.value(), increment() - 1) : at.value() - 1;
    }

    long increment() {
        return settings.increment();
    }

    @Override
    public String toString() {
        return member.toString();
    }
}
