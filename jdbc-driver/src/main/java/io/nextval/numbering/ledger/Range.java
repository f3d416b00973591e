package io.nextval.numbering.ledger;

import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;

/**
 * A row of {@code nextval.numbers} that summarizes consecutive settled numbers, whose keys the
 * cluster no longer knows. An absent text is empty.
 *
 * @param code the text of the first number; empty if it depends on the date
 * @param dates null if the numbers have none
 * @param keyDigest the sum of the hashes of the numbers with their keys; 0 if they had none
 * @param lastKey the key of the last number, which only some ranges show
 * @param drawnMillis when the first number was drawn
 */
public record Range(
        SequenceName sequence,
        String series,
        String periodStart,
        long first,
        long last,
        int count,
        String code,
        @Nullable Dates dates,
        long keyDigest,
        String lastKey,
        long drawnMillis) {
    /** The earliest and the latest date, and the sum of the hashes of the numbers with theirs. */
    public record Dates(LocalDate first, LocalDate last, long digest) {}

    public long step() {
        return count == 1 ? 1 : (last - first) / (count - 1);
    }

    public long number(int index) {
        return first + index * step();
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
