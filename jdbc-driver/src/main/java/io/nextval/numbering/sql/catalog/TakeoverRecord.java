package io.nextval.numbering.sql.catalog;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How many rows had a number that Nextval has not drawn when {@code nextval attach} took a table
 * over. Like the {@link Guard}'s mark, it is a text in the source of a trigger.
 *
 * @param withKey how many of them had a key. Every row that gets its number later has one
 */
public record TakeoverRecord(long oldRows, long withKey) {
    private static final Pattern COUNTS =
            Pattern.compile(", old rows (\\d{1,18}), with a key (\\d{1,18})");

    /** Returns null if the source of a trigger has no record. */
    public static @Nullable TakeoverRecord in(String source) {
        Matcher counts = COUNTS.matcher(source);
        return Guard.Role.of(source) == Guard.Role.TAKEOVER && counts.find()
                ? new TakeoverRecord(
                        Long.parseLong(counts.group(1)), Long.parseLong(counts.group(2)))
                : null;
    }

    public String mark(Guard guard) {
        return guard.mark(Guard.Role.TAKEOVER)
                + ", old rows "
                + oldRows
                + ", with a key "
                + withKey;
    }
}
