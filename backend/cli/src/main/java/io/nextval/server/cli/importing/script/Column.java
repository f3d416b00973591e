package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.CopyColumn;
import io.nextval.server.cli.importing.script.lexer.Line;
import io.nextval.server.cli.importing.script.lexer.Unknown;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A column in a file, with its default and the range of its values. Partitions share their parent's
 * columns.
 */
final class Column implements CopyColumn {
    String name;
    String type = "";
    boolean unsigned;

    /** Kept for every column, since a later statement may make it a numbered one. */
    final Extremes values = new Extremes();

    /** Whether a row has NULL or 0, which MySQL replaces when the column becomes numbered. */
    boolean blanks;

    /** The counter of an identity or AUTO_INCREMENT column. */
    @Nullable Counter identity;

    /** Its default; several if tables that share the column have different ones. */
    final List<Expression> defaults = new ArrayList<>();

    /** Whether NULL stands for the default. */
    boolean defaultOnNull;

    /** Whether an INSERT without a list of columns leaves it out. */
    boolean hidden;

    /** Whether the database computes it from other columns. */
    boolean generated;

    /** Whether a parent table and its children share it. */
    boolean shared;

    /** The sequences that are dropped with it, of all tables that share it. */
    final Set<Counter> owned = new LinkedHashSet<>();

    /**
     * A sequence with the name that a serial column's would have. Some tools export serials this
     * way.
     */
    @Nullable Counter namesake;

    Column(String name) {
        this.name = name;
    }

    /**
     * The sequences whose values it has: those of a default that is a bare draw, or without a
     * default those that it owns. The values of {@code 2026000000 + nextval('s')} are not of s.
     */
    Set<Counter> sequences() {
        Set<Counter> sequences = new LinkedHashSet<>(defaults.isEmpty() ? owned : Set.of());
        if (namesake != null) {
            sequences.add(namesake);
        }
        for (Expression expression : defaults) {
            if (expression.kind() == Expression.Kind.DRAW) {
                sequences.addAll(expression.draws());
            }
        }
        return sequences;
    }

    /** Its sequences, and the counters that it owns. */
    Stream<Counter> counters() {
        return Stream.concat(owned.stream(), sequences().stream());
    }

    void own(Table table, Counter sequence) {
        owned.add(sequence);
        sequence.owner = table;
    }

    /** The sequences that it owns in one of the tables that share it. */
    List<Counter> ownedIn(Table table) {
        return owned.stream().filter(sequence -> sequence.owner == table).toList();
    }

    /** The sequence that it owns in this table, or else in another one that shares it. */
    @Nullable Counter sequenceIn(Table table) {
        return Stream.concat(ownedIn(table).stream(), owned.stream()).findFirst().orElse(null);
    }

    /** A table that shares the column keeps the other tables' defaults. */
    void setDefault(Expression expression) {
        if (!shared) {
            defaults.clear();
        }
        addDefault(expression);
    }

    void addDefault(Expression expression) {
        if (defaults.stream().noneMatch(expression::isLike)) {
            defaults.add(expression);
        }
    }

    /** Records a row that takes the column's default. */
    void takeDefault(Line line) {
        if (identity != null) {
            drawn(identity.draw(), line);
        } else if (defaults.isEmpty()) {
            blanks = true;
        }
        for (Expression expression : defaults) {
            take(expression, line);
        }
    }

    /** Records a row with an explicit value. */
    void take(Expression value, Line line) {
        BigInteger drawn = value.runOnce(line);
        switch (value.kind()) {
            case LITERAL -> take(value.literal(), line);
            case DRAW -> drawn(drawn, line);
            case NULL, DEFAULT, EMPTY -> blanks = true;
            case OTHER -> values.addUnknown(line, "a value of its column is computed");
        }
    }

    @Override
    public void take(CharSequence literal, Line line) {
        blanks |= isZero(literal);
        if (!values.add(literal)) {
            values.addUnknown(line, "a value of its column is not a plain integer");
        }
    }

    static boolean isZero(CharSequence literal) {
        return literal.length() == 1 && literal.charAt(0) == '0';
    }

    private void drawn(@Nullable BigInteger value, Line line) {
        if (value == null) {
            values.addUnknown(line, "a value of its column is drawn at an unknown position");
        } else {
            values.add(value);
        }
    }

    /** Records an unknown number of rows that take the default. */
    void takeDefaults(Unknown why) {
        if (identity != null) {
            identity.lose(why);
        }
        defaults.forEach(expression -> expression.runOften(why));
        blanks = true;
        takeUnknown(why);
    }

    void takeUnknown(Unknown why) {
        values.addUnknown(why.line(), why.cause());
    }
}
