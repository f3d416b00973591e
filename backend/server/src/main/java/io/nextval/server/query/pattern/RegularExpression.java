package io.nextval.server.query.pattern;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

import io.nextval.server.query.pattern.RegexTranslator.Translation;
import io.nextval.server.query.value.Budget;
import io.nextval.server.query.value.QueryException;

import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL regular expression, matched by RE2/J. Thread-safe. Of the matches that start first
 * it takes the longest, or the shortest if the first quantifier is non-greedy, such as {@code *?}.
 */
final class RegularExpression {
    private final Translation translation;
    private final Pattern pattern;

    private RegularExpression(Translation translation) {
        this.translation = translation;
        int flags = translation.shortest() ? 0 : Pattern.LONGEST_MATCH;
        this.pattern = Pattern.compile(translation.regex(), flags);
    }

    /**
     * @throws QueryException 2201B if the pattern is invalid or too complex, 0AX00 if it uses an
     *     unsupported feature
     */
    static RegularExpression of(String pattern, boolean ignoreCase) {
        return new RegularExpression(new RegexTranslator(pattern, ignoreCase).translate());
    }

    /** Compiles a SIMILAR TO pattern: % and _ are as in LIKE, and the whole text must match. */
    static RegularExpression similar(String pattern, String escape) {
        return of(SimilarPattern.toRegex(pattern, escape), false);
    }

    boolean matches(String text, Budget budget) {
        FramedText framed = frame(text.codePoints().toArray());
        return search(framed, 0, framed.length(), budget) != null;
    }

    /** Estimates the memory of the compiled program and of the matcher state that RE2/J caches. */
    long bytes() {
        return 300L * pattern.programSize() + 12L * translation.regex().length();
    }

    FramedText frame(int[] text) {
        return new FramedText(text, translation.ignoreCase());
    }

    /**
     * Finds the first match that starts at or after an index.
     *
     * @return start and end of the match and of each group, in characters, with -1 for a group that
     *     did not participate; null if there is no match
     */
    int @Nullable [] find(FramedText text, int from, Budget budget) {
        Matcher match = search(text, from, text.length(), budget);
        if (match == null) {
            return null;
        }
        // RE2/J has no shortest-match mode: cut the text until no shorter match starts here.
        while (translation.shortest() && match.end() > match.start()) {
            Matcher shorter =
                    search(text, text.index(match.start()), text.index(match.end()) - 1, budget);
            if (shorter == null || shorter.start() != match.start()) {
                break;
            }
            match = shorter;
        }
        int[] found = new int[2 * match.groupCount() + 2];
        for (int i = 0; i < found.length; i++) {
            int offset = i % 2 == 0 ? match.start(i / 2) : match.end(i / 2);
            found[i] = offset < 0 ? -1 : text.index(offset);
        }
        return found;
    }

    /** Returns a matcher positioned at the first match between two indexes, or null. */
    private @Nullable Matcher search(FramedText text, int from, int to, Budget budget) {
        // This accounts for compilation, since a query can supply a new pattern in every row.
        budget.steps(translation.regex().length() + pattern.programSize() + to - from);
        // The next frame's first marker stays visible, so that constraints at the cut are right.
        int length = Math.min(text.offset(to) + 1, text.encoded().length());
        Matcher matcher =
                pattern.matcher(new Metered(text.encoded(), length, pattern.programSize(), budget));
        int start = from;
        while (start <= to && matcher.find(text.offset(start))) {
            start = text.index(matcher.start());
            if (text.offset(start) == matcher.start()) {
                return matcher;
            } // Otherwise the match starts inside a frame and is void.
        }
        return null;
    }

    /**
     * A prefix of a text that charges the budget for each character read. RE2/J runs each
     * instruction at most once per character, so the budget can stop a match in progress.
     */
    private record Metered(String text, int length, int stepsPerChar, Budget budget)
            implements CharSequence {
        @Override
        public char charAt(int index) {
            budget.steps(stepsPerChar);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text.substring(0, length);
        }
    }
}
