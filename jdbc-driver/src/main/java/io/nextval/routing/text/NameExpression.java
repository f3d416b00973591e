package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/**
 * Evaluates the name argument of a sequence function: string literals with parentheses, casts and
 * {@code ||}. A {@code *} replaces each part that only the database can compute.
 */
final class NameExpression {
    private static final int DEPTH_MAX = 50;

    /** Characters that begin a placeholder in a template for dynamic SQL. */
    private static final String PLACES = "%$:?#{";

    private final SqlText sql;
    private final NameResolver names;
    private final StringBuilder name = new StringBuilder();
    private boolean known = true;
    private int parameter;
    private int depth;

    private NameExpression(SqlText sql, NameResolver names) {
        this.sql = sql;
        this.names = names;
    }

    /** Resolves the name in the tokens from {@code from} up to, but excluding, {@code to}. */
    static Named read(SqlText sql, int from, int to, NameResolver names) throws SQLException {
        NameExpression expression = new NameExpression(sql, names);
        expression.expression(from, to);
        String name = expression.name.toString();
        if (expression.known) {
            return names.text(name);
        }
        return expression.parameter > 0 && name.equals("*")
                ? new Named(null, false, expression.parameter, null)
                : names.like(name);
    }

    private void expression(int first, int end) throws SQLException {
        int from = first;
        int to = end;
        while (depth < DEPTH_MAX && sql.isSymbol(from, "(") && sql.closing(from) == to - 1) {
            from++;
            to--;
            depth++;
        }
        if (from >= to || depth++ >= DEPTH_MAX) {
            unknown();
            return;
        }
        int operator = sql.find(from, to, "|");
        if (operator > from && sql.isSymbol(operator + 1, "|")) {
            expression(from, operator);
            expression(operator + 2, to);
            return;
        }
        int cast = sql.find(from, to, "::");
        value(from, cast > from ? cast : to);
    }

    private void value(int from, int to) throws SQLException {
        boolean typed = sql.is(from, Token.Kind.WORD) && sql.is(from + 1, Token.Kind.STRING);
        if (sql.is(from, Token.Kind.STRING) || typed) {
            texts(typed ? from + 1 : from, to);
        } else if (sql.is(from, Token.Kind.PLACEHOLDER) && to == from + 1) {
            parameter = sql.placeholdersBefore(from) + 1;
            unknown();
        } else if (sql.isSymbol(from, "(") && sql.closing(from) == to - 1) {
            expression(from, to);
        } else {
            function(from, to);
        }
    }

    private void texts(int from, int to) {
        for (int i = from; i < to; i++) {
            if (!sql.is(i, Token.Kind.STRING)) {
                unknown(); // UESCAPE, COLLATE
                return;
            }
            Literal literal = sql.literal(i);
            int place = sql.isPiece() ? place(literal.value()) : -1;
            name.append(place < 0 ? literal.value() : literal.value().substring(0, place));
            if (place >= 0 || !literal.terminated()) {
                unknown();
            }
        }
    }

    private static int place(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (PLACES.indexOf(text.charAt(i)) >= 0) {
                return i;
            }
        }
        return -1;
    }

    private void function(int first, int to) throws SQLException {
        boolean qualified = sql.isWord(first, "pg_catalog") && sql.isSymbol(first + 1, ".");
        int from = qualified ? first + 2 : first;
        int arguments = from + 2;
        int close = to - 1;
        if (!sql.isSymbol(from + 1, "(") || sql.closing(from + 1) != close) {
            unknown();
            return;
        }
        int comma = sql.find(arguments, close, ",");
        switch (sql.word(from)) {
            case "cast" -> {
                int as = arguments;
                while (as < close && !sql.isWord(as, "as")) {
                    as++;
                }
                expression(arguments, as);
            }
            case "to_regclass", "text", "regclass" -> expression(arguments, close);
            case "concat" -> {
                int start = arguments;
                while (comma >= 0) {
                    expression(start, comma);
                    start = comma + 1;
                    comma = sql.find(start, close, ",");
                }
                expression(start, close);
            }
            case "pg_get_serial_sequence" -> column(arguments, comma, close);
            default -> unknown();
        }
    }

    private void column(int from, int comma, int to) throws SQLException {
        String table = comma < 0 ? null : constant(from, comma);
        String column = comma < 0 ? null : constant(comma + 1, to);
        String sequence = table == null || column == null ? null : names.ofColumn(table, column);
        if (table == null || column == null) {
            unknown();
        } else if (sequence != null) {
            name.append(sequence);
        }
    }

    private @Nullable String constant(int from, int to) throws SQLException {
        NameExpression expression = new NameExpression(sql, names);
        expression.depth = depth;
        expression.expression(from, to);
        return expression.known ? expression.name.toString() : null;
    }

    private void unknown() {
        known = false;
        name.append('*');
    }
}
