package io.nextval.numbering.sql.catalog;

import io.nextval.numbering.SequenceName;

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

    /** The trigger of {@code nextval attach --notify} has this before the mark of its guard. */
    public static final String NOTIFIER = "nextval notifier of ";

    private static final String PART = "((?:[\\w.*+-]|%\\p{XDigit}{2})++)";
    private static final Pattern MARK =
            Pattern.compile(PREFIX + " sequence " + PART + ", key " + PART + ", number " + PART);

    /** Returns null if the source of a trigger has no mark. */
    public static @Nullable Guard in(String source) {
        Matcher mark = MARK.matcher(source);
        return mark.find()
                ? new Guard(decoded(mark.group(1)), decoded(mark.group(2)), decoded(mark.group(3)))
                : null;
    }

    /** Needs no escapes in a literal of any database. */
    public String mark() {
        return "%s sequence %s, key %s, number %s"
                .formatted(PREFIX, encoded(sequence), encoded(key), encoded(number));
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
