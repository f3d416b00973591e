package io.nextval.server.text;

import io.nextval.sql.EditDistance;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name that somebody who mistyped a name most probably meant. */
public final class NearestName {
    private static final int NAME_CHARS_MAX = 64;

    private NearestName() {}

    /**
     * The known name with the smallest edit distance to {@code name}, whatever the case of its
     * letters; of equally near ones the one with more letters in the same case. Empty if none is
     * near enough to be helpful.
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

    /** A half sentence to put behind a message: {@code "; did you mean listen?"}, or nothing. */
    public static String hint(String name, Collection<String> known) {
        return of(name, known).map(near -> "; did you mean " + near + "?").orElse("");
    }
}
