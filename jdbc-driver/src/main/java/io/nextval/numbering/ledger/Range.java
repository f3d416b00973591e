package io.nextval.numbering.ledger;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;

/**
 * A row of {@code nextval.numbers} that summarizes consecutive settled numbers, whose keys the
 * cluster no longer knows.
 *
 * @param dates null if the numbers have none
 */
public record Range(long first, long last, int count, @Nullable Dates dates) {
    /** The earliest and the latest date. */
    public record Dates(LocalDate first, LocalDate last) {}

    private long step() {
        return count == 1 ? 1 : (last - first) / (count - 1);
    }

    /** The position of a number in this range; negative if it has no such number. */
    public int indexOf(long number) {
        return number < Math.min(first, last)
                        || number > Math.max(first, last)
                        || (number - first) % step() != 0
                ? -1
                : (int) ((number - first) / step());
    }

    /** Whether a document of this date can have one of these numbers. Any can without a date. */
    public boolean admits(@Nullable LocalDate date) {
        return date == null
                || dates == null
                || !(date.isBefore(dates.first) || date.isAfter(dates.last));
    }
}
