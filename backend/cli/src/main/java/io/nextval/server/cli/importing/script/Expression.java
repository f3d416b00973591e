package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Line;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A summary of a value or a default: whether it is a literal or a bare draw, and which sequences
 * and routines it uses. Nothing is computed.
 */
final class Expression {
    /** Casts and parentheses do not change the kind. */
    enum Kind {
        EMPTY,
        LITERAL,
        NULL,
        DEFAULT,
        DRAW,
        OTHER
    }

    /** With one of these, a draw may happen more or less often than once. */
    private static final Set<String> CONDITIONS =
            Set.of(
                    "SELECT",
                    "CASE",
                    "COALESCE",
                    "IF",
                    "IIF",
                    "IFNULL",
                    "ISNULL",
                    "NULLIF",
                    "NVL",
                    "NVL2",
                    "DECODE");

    /** MySQL's ways to name a column in ON DUPLICATE KEY UPDATE. */
    private static final Set<String> PROPOSED = Set.of("VALUES", "VALUE", "LAST_INSERT_ID");

    /** Common functions of seed data. In PostgreSQL, any other function may return several rows. */
    private static final Pattern SCALAR =
            Pattern.compile(
                    "NOW|CURRENT_\\w+|COALESCE|CONCAT|LOWER|UPPER|MD5|CRYPT|GEN_SALT|GEN_RANDOM_UUID"
                            + "|UUID_GENERATE_V4|TO_DATE|TO_TIMESTAMP|MIN|MAX");

    private final Contents contents;
    private final StringBuilder literal = new StringBuilder();
    private final List<Counter> draws = new ArrayList<>();
    private final Set<String> routines = new LinkedHashSet<>();
    private final Set<String> functions = new LinkedHashSet<>();
    private @Nullable String onlyName;
    private Kind kind = Kind.EMPTY;
    private boolean conditional;
    private boolean computedName;
    private boolean inType;

    Expression(Contents contents) {
        this.contents = contents;
    }

    /** A draw from a sequence, as the default of a serial column is. */
    static Expression drawFrom(Counter sequence, Contents contents) {
        Expression draw = new Expression(contents);
        draw.draws.add(sequence);
        draw.kind = Kind.DRAW;
        return draw;
    }

    /** A call of a routine, as the default that a column has from its domain is. */
    static Expression callOf(String routine, Contents contents) {
        Expression call = new Expression(contents);
        call.routines.add(routine);
        call.kind = Kind.OTHER;
        return call;
    }

    Kind kind() {
        return kind;
    }

    /** With its sign; valid until the next {@link #read}. */
    CharSequence literal() {
        return literal;
    }

    List<Counter> draws() {
        return draws;
    }

    /** The functions that it calls and the file does not define, in upper case. */
    Set<String> functions() {
        return functions;
    }

    /** Whether it is certain to give one value in a select list, and not a set of them. */
    boolean isScalar() {
        return !contents.dialect().columnsHaveSequences()
                || (routines.isEmpty() && functions.stream().allMatch(SCALAR.asMatchPredicate()));
    }

    /** Whether it is just this column, perhaps of the row that ON CONFLICT proposed. */
    boolean isOnly(String column) {
        return column.equalsIgnoreCase(onlyName);
    }

    boolean isLike(Expression other) {
        return kind == other.kind
                && draws.equals(other.draws)
                && routines.equals(other.routines)
                && literal.compareTo(other.literal) == 0;
    }

    /**
     * Reads the next expression into this object. The token that ends it is read next: a comma, a
     * closing parenthesis, or one of the words.
     *
     * @param depth of the parentheses around it
     */
    Expression read(Tokens tokens, int depth, Set<String> ends) throws IOException {
        kind = Kind.EMPTY;
        literal.setLength(0);
        draws.clear();
        routines.clear();
        functions.clear();
        onlyName = null;
        conditional = false;
        computedName = false;
        inType = false;
        boolean empty = true;
        while (tokens.next()) {
            boolean outermost = tokens.depth() == depth;
            String word = tokens.isNumber() ? "" : tokens.word();
            if (tokens.depth() < depth
                    || (outermost
                            && (tokens.isSymbol(',')
                                    || (kind != Kind.EMPTY && ends.contains(word))))) {
                tokens.back();
                break;
            } else if (tokens.kind() == Tokens.Kind.SYMBOL) {
                symbol(tokens.view().charAt(0));
            } else if (tokens.isNumber() || tokens.isString()) {
                if (is(Kind.LITERAL)) {
                    literal.append(tokens.view());
                }
            } else {
                word(tokens, word);
                empty = false;
            }
        }
        kind = kind == Kind.EMPTY && !empty ? Kind.OTHER : kind;
        return this;
    }

