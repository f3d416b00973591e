package io.nextval.server.query.pattern;

import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;

/**
 * Translates a PostgreSQL regular expression into an RE2/J expression over a {@link FramedText}.
 * Nothing is copied unparsed, because the two syntaxes give different meanings to the same text.
 * {@link RegularExpression} creates one translator per pattern.
 */
final class RegexTranslator {
    private static final int NESTING_MAX = 100;
    private static final int REPETITIONS_MAX = 255;

    /** SQL can refer only to \1 to \9, and each capturing group costs memory per instruction. */
    private static final int CAPTURES_MAX = 9;

    /**
     * @param regex in the syntax of RE2/J
     * @param shortest whether PostgreSQL takes the shortest match instead of the longest
     */
    record Translation(String regex, boolean ignoreCase, boolean shortest) {}

    /**
     * A translated subexpression.
     *
     * @param size estimated number of instructions, with counted repetitions expanded
     * @param greedy its preference, which its first quantifier sets; null if it has none
     */
    private record Part(int size, @Nullable Boolean greedy) {
        Part {
            checkComplexity(size, QueryLimits.REGEX_INSTRUCTIONS_MAX);
        }
    }

    private final StringBuilder out = new StringBuilder();
    private final int[] pattern;
    private boolean ignoreCase;
    private int at;
    private int groups;

    RegexTranslator(String pattern, boolean ignoreCase) {
        checkComplexity(pattern.length(), QueryLimits.REGEX_CHARS_MAX);
        this.pattern = pattern.codePoints().toArray();
        this.ignoreCase = ignoreCase;
    }

    /**
     * @throws QueryException 2201B if the pattern is invalid or too complex, 0AX00 if it uses an
     *     unsupported feature
     */
    Translation translate() {
        embeddedOptions();
        Part whole = alternatives(1);
        if (at < pattern.length) {
            throw invalid("parentheses () not balanced");
        }
        return new Translation(out.toString(), ignoreCase, Boolean.FALSE.equals(whole.greedy()));
    }

    private void embeddedOptions() {
        if (peek(0) != '(' || peek(1) != '?' || !Character.isLetter(peek(2))) {
            return;
        }
        at += 2;
        while (!accept(")")) {
            int option = next("invalid embedded option");
            switch (option) {
                case 'i' -> ignoreCase = true;
                case 'c' -> ignoreCase = false;
                case 's', 't' -> {} // the defaults
                default -> throw unsupported("the option " + Character.toString(option));
            }
        }
    }

    private Part alternatives(int depth) {
        checkComplexity(depth, NESTING_MAX);
        Part all = branch(depth);
        while (accept("|")) {
            out.append('|');
            all = new Part(all.size() + branch(depth).size(), true);
        }
        return all;
    }

    private Part branch(int depth) {
        Part all = new Part(1, null);
        while (at < pattern.length && peek(0) != '|' && peek(0) != ')') {
            Part part = constraint() ? new Part(2, null) : quantified(atom(depth));
            Boolean greedy = all.greedy() == null ? part.greedy() : all.greedy();
            all = new Part(all.size() + part.size(), greedy);
        }
        return all;
    }

    /** Translates the constraint at the current position; returns false if there is none. */
    private boolean constraint() {
        if (accept("^") || accept("\\A")) {
            out.append("\\A");
        } else if (accept("$") || accept("\\Z")) {
            out.append("\\z");
        } else if (accept("\\m")) {
            out.append(FramedText.WORD_START);
        } else if (accept("\\M")) {
            out.append(FramedText.WORD_END);
        } else if (accept("\\y")) {
            out.append("\\b");
        } else if (accept("\\Y")) {
            out.append("\\B");
        } else {
            return false;
        }
        return true;
    }

    private Part quantified(Part atom) {
        if (!atQuantifier()) {
            return atom;
        }
        int quantifier = pattern[at++];
        int min = quantifier == '+' ? 1 : 0;
        int max = quantifier == '?' ? 1 : -1;
        boolean fixed = false;
        if (quantifier == '{') {
            min = count();
            fixed = !accept(",");
            max = fixed ? min : isDigit(peek(0)) ? count() : -1;
            if (next("braces {} not balanced") != '}' || (max >= 0 && max < min)) {
                throw invalid("invalid repetition count(s)");
            }
        }
        boolean greedy = !accept("?");
        out.append('{').append(min).append(',').append(max < 0 ? "" : max);
        out.append(greedy ? "}" : "}?");
        int size = (atom.size() + 1) * Math.max(1, Math.max(min, max));
        return new Part(size, fixed ? atom.greedy() : Boolean.valueOf(greedy));
    }

    private boolean atQuantifier() {
        int c = peek(0);
        return c == '*' || c == '+' || c == '?' || (c == '{' && isDigit(peek(1)));
    }

