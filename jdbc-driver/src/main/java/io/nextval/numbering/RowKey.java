package io.nextval.numbering;

import io.nextval.rules.Attempts;

import org.jspecify.annotations.Nullable;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The idempotency key of a row. That of a row with a key column is {@code row@key:UUID}. Releases
 * up to 0.8.0 gave any other row an inferred key, such as {@code invoice.code@shop:42 [attempt 2]}.
 *
 * @param name {@link #KEYED}, or the table's name among all that share the sequence: {@code
 *     table.column@database}, perhaps with {@code /tenant} and {@code ~generation}
 * @param id the text of the row's key or id
 * @param attempt counts from 1
 */
public record RowKey(String name, String id, int attempt) {
    /** The name in the keys of all rows that have a key column. An inferred name contains a dot. */
    public static final String KEYED = "row@key";

    private static final Pattern DATABASE =
            Pattern.compile("@[\\w.-]{1,63}+(?:/[0-9a-f]{12})?(?:~[0-9]{6,9})?:");
    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The key of a row that has this UUID in its key column. */
    public static RowKey of(UUID key, int attempt) {
        return new RowKey(KEYED, key.toString(), attempt);
    }

    /** The UUID in an account's key; null unless that came from a key column. */
    public static @Nullable UUID uuidOf(String key) {
        RowKey parsed = key.startsWith(KEYED + ':') ? parse(key) : null;
        return parsed != null && isUuid(parsed.id) ? UUID.fromString(parsed.id) : null;
    }

    /** Returns null unless the key is an inferred one. */
    public static @Nullable RowKey inferred(String key) {
        return key.startsWith(KEYED + ':') ? null : parse(key);
    }

    /** Returns null for a key that the numbering has not made. */
    public static @Nullable RowKey parse(String key) {
        Matcher database = DATABASE.matcher(key);
        int at = key.indexOf('@');
        if (at < 0 || !database.find(at)) {
            return null;
        }
        String id = key.substring(database.end());
        String attempt = Attempts.digits(id);
        boolean isLater = !attempt.isEmpty() && attempt.length() <= 9;
        return new RowKey(
                key.substring(0, database.end() - 1),
                (isLater ? Attempts.withoutSuffix(id) : id).replace("[[", "["),
                isLater ? Integer.parseInt(attempt) : 1);
    }

    /** Whether an id is a UUID, which no other document gets after a restore or a failover. */
    public static boolean isUuid(Object id) {
        return id instanceof UUID
                || (id instanceof String text && UUID_TEXT.matcher(text).matches());
    }

    public RowKey next() {
        return new RowKey(name, id, attempt + 1);
    }

    /** A doubled bracket keeps an id from reading as the mark of a later attempt. */
    public String text() {
        return Attempts.key(name + ':' + id.replace("[", "[["), attempt);
    }
}
