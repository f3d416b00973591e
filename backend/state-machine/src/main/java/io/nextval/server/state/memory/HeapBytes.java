package io.nextval.server.state.memory;

import io.nextval.server.state.value.SequenceName;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

/**
 * What each object of the state counts toward a {@link MemoryBudget}: an upper estimate of its size
 * in a 64-bit JVM with compressed references. Stateless.
 *
 * <p>These numbers decide what a log entry does, so they depend on content alone and cannot change
 * without a new command. {@code HeapBytesTest} compares them with the JVM's real use.
 */
public final class HeapBytes {
    /** A sequence with its index entries, counters and unshared definition; excludes its names. */
    public static final int SEQUENCE = 480;

    /** What a sequence with accounts needs for its list of pages and the first page. */
    public static final int ACCOUNT_LIST = 224;

    /** A counter with its share of a half-empty page; excludes its series and accounts. */
    public static final int COUNTER = 80;

    /** The table of a sequence's counters with its first page, once it has a counter. */
    public static final int COUNTER_TABLE = 3_328;

    /** A {@link Numbering} and an empty set of counters; excludes strings. */
    private static final int NUMBERING = 192;

    /** A later format or a secret; excludes its string. */
    private static final int NUMBERING_PART = 64;

    /** An idempotency key, with its share of a half-empty page. */
    public static final int KEY = 44;

    /** Reserved for each open number, so that a reason of this length always fits. */
    public static final int PREPAID_REASON = 32;

    /** One user's privileges on one object. */
    public static final int GRANT = 32;

    /** A registered client, without its recorded answers. */
    public static final int CLIENT = 512;

    /** A user, a schema, or an entry about a dropped sequence; excludes strings. */
    public static final int NAMED_ENTRY = 256;

    /** A string and its array, without the characters. */
    public static final int STRING = 48;

    private static final char LATIN_1_MAX = 0xFF;

    private HeapBytes() {}

    /** The characters of a string: one byte each, or two if any is outside Latin-1. */
    public static long characters(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LATIN_1_MAX) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    /** The characters of both parts of a name. */
    public static long characters(SequenceName name) {
        return characters(name.schema()) + characters(name.name());
    }

    /** A whole string; 0 for null. */
    public static long text(@Nullable String text) {
        return text == null ? 0 : STRING + characters(text);
    }

    /** A sequence without comment, grants, keys and accounts. */
    public static long sequence(SequenceName name, SequenceDefinition definition) {
        return SEQUENCE
                + characters(name)
                + (definition.accounts() ? ACCOUNT_LIST : 0)
                + numbering(definition.numbering());
    }

    /** What series, periods and a format add to a sequence. */
    public static long numbering(Numbering numbering) {
        return numbering.isNone()
                ? 0
                : NUMBERING
                        + text(numbering.zone())
                        + text(numbering.format())
                        + (numbering.secret().isNone()
                                ? 0
                                : NUMBERING_PART + text(numbering.secret().hex()))
                        + numbering.changes().stream()
                                .mapToLong(change -> NUMBERING_PART + text(change.format()))
                                .sum();
    }
}
