package io.nextval.server.command;

import io.nextval.sql.model.Days;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/**
 * What remains of the dates and keys of a range of settled numbers. Immutable. Either all numbers
 * of a range have a date or none has, and the same holds for keys.
 *
 * <p>A digest is the sum, modulo 2^64, of one {@link #hash} for each number. So the digests of two
 * ranges add up to that of both, and an audit can read the documents in any order.
 *
 * @param firstDay the earliest date of a document, see {@link Days}; none if they have no dates
 * @param lastDay the latest one
 * @param dateDigest of the texts {@code 42,2026-04-01}; 0 if the documents have no dates
 * @param keyDigest of the texts {@code 42,key}, see {@link #hashOfKey}; null if the numbers had no
 *     keys
 * @param lastKey the key of the last number, which shows to which table the range belongs; empty if
 *     there is none, or if a later range shows one
 */
public record Summary(
        int firstDay, int lastDay, long dateDigest, @Nullable Long keyDigest, String lastKey) {
    /** The limit on the numbers of one range, which keeps a changed document easy to find. */
    public static final int NUMBERS_MAX = 10_000;

    private static final String ATTEMPT = " [attempt ";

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
                key == null ? null : hashOfKey(number, key),
                key == null ? "" : key);
    }

    /** What a number with this date adds to {@link #dateDigest}. */
    public static long hashOfDate(long number, int day) {
        return hash(number, Days.text(day));
    }

    /**
     * What a number with this key adds to {@link #keyDigest}. A number that replaces a void one is
     * drawn with a key such as {@code order 7 [attempt 2]}, while its document has {@code order 7}.
     * So the digest leaves out that suffix.
     */
    public static long hashOfKey(long number, String key) {
        String text = key;
        for (int at = attemptAt(text); at >= 0; at = attemptAt(text)) {
            text = text.substring(0, at);
        }
        return hash(number, text);
    }

    /** Where the suffix of a later attempt begins; -1 if the key has none. */
    private static int attemptAt(String key) {
        if (!key.endsWith("]")) {
            return -1;
        }
        int end = key.length() - 1;
        int digits = end;
        while (digits > 0 && key.charAt(digits - 1) >= '0' && key.charAt(digits - 1) <= '9') {
            digits--;
        }
        int at = digits - ATTEMPT.length();
        return digits < end && key.startsWith(ATTEMPT, at) ? at : -1;
    }

    /** The first eight bytes of the SHA-256 of the number, a comma and the text, in UTF-8. */
    public static long hash(long number, String text) {
        return ByteBuffer.wrap(Sha256.of(number + "," + text)).getLong();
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
