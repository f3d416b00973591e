package io.nextval.server.state.sequences.commands;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.StringJoiner;

/** Collects the conflicts that prevent adding keys or accounts, and lists the first few. */
final class Conflicts {
    private static final int NAMED_MAX = 8;
    private static final int KEY_CHARS_MAX = 80;

    private final SequenceName sequence;
    private final StringJoiner named = new StringJoiner("; ");
    private int count;

    Conflicts(SequenceName sequence) {
        this.sequence = sequence;
    }

    void add(String conflict) {
        if (count++ < NAMED_MAX) {
            named.add(conflict);
        }
    }

    boolean any() {
        return count > 0;
    }

    Answer refusal() {
        return Refusals.rejected(
                SqlState.UNIQUE_VIOLATION,
                "conflict in sequence \""
                        + sequence.name()
                        + "\": "
                        + named
                        + (count > NAMED_MAX ? "; and " + (count - NAMED_MAX) + " more" : ""),
                "Nothing was added.",
                "");
    }

    /** Formats a key for a conflict message. */
    static String shown(@Nullable String key) {
        return key == null ? "no key" : "key " + quoted(key);
    }

    /** A user's text in quotes, shortened if it is long. */
    static String quoted(String text) {
        boolean cut = text.codePointCount(0, text.length()) > KEY_CHARS_MAX;
        return '"'
                + (cut ? text.substring(0, text.offsetByCodePoints(0, KEY_CHARS_MAX)) + "…" : text)
                + '"';
    }
}
