package io.nextval.server.query.pattern;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.server.query.value.Budget;
import io.nextval.server.query.value.QueryException;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * Functions that find and replace by a regular expression: {@code regexp_replace}, {@code
 * regexp_substr} and {@code substring(text FROM pattern)}.
 */
public final class RegexFunctions {
    public static final String REPLACE = "regexp_replace";
    public static final String FIND = "regexp_substr";

    /** {@code substring(text FROM pattern)}: the first group, or all if there is none. */
    public static final String SUBSTRING = "substring from pattern";

    public static final Set<String> NAMES = Set.of(REPLACE, FIND, SUBSTRING);

    private @Nullable String known;
    private @Nullable RegularExpression expression;

    /**
     * Computes a function. One object is for one use of it in one run: it keeps the last
     * expression.
     *
     * @param arguments the text, the expression, and for a replacement that and perhaps flags
     */
    public @Nullable String value(String name, @Nullable Object[] arguments, Budget budget) {
        String text = String.valueOf(arguments[0]);
        String pattern = String.valueOf(arguments[1]);
        String flags = arguments.length > 3 ? String.valueOf(arguments[3]) : "";
        RegularExpression compiled = compiled(pattern, flags, budget);
        int[] characters = text.codePoints().toArray();
        if (name.equals(REPLACE)) {
            String by = String.valueOf(arguments[2]);
            return replace(characters, compiled, by, flags.indexOf('g') >= 0, budget);
        }
        int[] found = compiled.find(compiled.frame(characters), 0, budget);
        return found == null
                ? null
                : group(characters, found, name.equals(SUBSTRING) && found.length > 2 ? 1 : 0);
    }

    private RegularExpression compiled(String pattern, String flags, Budget budget) {
        if (!flags.matches("[gi]*")) {
            throw new QueryException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "invalid regular expression option: \"" + Texts.shorten(flags) + '"',
                    "the options are g (replace all matches) and i (ignore case)");
        }
        RegularExpression last = expression;
        if (last == null || !(flags + pattern).equals(known)) {
            last = RegularExpression.of(pattern, flags.indexOf('i') >= 0);
            budget.retain(last.bytes() - (expression == null ? 0 : expression.bytes()));
            expression = last;
            known = flags + pattern;
        }
        return last;
    }

    private static String replace(
            int[] text, RegularExpression compiled, String by, boolean all, Budget budget) {
        StringBuilder result = new StringBuilder();
        FramedText framed = compiled.frame(text);
        int copied = 0;
        int from = 0;
        while (from <= text.length) {
            int[] found = compiled.find(framed, from, budget);
            if (found == null) {
                break;
            }
            result.append(new String(text, copied, found[0] - copied));
            append(result, by, text, found);
            Texts.checkLength(result.length());
            copied = found[1];
            from = found[1] == found[0] ? found[1] + 1 : found[1];
            if (!all) {
                break;
            }
        }
        return result.append(new String(text, copied, text.length - copied)).toString();
    }

    /** Appends the replacement, in which \1 is the first group and \& all of the match. */
    private static void append(StringBuilder result, String by, int[] text, int[] found) {
        for (int i = 0; i < by.length(); i++) {
            char c = by.charAt(i);
            char next = c == '\\' && i + 1 < by.length() ? by.charAt(i + 1) : 0;
            int group = next == '&' ? 0 : next >= '1' && next <= '9' ? next - '0' : -1;
            if (group >= 0) {
                String part = 2 * group < found.length ? group(text, found, group) : null;
                result.append(part == null ? "" : part);
                i++;
            } else {
                result.append(c);
                i += next == '\\' ? 1 : 0;
            }
        }
    }

    private static @Nullable String group(int[] text, int[] found, int group) {
        int begin = found[2 * group];
        int end = found[2 * group + 1];
        return begin < 0 || end < 0 ? null : new String(text, begin, end - begin);
    }
}
