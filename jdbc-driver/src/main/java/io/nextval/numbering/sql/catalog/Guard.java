package io.nextval.numbering.sql.catalog;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.columns.TableDescription;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a guard trigger says about itself. {@code nextval attach} writes the {@link #mark} into the
 * trigger's source as a text literal, so that it follows the table through renames, dumps and
 * replication.
 *
 * @param sequence with its schema, as {@link SequenceName#readable} writes it
 * @param key the column, as SQL
 * @param number the column, as SQL
 */
public record Guard(String sequence, String key, String number) {
    /** Every mark begins with this. */
    static final String PREFIX = "nextval guard:";

    private static final String PART = "((?:[\\w.*+-]|%\\p{XDigit}{2})++)";
    private static final Pattern MARK =
            Pattern.compile(PREFIX + " sequence " + PART + ", key " + PART + ", number " + PART);

    private static final Pattern SCOPE = Pattern.compile(MARK + "[^']*?, where " + PART);

    /** The guards of 0.6.0 and 0.7.0 have their condition only in a rule. */
    private static final Pattern EARLIER_SCOPE =
            Pattern.compile(
                    "NOT \\(\\(SELECT CASE WHEN (.*?) THEN 1 ELSE 0 END FROM \\(SELECT NEW\\.");

    /** What a trigger with a mark does. */
    public enum Role {
        /** Sends the notifications of {@code --notify}. */
        NOTIFIER("nextval notifier of "),
        /** Refuses the numbers that the numbering has not stored. */
        STRICT("nextval strict part of "),
        /** Refuses to delete an event that has no number. */
        DELETE("nextval delete check of "),
        /** Refuses to truncate a table with such an event. */
        TRUNCATE("nextval truncate check of "),
        /** Stands in for the unique index of the numbers. */
        UNIQUE("nextval unique check of "),
        /** Holds a {@link TakeoverRecord}, and does nothing. */
        TAKEOVER("nextval takeover of "),
        /** Fills the key, and protects it and the number. */
        GUARD("");

        private final String words;

        Role(String words) {
            this.words = words;
        }

        /** Returns null for a trigger of the application. */
        public static @Nullable Role of(String source) {
            for (Role role : values()) {
                if (source.contains(role.words + PREFIX)) {
                    return role;
                }
            }
            return null;
        }
    }

    /** Returns null if the source of a trigger has no mark. */
    public static @Nullable Guard in(String source) {
        Matcher mark = MARK.matcher(source);
        return mark.find()
                ? new Guard(decoded(mark.group(1)), decoded(mark.group(2)), decoded(mark.group(3)))
                : null;
    }

    /** Needs no escapes in a literal of any database. */
    public String mark(Role role) {
        return "%s sequence %s, key %s, number %s"
                .formatted(role.words + PREFIX, encoded(sequence), encoded(key), encoded(number));
    }

    /** The text that follows a guard's mark, and names the condition for its rows. */
    public static String scopeMark(String where) {
        return where.equals(TableDescription.ALL) ? "" : ", where " + encoded(where);
    }

    /** Returns the condition for the rows of a guard; null if this source has none. */
    public static @Nullable String scopeIn(String source) {
        Matcher scope = SCOPE.matcher(source);
        if (scope.find()) {
            return decoded(scope.group(scope.groupCount()));
        }
        Matcher earlier = EARLIER_SCOPE.matcher(source);
        return earlier.find() ? earlier.group(1) : null;
    }

    /** Whether it protects this column, however the name is quoted. */
    public boolean protects(String column) {
        return bare(number).equalsIgnoreCase(bare(column));
    }

    /** Whether this is its key column, however the name is quoted. */
    public boolean hasKey(String column) {
        return bare(key).equalsIgnoreCase(bare(column));
    }

    private static String bare(String name) {
        return name.replaceAll("[\"`\\[\\]]", "");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
