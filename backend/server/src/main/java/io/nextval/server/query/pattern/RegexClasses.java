package io.nextval.server.query.pattern;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/**
 * PostgreSQL's character classes, such as {@code [:alpha:]} and {@code \w}, as sets of code points.
 * RE2/J's classes of the same names cover only ASCII. Thread-safe; callers must not modify the
 * sets.
 */
final class RegexClasses {
    /** Filled on first use, because computing a class tests every code point. */
    private static final Map<String, BitSet> SETS = new ConcurrentHashMap<>();

    private RegexClasses() {}

    static BitSet named(String name) {
        return SETS.computeIfAbsent(name, key -> setOf(members(name)));
    }

    /** Returns the class that a backslash and this letter denote, or null if there is none. */
    static @Nullable BitSet shorthand(int letter) {
        return switch (letter) {
            case 'd' -> named("digit");
            case 's' -> named("space");
            case 'w' -> named("word");
            case 'D' -> complement(named("digit"));
            case 'S' -> complement(named("space"));
            case 'W' -> complement(named("word"));
            default -> null;
        };
    }

    static BitSet complement(BitSet set) {
        BitSet others = (BitSet) set.clone();
        others.flip(0, Character.MAX_CODE_POINT + 1);
        return others;
    }

    /** Returns a set as an RE2/J bracket expression. */
    static String toRegex(BitSet set) {
        // RE2/J turns [Aa] into a case-folded literal and then confuses it with A, as in A|[Aa]b.
        // An unpaired surrogate, which no valid text contains, prevents that.
        StringBuilder regex = new StringBuilder("[\\x{d800}");
        int from = set.nextSetBit(0);
        while (from >= 0) {
            int end = set.nextClearBit(from);
            regex.append(literal(from)).append(end - from > 1 ? '-' + literal(end - 1) : "");
            from = set.nextSetBit(end);
        }
        return regex.append(']').toString();
    }

    static boolean isWord(int c) {
        return c == '_' || Character.isLetterOrDigit(c);
    }

    private static IntPredicate members(String name) {
        return switch (name) {
            case "alpha" -> Character::isLetter;
            case "digit" -> Character::isDigit;
            case "alnum" -> Character::isLetterOrDigit;
            case "upper" -> Character::isUpperCase;
            case "lower" -> Character::isLowerCase;
            case "space" -> RegexClasses::isSpace;
            case "blank" -> c -> c == ' ' || c == '\t';
            case "punct" -> c -> c > ' ' && c < 127 && !Character.isLetterOrDigit(c);
            case "xdigit" -> c -> c < 128 && Character.digit(c, 16) >= 0;
            case "cntrl" -> Character::isISOControl;
            case "print" -> c -> !Character.isISOControl(c);
            case "graph" -> c -> !Character.isISOControl(c) && !isSpace(c);
            case "word" -> RegexClasses::isWord;
            default -> throw RegexTranslator.invalid("invalid character class");
        };
    }

    private static BitSet setOf(IntPredicate members) {
        BitSet set = new BitSet();
        for (int c = 0; c <= Character.MAX_CODE_POINT; c++) {
            set.set(c, members.test(c));
        }
        return set;
    }

    /** Escapes ASCII punctuation, which may be syntax, and surrogates, which may form a pair. */
    private static String literal(int c) {
        return (c < 128 && !isWord(c)) || Character.getType(c) == Character.SURROGATE
                ? "\\x{" + Integer.toHexString(c) + '}'
                : Character.toString(c);
    }

    private static boolean isSpace(int c) {
        return (c >= '\t' && c <= '\r') || Character.isSpaceChar(c);
    }
}