    private void symbol(char symbol) {
        if (symbol == ':') {
            inType = true;
        } else if (symbol == '-' && kind == Kind.EMPTY) {
            literal.append(symbol);
        } else if (symbol != '('
                && symbol != ')'
                && !(inType && (symbol == ',' || symbol == '.'))
                && !(symbol == '+' && kind == Kind.EMPTY)) {
            kind = Kind.OTHER;
            inType = false;
            onlyName = null;
        }
    }

    private void word(Tokens tokens, String word) throws IOException {
        conditional |= CONDITIONS.contains(word);
        switch (word) {
            case "CAST" -> {}
            case "AS" -> inType = true;
            case "NULL" -> is(Kind.NULL);
            case "DEFAULT" -> is(Kind.DEFAULT);
            default -> name(tokens, word);
        }
    }

    private void name(Tokens tokens, String word) throws IOException {
        if (word.equals("NEXT") && tokens.accept("VALUE") && tokens.accept("FOR")) {
            draw(contents.counter(tokens.requiredName()));
            return;
        }
        List<String> name = word.equals("NEXT") ? List.of(word) : tokens.nameHere();
        int last = name.size() - 1;
        String function = last < 0 ? "" : name.get(last).toUpperCase(Locale.ROOT);
        boolean call = tokens.isNext('(');
        conditional |= call && CONDITIONS.contains(function);
        if (call && function.equals("TO_NUMBER") && last == 0) {
            return; // a cast
        } else if (call && (function.equals("NEXTVAL") || function.equals("SETVAL"))) {
            tokens.next();
            conditional |= function.equals("SETVAL");
            draw(SequenceArgument.read(tokens, contents));
        } else if (function.equals("NEXTVAL") && last > 0) {
            draw(contents.counter(name.subList(0, last)));
        } else if (function.equals("NEXTVAL") && tokens.accept("FOR")) {
            draw(contents.counter(tokens.requiredName()));
        } else if (!(call && kind == Kind.EMPTY && PROPOSED.contains(function))) {
            boolean alone = kind == Kind.EMPTY && !call && literal.length() == 0;
            is(Kind.OTHER);
            if (alone && (last == 0 || (last == 1 && name.get(0).equalsIgnoreCase("excluded")))) {
                onlyName = function;
            }
            if (last >= 0 && contents.code().defines(name.get(last))) {
                routines.add(name.get(last));
            } else if (call && !inType) {
                functions.add(function);
            }
        }
    }

    private void draw(@Nullable Counter sequence) {
        inType = false;
        is(sequence == null || conditional || literal.length() > 0 ? Kind.OTHER : Kind.DRAW);
        if (sequence == null) {
            computedName = true;
        } else {
            draws.add(sequence);
        }
    }

    /** Takes an operand; true if it is the only one so far. */
    private boolean is(Kind operand) {
        if (inType && kind != Kind.EMPTY) {
            return false;
        }
        onlyName = null;
        kind = kind == Kind.EMPTY && !inType ? operand : Kind.OTHER;
        return kind == operand;
    }

    /** Applies what one evaluation does; returns the value that it drew last, if that is known. */
    @Nullable BigInteger runOnce(Line line) {
        if (draws.isEmpty() && routines.isEmpty() && !computedName) {
            return null;
        } else if (conditional || computedName) {
            runOften(new Unknown(line, "an expression draws from it or sets it"));
            return null;
        }
        callRoutines(line);
        BigInteger value = null;
        for (Counter sequence : draws) {
            value = sequence.draw();
        }
        return value;
    }

    /** Applies what an unknown number of evaluations do. */
    void runOften(Unknown why) {
        draws.forEach(sequence -> sequence.lose(why));
        callRoutines(why.line());
        if (computedName) {
            contents.failAll(new Unknown(why.line(), "the name of a sequence is computed"));
        }
    }

    private void callRoutines(Line line) {
        for (String routine : routines) {
            contents.code()
                    .run(
                            Words.of(routine),
                            new Unknown(
                                    line, routine + " is called, and its code is not evaluated"));
        }
    }
}
