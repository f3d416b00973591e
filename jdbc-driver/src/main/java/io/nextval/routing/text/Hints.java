package io.nextval.routing.text;

import java.util.regex.Pattern;

/**
 * A fast filter that spares most statements from being tokenized. It may report false positives,
 * but never misses a use of a sequence.
 */
public final class Hints {
    private static final Pattern DEFINITION =
            Pattern.compile("(?i)\\b(?:create|alter)\\s+(?:unlogged\\s+)?(?:table|sequence)\\b");
    private static final Pattern GENERATED =
            Pattern.compile("(?i)serial|identity|including|rename");

    private Hints() {}

    /** Returns whether PostgreSQL may give a column a sequence, or that sequence a new name. */
    public static boolean mayGiveColumnsASequence(String sql) {
        int start = 0;
        while (start < sql.length() && sql.charAt(start) <= ' ') {
            start++;
        }
        boolean mayDefine =
                start < sql.length()
                        && ("aAcC-/".indexOf(sql.charAt(start)) >= 0 || sql.indexOf(';') >= 0);
        return mayDefine && DEFINITION.matcher(sql).find() && GENERATED.matcher(sql).find();
    }

    public static boolean mayUseSequences(String sql) {
        boolean hasNamedArgument = false;

        int last = sql.length() - 3; // the last place where three letters begin
        for (int i = 1; i <= last; i++) {
            int c = sql.charAt(i) | 0x20;
            if (c == 'v' && isValue(sql, i)) {
                return true;
            }
            if (c == 'b' && isWord(sql, i - 3, "number_for")) {
                return true;
            }
            if (c == 'c' && isDiscard(sql, i - 3)) {
                return true;
            }
            if (c == 'q' && isWord(sql, i - 2, "sequence")) {
                return true;
            }
            if ((c == 'x' && isWord(sql, i - 2, "nextcode"))
                    || (c == 'k' && isWord(sql, i - 3, "peekcode"))) {
                return true;
            }
            if (c == '=' && (sql.charAt(i + 1) == '>' || sql.charAt(i - 1) == ':')) {
                hasNamedArgument = true;
            }
        }
        return hasNamedArgument && (contains(sql, "series") || contains(sql, "on_date"));
    }

    /** The command, and not a column such as {@code discarded_at}. */
    private static boolean isDiscard(String sql, int start) {
        int end = start + "discard".length();
        return isWord(sql, start, "discard")
                && end < sql.length()
                && !Character.isJavaIdentifierPart(sql.charAt(end));
    }

    private static boolean contains(String sql, String word) {
        for (int i = 0; i < sql.length(); i++) {
            if (isWord(sql, i, word)) {
                return true;
            }
        }
        return false;
    }

    /** nextVal, currVal, lastVal, setVal, prevVal; NEXT VALUE FOR; not VALUES. */
    private static boolean isValue(String sql, int v) {
        if ((sql.charAt(v + 1) | 0x20) != 'a' || (sql.charAt(v + 2) | 0x20) != 'l') {
            return false;
        }
        switch (sql.charAt(v - 1) | 0x20) {
            case 't', 'r', 'v' -> {
                return true;
            }
            default -> {}
        }
        boolean value = isWord(sql, v, "value");
        if (!value) {
            return false;
        }
        int end = v + 5;
        return end >= sql.length() || !Character.isLetterOrDigit(sql.charAt(end));
    }

    private static boolean isWord(String sql, int start, String word) {
        return start >= 0 && sql.regionMatches(true, start, word, 0, word.length());
    }
}
