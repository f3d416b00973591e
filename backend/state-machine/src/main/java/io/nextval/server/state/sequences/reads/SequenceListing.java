package io.nextval.server.state.sequences.reads;

import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.EditDistance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Queries over all sequences of a group. Stateless; the applying thread only. */
public final class SequenceListing {
    private static final int EDITS_MAX = 2;

    /**
     * Shorter names get no suggestion by edit distance, because too many names are similar. Names
     * below {@link #CHARS_OF_TWO_EDITS} allow one edit.
     */
    private static final int CHARS_MIN = 3;

    private static final int CHARS_OF_TWO_EDITS = 5;

    private static final int LETTERS = 26;

    private SequenceListing() {}

    /** All sequences, unsorted. Callers sort them on their own threads. */
    public static List<SequenceInfo> infos(SequenceTable table, long nowMillis) {
        List<SequenceInfo> infos = new ArrayList<>(table.size());
        for (Sequence sequence : table.look()) {
            infos.add(sequence.info(nowMillis));
        }
        return infos;
    }

    /** See {@code GroupState.nearestName}; of names that are equally near, the first. */
    public static @Nullable String nearestName(SequenceTable table, String schema, String name) {
        String nearest = inOtherCase(table, schema, name);
        if (nearest != null
                || table.size() > StateLimits.NEAREST_NAMES_MAX
                || name.length() < CHARS_MIN) {
            return nearest;
        }
        int least = (name.length() < CHARS_OF_TWO_EDITS ? 1 : EDITS_MAX) + 1;
        for (Sequence sequence : table.look()) {
            if (!sequence.name().schema().equals(schema)) {
                continue;
            }
            String known = sequence.name().name();
            int edits = known.equalsIgnoreCase(name) ? 0 : EditDistance.between(name, known, least);
            if (edits < least
                    || (edits == least && nearest != null && known.compareTo(nearest) < 0)) {
                nearest = known;
                least = edits;
            }
        }
        return nearest;
    }

    /** Finds the same name in upper or lower case, as databases fold identifiers. */
    private static @Nullable String inOtherCase(SequenceTable table, String schema, String name) {
        for (String other : List.of(folded(name, 'a', 'A'), folded(name, 'A', 'a'))) {
            if (!other.equals(name) && table.look(new SequenceName(schema, other)) != null) {
                return other;
            }
        }
        return null;
    }

    /** Converts the ASCII letters of one case to the other, independently of the locale. */
    private static String folded(String name, char from, char to) {
        StringBuilder folded = new StringBuilder(name);
        for (int i = 0; i < folded.length(); i++) {
            int letter = folded.charAt(i) - from;
            if (letter >= 0 && letter < LETTERS) {
                folded.setCharAt(i, (char) (to + letter));
            }
        }
        return folded.toString();
    }
}
