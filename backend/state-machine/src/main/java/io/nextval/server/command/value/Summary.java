package io.nextval.server.command.value;

import io.nextval.rules.SummaryHash;
import io.nextval.sql.model.Days;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * What remains of the dates and keys of a range of settled numbers. Immutable. Either all numbers
 * of a range have a date or none has, and the same holds for keys.
 *
 * <p>A digest is the sum of one {@link SummaryHash} for each number.
 *
 * @param firstDay the earliest date of a document, see {@link Days}; none if they have no dates
 * @param lastDay the latest one
 * @param dateDigest of the texts {@code 42,2026-04-01}; 0 if the documents have no dates
 * @param keyDigest of the texts {@code 42,key}, see {@link SummaryHash#ofKey}; null if the numbers
 *     had no keys
 * @param lastKey the key of the last number, which shows to which table the range belongs; empty if
 *     there is none, or if a later range shows one
 */
public record Summary(
        int firstDay, int lastDay, long dateDigest, @Nullable Long keyDigest, String lastKey) {
    /** The limit on the numbers of one range, which keeps a changed document easy to find. */
    public static final int NUMBERS_MAX = 10_000;

    public Summary {
        Texts.check("the key", lastKey, CommandLimits.KEY_BYTES_MAX);
        if (!isPossible(firstDay, lastDay, dateDigest)
                || (keyDigest == null && !lastKey.isEmpty())) {
            throw new CommandFormatException("a summary of accounts is impossible");
        }
    }

    private static boolean isPossible(int firstDay, int lastDay, long dateDigest) {
        return firstDay == Days.NONE
                ? lastDay == Days.NONE && dateDigest == 0
                : Days.isValid(firstDay) && Days.isValid(lastDay) && firstDay <= lastDay;
    }

    /** The summary of one number. */
    public static Summary of(long number, int day, @Nullable String key) {
        return new Summary(
                day,
                day,
                day == Days.NONE ? 0 : hashOfDate(number, day),
                key == null ? null : SummaryHash.ofKey(number, key),
                key == null ? "" : key);
    }

    /** What a number with this date adds to {@link #dateDigest}. */
    public static long hashOfDate(long number, int day) {
        return SummaryHash.of(number, Days.text(day));
    }

    public boolean hasDates() {
        return firstDay != Days.NONE;
    }

    /** Whether both have dates or neither has, and the same for keys. */
    public boolean isLike(Summary other) {
        return hasDates() == other.hasDates() && (keyDigest == null) == (other.keyDigest == null);
    }

    /** The summary of these numbers and the following ones, which must be {@link #isLike} them. */
    public Summary plus(Summary next) {
        return new Summary(
                Math.min(firstDay, next.firstDay),
                Math.max(lastDay, next.lastDay),
                dateDigest + next.dateDigest,
                keyDigest == null || next.keyDigest == null ? null : keyDigest + next.keyDigest,
                next.lastKey);
    }

    public Summary withoutLastKey() {
        return new Summary(firstDay, lastDay, dateDigest, keyDigest, "");
    }

    /** Writes the form that snapshots and dumps have. */
    public void write(ByteWriter out) {
        out.writeUnsigned(firstDay);
        if (hasDates()) {
            out.writeUnsigned(lastDay - firstDay);
            out.writeFixedLong(dateDigest);
        }
        out.writeBoolean(keyDigest != null);
        if (keyDigest != null) {
            out.writeFixedLong(keyDigest);
            out.writeText(lastKey);
        }
    }

    /** Reads what {@link #write} wrote. Malformed input fails through the reader. */
    public static Summary read(ByteReader in) {
        int firstDay = (int) in.readUpTo(Days.MAX, "first date");
        boolean dated = firstDay != Days.NONE;
        int lastDay = dated ? firstDay + (int) in.readUpTo(Days.MAX, "last date") : Days.NONE;
        long dates = dated ? in.readFixedLong("digest of dates") : 0;
        Long keys = in.readBoolean("has keys") ? in.readFixedLong("digest of keys") : null;
        String lastKey = keys == null ? "" : in.readText(CommandLimits.KEY_BYTES_MAX, "last key");
        try {
            return new Summary(firstDay, lastDay, dates, keys, lastKey);
        } catch (CommandFormatException e) {
            throw in.fail("an impossible summary");
        }
    }
}
