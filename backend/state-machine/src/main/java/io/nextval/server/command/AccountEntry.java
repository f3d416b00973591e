package io.nextval.server.command;

import io.nextval.sql.Days;

/**
 * One item of an {@link AccountBatch}. Users go by name, because ids differ between clusters. Times
 * are milliseconds since 1970, or 0 if unknown; an absent text is empty.
 *
 * @param last the last number of a {@link Kind#SKIPPED} range; otherwise {@code number}
 * @param step the distance between the numbers of such a range; otherwise 0
 * @param day the date of the document, see {@link Days}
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
        int day) {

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
        FORGOTTEN
    }

    public AccountEntry {
        Texts.check("user name", drawer, CommandLimits.NAME_BYTES_MAX);
        Texts.check("user name", ender, CommandLimits.NAME_BYTES_MAX);
        Texts.check("the key", key, CommandLimits.KEY_BYTES_MAX);
        Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
        boolean range = kind == Kind.SKIPPED || kind == Kind.MARGIN;
        boolean sound =
                Days.isValid(day)
                        && Batch.isWallTime(drawnMillis)
                        && Batch.isWallTime(endedMillis)
                        && reason.isEmpty() != (range || kind == Kind.VOID)
                        && (key.isEmpty() ? kind != Kind.STORED : !range)
                        && (kind != Kind.OPEN || (endedMillis == 0 && ender.isEmpty()))
                        && (kind == Kind.SKIPPED
                                ? isRange(number, last, step)
                                : last == number && step == 0);
        if (!sound) {
            throw new CommandFormatException("the account of number " + number + " is impossible");
        }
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
                date);
    }

    /** Whether {@code last} is a whole number of steps after {@code first}. */
    public static boolean isRange(long first, long last, long step) {
        return step > 0
                ? last >= first && Long.remainderUnsigned(last - first, step) == 0
                : step < 0 && last <= first && Long.remainderUnsigned(first - last, -step) == 0;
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
