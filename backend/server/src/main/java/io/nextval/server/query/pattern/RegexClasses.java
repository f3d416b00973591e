package io.nextval.server.query.pattern;

import io.nextval.server.query.value.QueryException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Sets of characters in regular expressions: {@code [a-z]}, {@code [[:digit:]]}, {@code \d}. */
final class RegexClasses {
    private static final int ITEMS_MAX = 1_000;

    private final int[] text;
    private final boolean ignoreCase;
    private int at;

    /**
     * @param at the place after the opening bracket
     */
    RegexClasses(int[] text, int at, boolean ignoreCase) {
        this.text = text;
        this.ignoreCase = ignoreCase;
        this.at = at;
    }

    /** Returns the place after the closing bracket. */
    int end() {
        return at;
    }

    IntPredicate read() {
        boolean negated = next('^');
        List<IntPredicate> items = new ArrayList<>();
        while (items.isEmpty() || peek() != ']') {
            items.add(item());
            if (items.size() > ITEMS_MAX) {
                throw RegexParser.invalid("regular expression is too complex");
            }
        }
        at++;
        IntPredicate set = c -> isIn(items, c);
        IntPredicate either = ignoreCase ? inEitherCase(set) : set;
        return negated ? either.negate() : either;
    }

    static IntPredicate inEitherCase(IntPredicate test) {
        return c ->
                test.test(c)
                        || test.test(Character.toLowerCase(c))
                        || test.test(Character.toUpperCase(c));
    }

    private static boolean isIn(List<IntPredicate> items, int c) {
        for (IntPredicate item : items) {
            if (item.test(c)) {
                return true;
            }
        }
        return false;
    }

    private IntPredicate item() {
        if (peek() == '[' && at + 1 < text.length && text[at + 1] == ':') {
            return named();
        }
        if (peek() == '\\' && at + 1 < text.length) {
            IntPredicate shorthand = shorthand(text[at + 1]);
            if (shorthand != null) {
                at += 2;
                return shorthand;
            }
        }
        int from = character();
        if (peek() != '-' || at + 1 >= text.length || text[at + 1] == ']') {
            return c -> c == from;
        }
        at++;
        int to = character();
        if (to < from) {
            throw RegexParser.invalid("invalid character range");
        }
        return c -> c >= from && c <= to;
    }

    private IntPredicate named() {
        int begin = at + 2;
        int end = begin;
        while (end < text.length && text[end] != ':') {
            end++;
        }
        if (end + 1 >= text.length || text[end + 1] != ']') {
            throw RegexParser.invalid("brackets [] not balanced");
        }
        at = end + 2;
        return switch (new String(text, begin, end - begin)) {
            case "alpha" -> Character::isLetter;
            case "digit" -> Character::isDigit;
            case "alnum" -> Character::isLetterOrDigit;
            case "upper" -> Character::isUpperCase;
            case "lower" -> Character::isLowerCase;
            case "space" -> RegexClasses::isSpace;
            case "blank" -> c -> c == ' ' || c == '\t';
            case "punct" -> c -> c > ' ' && c < 127 && !Character.isLetterOrDigit(c);
            case "xdigit" -> c -> Character.digit(c, 16) >= 0 && c < 128;
            case "cntrl" -> Character::isISOControl;
            case "print" -> c -> !Character.isISOControl(c);
            case "graph" -> c -> !Character.isISOControl(c) && !isSpace(c);
            case "word" -> RegexClasses::isWord;
            default -> throw RegexParser.invalid("invalid character class");
        };
    }

    private int character() {
        int c = peek();
        at++;
        if (c == '[' && (peek() == '.' || peek() == '=')) {
            throw QueryException.notSupported("a collating element in a regular expression");
        }
        if (c == '\\') {
            c = escaped(peek());
            at++;
        }
        return c;
    }

    private boolean next(int c) {
        boolean there = at < text.length && text[at] == c;
        at += there ? 1 : 0;
        return there;
    }

    private int peek() {
        if (at >= text.length) {
            throw RegexParser.invalid("brackets [] not balanced");
        }
        return text[at];
    }

    /** Returns the characters that a backslash and a letter stand for, null if for none. */
    static @Nullable IntPredicate shorthand(int letter) {
        return switch (letter) {
            case 'd' -> Character::isDigit;
            case 'D' -> c -> !Character.isDigit(c);
            case 's' -> RegexClasses::isSpace;
            case 'S' -> c -> !isSpace(c);
            case 'w' -> RegexClasses::isWord;
            case 'W' -> c -> !isWord(c);
            default -> null;
        };
    }

    /** Returns the character that stands for itself or another one behind a backslash. */
    static int escaped(int c) {
        return switch (c) {
            case 'a' -> 7;
            case 'b' -> '\b';
            case 'B' -> '\\';
            case 'e' -> 27;
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'v' -> 11;
            case '0' -> 0;
            default -> {
                if (Character.isLetterOrDigit(c)) {
                    throw RegexParser.invalid("invalid escape \\ sequence");
                }
                yield c;
            }
        };
    }

    static boolean isWord(int c) {
        return c == '_' || Character.isLetterOrDigit(c);
    }

    private static boolean isSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r') || Character.isSpaceChar(c);
    }
}
