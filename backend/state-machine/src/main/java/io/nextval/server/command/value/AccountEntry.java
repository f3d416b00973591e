package io.nextval.server.command.value;

import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

/**
 * One item of an {@link AccountBatch}. Users go by name, because ids differ between clusters. Times
 * are milliseconds since 1970, or 0 if unknown; an absent text is empty.
 *
 * @param last the last number of a skipped or summarized range; otherwise {@code number}
 * @param step the distance between the numbers of such a range; otherwise 0
 * @param day the date of the document, see {@link Days}
 * @param summary the digests of a {@link Kind#SUMMARIZED} range; otherwise null
 */
public record AccountEntry(
        Kind kind,
        long number,
        long last,
        long step,
        long drawnMillis,
        String drawer,
        String key,
        long endedMillis,
        String ender,
        String reason,
        int day,
        @Nullable Summary summary) {

    /** The type of an entry. The order of the constants is part of the format. */
    public enum Kind {
        OPEN,
        SETTLED,
        VOID,
        SKIPPED,
        /** A restore skips the numbers from this one up to where the sequence continues. */
        MARGIN,
        /** An application has stored this number for this key. */
        STORED,
        /** The accounts up to this number were forgotten. */
        FORGOTTEN,
        /** A range of settled numbers. */
        SUMMARIZED
    }

    public AccountEntry {
        Texts.check("user name", drawer, CommandLimits.NAME_BYTES_MAX);
        Texts.check("user name", ender, CommandLimits.NAME_BYTES_MAX);
        Texts.check("the key", key, CommandLimits.KEY_BYTES_MAX);
        Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
        boolean range = kind == Kind.SKIPPED || kind == Kind.MARGIN;
        boolean sound =
                Days.isValid(day)
                        && CommandLimits.isWallTime(drawnMillis)
                        && CommandLimits.isWallTime(endedMillis)
                        && reason.isEmpty() != (range || kind == Kind.VOID)
                        && (key.isEmpty() ? kind != Kind.STORED : !range)
                        && (kind != Kind.OPEN || (endedMillis == 0 && ender.isEmpty()))
                        && (kind == Kind.SUMMARIZED) == (summary != null)
                        && (summary == null
                                ? (kind == Kind.SKIPPED
                                        ? isRange(number, last, step)
                                        : last == number && step == 0)
                                : isSummarizedRange(number, last, step)
                                        && day == Days.NONE
                                        && key.isEmpty()
                                        && drawer.isEmpty()
                                        && ender.isEmpty());
        if (!sound) {
            throw new CommandFormatException("the account of number " + number + " is impossible");
        }
    }

    /** An entry that is not a summary. */
    public AccountEntry(
            Kind kind,
            long number,
            long last,
            long step,
            long drawnMillis,
            String drawer,
            String key,
            long endedMillis,
            String ender,
            String reason,
            int day) {
        this(
                kind,
                number,
                last,
                step,
                drawnMillis,
                drawer,
                key,
                endedMillis,
                ender,
                reason,
                day,
                null);
    }

    /** An entry without the date of a document. */
    public AccountEntry(
            Kind kind,
            long number,
            long last,
            long step,
            long drawnMillis,
            String drawer,
            String key,
            long endedMillis,
            String ender,
            String reason) {
        this(
                kind,
                number,
                last,
                step,
                drawnMillis,
                drawer,
                key,
                endedMillis,
                ender,
                reason,
                Days.NONE);
    }

    /** Returns a copy with this document date. */
    public AccountEntry on(int date) {
        return new AccountEntry(
                kind,
                number,
                last,
                step,
                drawnMillis,
                drawer,
                key,
                endedMillis,
                ender,
                reason,
                date,
                summary);
    }

    /** Whether {@code last} is a whole number of steps after {@code first}. */
    public static boolean isRange(long first, long last, long step) {
        return step > 0
                ? last >= first && Long.remainderUnsigned(last - first, step) == 0
                : step < 0 && last <= first && Long.remainderUnsigned(first - last, -step) == 0;
    }

    /** Whether this is a range of at most {@link Summary#NUMBERS_MAX} numbers. */
    public static boolean isSummarizedRange(long first, long last, long step) {
        return isRange(first, last, step)
                && Long.compareUnsigned(steps(first, last, step), Summary.NUMBERS_MAX) < 0;
    }

    private static long steps(long first, long last, long step) {
        return step > 0
                ? Long.divideUnsigned(last - first, step)
                : Long.divideUnsigned(first - last, -step);
    }

    /** How many numbers the entry summarizes; 0 if it is no summary. */
    long summarizedCount() {
        return summary == null ? 0 : steps(number, last, step) + 1;
    }

    /** A range of settled numbers, with the times of its first draw and of its last settle. */
    public static AccountEntry summarized(
            long first, long last, long step, long drawnMillis, long endedMillis, Summary summary) {
        return new AccountEntry(
                Kind.SUMMARIZED,
                first,
                last,
                step,
                drawnMillis,
                "",
                "",
                endedMillis,
                "",
                "",
                Days.NONE,
                summary);
    }

    public static AccountEntry margin(long first, String reason) {
        return new AccountEntry(Kind.MARGIN, first, first, 0, 0, "", "", 0, "", reason);
    }

    public static AccountEntry stored(long number, String key) {
        return new AccountEntry(Kind.STORED, number, number, 0, 0, "", key, 0, "", "");
    }

    public static AccountEntry forgotten(long upTo) {
        return new AccountEntry(Kind.FORGOTTEN, upTo, upTo, 0, 0, "", "", 0, "", "");
    }
}
