package io.nextval.server.query.pattern;

import io.nextval.server.query.value.QueryException;
import io.nextval.sql.SqlState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Reads PostgreSQL's advanced regular expressions into a tree. What cannot be matched in linear
 * time, lookaround and back references, is refused.
 */
final class RegexParser {
    private static final int NESTING_MAX = 100;
    private static final int REPETITIONS_MAX = 255;

    /** A part of an expression. */
    sealed interface Node {
        /** One character that is as asked. */
        record One(IntPredicate test) implements Node {}

        /** A place between characters. */
        record At(Place place) implements Node {}

        record Sequence(List<Node> parts) implements Node {}

        record Choice(List<Node> branches) implements Node {}

        /** From {@code min} to {@code max} times, -1 for any number. */
        record Repeat(Node part, int min, int max, boolean greedy) implements Node {}

        /** What the parentheses of a number, 1 for the first, hold. */
        record Group(int number, Node part) implements Node {}
    }

    /** Where a constraint holds. */
    enum Place {
        START,
        END,
        WORD_START,
        WORD_END,
        WORD_EDGE,
        NO_WORD_EDGE
    }

    private final int[] text;
    private boolean ignoreCase;
    private int at;
    private int depth;
    private int groups;

    RegexParser(String pattern, boolean ignoreCase) {
        this.text = pattern.codePoints().toArray();
        this.ignoreCase = ignoreCase;
    }

    /** Returns how many groups were read. */
    int groups() {
        return groups;
    }

    /**
     * @throws QueryException 2201B for what is no expression, 0AX00 for what is not served
     */
    Node parse() {
        options();
        Node node = choice();
        if (at < text.length) {
            throw invalid("parentheses () not balanced");
        }
        return node;
    }

    /** The letters of {@code (?i)} at the beginning. */
    private void options() {
        if (!follows("(?") || at + 2 >= text.length || !Character.isLetter(text[at + 2])) {
            return;
        }
        at += 2;
        while (at < text.length && text[at] != ')') {
            switch (text[at]) {
                case 'i' -> ignoreCase = true;
                case 'c' -> ignoreCase = false;
                case 's', 't', 'e' -> {}
                default ->
                        throw QueryException.notSupported(
                                "the option " + Character.toString(text[at]) + " of an expression");
            }
            at++;
        }
        expect(')');
    }

    private Node choice() {
        depth++;
        if (depth > NESTING_MAX) {
            throw invalid("regular expression is too complex");
        }
        List<Node> branches = new ArrayList<>();
        branches.add(sequence());
        while (accept('|')) {
            branches.add(sequence());
        }
        depth--;
        return branches.size() == 1 ? branches.get(0) : new Node.Choice(branches);
    }

    private Node sequence() {
        List<Node> parts = new ArrayList<>();
        while (at < text.length && text[at] != '|' && text[at] != ')') {
            parts.add(quantified(atom()));
        }
        return new Node.Sequence(parts);
    }

    private Node quantified(Node atom) {
        int min = 0;
        int max = -1;
        if (accept('+')) {
            min = 1;
        } else if (accept('?')) {
            max = 1;
        } else if (isBound()) {
            at++;
            min = number();
            max = min;
            if (accept(',')) {
                max = at < text.length && text[at] == '}' ? -1 : number();
            }
            expect('}');
            if (min > REPETITIONS_MAX || max > REPETITIONS_MAX || (max >= 0 && max < min)) {
                throw invalid("invalid repetition count(s)");
            }
        } else if (!accept('*')) {
            return atom;
        }
        if (atom instanceof Node.At) {
            throw invalid("quantifier operand invalid");
        }
        boolean greedy = !accept('?');
        if (at < text.length && (isQuantifier(text[at]) || isBound())) {
            throw invalid("quantifier operand invalid");
        }
        return new Node.Repeat(atom, min, max, greedy);
    }

    private static boolean isQuantifier(int c) {
        return c == '*' || c == '+' || c == '?';
    }

    private boolean isBound() {
        return at + 1 < text.length && text[at] == '{' && isDigit(text[at + 1]);
    }

    private int number() {
        int begin = at;
        int number = 0;
        while (at < text.length && isDigit(text[at])) {
            number = Math.min(number * 10 + text[at] - '0', REPETITIONS_MAX + 1);
            at++;
        }
        if (at == begin) {
            throw invalid("invalid repetition count(s)");
        }
        return number;
    }

    private Node atom() {
        int c = text[at];
        at++;
        return switch (c) {
            case '(' -> group();
            case '[' -> {
                RegexClasses set = new RegexClasses(text, at, ignoreCase);
                IntPredicate test = set.read();
                at = set.end();
                yield new Node.One(test);
            }
            case '.' -> new Node.One(any -> true);
            case '^' -> new Node.At(Place.START);
            case '$' -> new Node.At(Place.END);
            case '\\' -> escape();
            case '*', '+', '?' -> throw invalid("quantifier operand invalid");
            default -> one(other -> other == c);
        };
    }

    private Node group() {
        boolean counted = !follows("?");
        if (!counted) {
            if (!follows("?:")) {
                throw QueryException.notSupported("lookaround in a regular expression");
            }
            at += 2;
        }
        int number = counted ? ++groups : 0;
        Node part = choice();
        if (!accept(')')) {
            throw invalid("parentheses () not balanced");
        }
        return counted ? new Node.Group(number, part) : part;
    }

    private Node escape() {
        if (at == text.length) {
            throw invalid("invalid escape \\ sequence");
        }
        int c = text[at];
        at++;
        IntPredicate shorthand = RegexClasses.shorthand(c);
        if (shorthand != null) {
            return new Node.One(shorthand);
        }
        return switch (c) {
            case 'A' -> new Node.At(Place.START);
            case 'Z' -> new Node.At(Place.END);
            case 'm' -> new Node.At(Place.WORD_START);
            case 'M' -> new Node.At(Place.WORD_END);
            case 'y' -> new Node.At(Place.WORD_EDGE);
            case 'Y' -> new Node.At(Place.NO_WORD_EDGE);
            default -> {
                if (isDigit(c) && c != '0') {
                    throw QueryException.notSupported("a back reference in a regular expression");
                }
                int character = RegexClasses.escaped(c);
                yield one(other -> other == character);
            }
        };
    }

    /** One character, in either case if the expression ignores it. */
    private Node one(IntPredicate test) {
        return new Node.One(ignoreCase ? RegexClasses.inEitherCase(test) : test);
    }

    private boolean follows(String expected) {
        for (int i = 0; i < expected.length(); i++) {
            if (at + i >= text.length || text[at + i] != expected.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private boolean accept(int c) {
        boolean there = at < text.length && text[at] == c;
        at += there ? 1 : 0;
        return there;
    }

    private void expect(int c) {
        if (!accept(c)) {
            throw invalid(c == '}' ? "invalid repetition count(s)" : "parentheses () not balanced");
        }
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    static QueryException invalid(String why) {
        return new QueryException(
                SqlState.INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + why);
    }
}