    private int count() {
        int count = 0;
        while (isDigit(peek(0))) {
            count = count * 10 + pattern[at++] - '0';
            if (count > REPETITIONS_MAX) {
                throw invalid("invalid repetition count(s)");
            }
        }
        return count;
    }

    private Part atom(int depth) {
        if (atQuantifier()) {
            throw invalid("quantifier operand invalid");
        } else if (accept("(")) {
            return group(depth);
        } else if (accept("[")) {
            boolean negated = accept("^");
            return characterIn(bracketItems(), negated);
        } else if (accept(".")) {
            return characterIn(new BitSet(), true);
        } else if (peek(0) == '\\' && isDigit(peek(1)) && peek(1) != '0') {
            throw unsupported("a back reference");
        }
        BitSet set = shorthand();
        if (set == null) {
            set = new BitSet();
            set.set(character("invalid escape \\ sequence"));
        }
        return characterIn(set, false);
    }

    private Part group(int depth) {
        boolean capturing = !accept("?:");
        if (capturing && peek(0) == '?') {
            throw "=!<".indexOf(peek(1)) >= 0
                    ? unsupported("lookaround")
                    : unsupported("this use of (?");
        }
        out.append(capturing && ++groups <= CAPTURES_MAX ? "(" : "(?:");
        Part content = alternatives(depth + 1);
        if (!accept(")")) {
            throw invalid("parentheses () not balanced");
        }
        out.append(')');
        return new Part(content.size() + 2, content.greedy());
    }

    private Part characterIn(BitSet set, boolean negated) {
        out.append(FramedText.frameRegex(set, negated, ignoreCase));
        checkComplexity(out.length(), QueryLimits.REGEX_TRANSLATED_CHARS_MAX);
        return new Part(ignoreCase ? 7 : 3, null);
    }

    private BitSet bracketItems() {
        BitSet set = new BitSet();
        do {
            BitSet named = accept("[:") ? namedClass() : shorthand();
            if (named == null) {
                addRange(set);
            } else {
                set.or(named);
            }
            if (atRangeHyphen()) {
                throw invalid("invalid character range");
            }
        } while (!accept("]"));
        return set;
    }

    private void addRange(BitSet set) {
        int from = bracketCharacter();
        int to = atRangeHyphen() && accept("-") ? bracketCharacter() : from;
        if (to < from) {
            throw invalid("invalid character range");
        }
        set.set(from, to + 1);
    }

    private boolean atRangeHyphen() {
        return peek(0) == '-' && peek(1) != ']';
    }

    private int bracketCharacter() {
        if (accept("[.") || accept("[=")) {
            throw unsupported("a collating element");
        } else if (accept("[:")) {
            throw invalid("invalid character range");
        }
        return character("brackets [] not balanced");
    }

    private BitSet namedClass() {
        StringBuilder name = new StringBuilder();
        while (!accept(":]")) {
            name.appendCodePoint(next("brackets [] not balanced"));
        }
        return RegexClasses.named(name.toString());
    }

    private @Nullable BitSet shorthand() {
        BitSet set = peek(0) == '\\' ? RegexClasses.shorthand(peek(1)) : null;
        at += set == null ? 0 : 2;
        return set;
    }

    /** Reads a literal or escaped character. */
    private int character(String errorAtEnd) {
        if (!accept("\\")) {
            return next(errorAtEnd);
        }
        int c = next("invalid escape \\ sequence");
        int known = "abBefnrtv0".indexOf(c);
        if ("cuUx".indexOf(c) >= 0 || (c == '0' && isDigit(peek(0)))) {
            throw unsupported("a character code");
        } else if (known < 0 && c < 128 && Character.isLetterOrDigit(c)) {
            throw invalid("invalid escape \\ sequence");
        }
        return known < 0 ? c : "\007\b\\\033\f\n\r\t\013\0".charAt(known);
    }

    /** Returns the character at an offset from the current position, or -1 after the end. */
    private int peek(int offset) {
        return at + offset < pattern.length ? pattern[at + offset] : -1;
    }

    private int next(String errorAtEnd) {
        if (at == pattern.length) {
            throw invalid(errorAtEnd);
        }
        return pattern[at++];
    }

    private boolean accept(String expected) {
        for (int i = 0; i < expected.length(); i++) {
            if (peek(i) != expected.charAt(i)) {
                return false;
            }
        }
        at += expected.length();
        return true;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static void checkComplexity(int value, int max) {
        if (value > max) {
            throw invalid("regular expression is too complex");
        }
    }

    private static QueryException unsupported(String feature) {
        return QueryException.notSupported(feature + " in a regular expression");
    }

    static QueryException invalid(String reason) {
        return new QueryException(
                SqlState.INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + reason);
    }
}
