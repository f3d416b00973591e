package io.nextval.sql.reading.term;

import io.nextval.sql.error.EditDistance;
import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The few words of a hint: what was expected, and which word was probably meant. */
public final class Expected {
    private static final int SHORT_WORD_CHARS = 4;

    private Expected() {}

    /** Returns "expected A, B or C". */
    public static String words(List<String> words) {
        int last = words.size() - 1;
        return words.size() == 1
                ? "expected " + words.get(0)
                : "expected "
                        + String.join(", ", words.subList(0, last))
                        + " or "
                        + words.get(last);
    }

    /** Returns the word that a misspelled one is closest to, or null if none is near. */
    public static @Nullable String closest(String misspelled, List<String> words) {
        String best = null;
        int bestDistance = misspelled.length() <= SHORT_WORD_CHARS ? 2 : 3;
        for (String word : words) {
            if (word.equalsIgnoreCase(misspelled)) {
                return null;
            }
            if (word.length() > 2
                    && misspelled.length() > 2
                    && Math.abs(word.length() - misspelled.length()) <= 2) {
                int distance =
                        EditDistance.between(
                                Identifier.fold(misspelled), Identifier.fold(word), bestDistance);
                if (distance < bestDistance) {
                    bestDistance = distance;
                    best = word;
                }
            }
        }
        return best;
    }
}
