package io.nextval.server.text;

import io.nextval.sql.error.EditDistance;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Suggests the known name that is closest to a mistyped one. Stateless. */
public final class NearestName {
    private static final int NAME_CHARS_MAX = 64;

    private NearestName() {}

    /**
     * Returns the known name with the smallest case-insensitive edit distance to {@code name}; ties
     * go to the one whose case matches best. Empty if none is close enough.
     */
    public static Optional<String> of(String name, Collection<String> known) {
        if (name.length() > NAME_CHARS_MAX) {
            return Optional.empty();
        }
        String best = null;
        int bestDistance = Math.max(1, name.length() / 3) + 1;
        int bestCases = 0;
        for (String candidate : known) {
            int distance =
                    EditDistance.between(
                            name.toLowerCase(Locale.ROOT),
                            candidate.toLowerCase(Locale.ROOT),
                            bestDistance);
            int cases = EditDistance.between(name, candidate, NAME_CHARS_MAX);
            if (distance < bestDistance
                    || (best != null && distance == bestDistance && cases < bestCases)) {
                best = candidate;
                bestDistance = distance;
                bestCases = cases;
            }
        }
        return Optional.ofNullable(best);
    }

    /**
     * Returns a suffix for a message, such as {@code "; did you mean listen?"}, or an empty string.
     */
    public static String hint(String name, Collection<String> known) {
        return of(name, known).map(near -> "; did you mean " + near + "?").orElse("");
    }
}
