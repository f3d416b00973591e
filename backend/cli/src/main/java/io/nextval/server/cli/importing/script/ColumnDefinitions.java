package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses column definitions in CREATE TABLE and ALTER TABLE. */
final class ColumnDefinitions {
    private static final int NAME_BYTES_MAX = 63;
    private static final Set<String> SERIALS =
            Set.of("serial", "smallserial", "bigserial", "serial2", "serial4", "serial8");

    /** What may follow the expression of a default. */
    private static final Set<String> AFTER_DEFAULT =
            Set.of(
                    "NOT",
                    "NULL",
                    "CONSTRAINT",
                    "PRIMARY",
                    "UNIQUE",
                    "CHECK",
                    "REFERENCES",
                    "COLLATE",
                    "COMMENT",
                    "ON",
                    "FOR",
                    "WITH",
                    "ENABLE",
                    "DISABLE",
                    "AUTO_INCREMENT",
                    "FIRST",
                    "AFTER",
                    "INVISIBLE",
                    "NULL_TO_DEFAULT",
                    "SEQUENCE",
                    "KEY",
                    "SELECTIVITY");

    /** Where a definition has one of these, it has no type. */
    private static final Set<String> NO_TYPES =
            Set.of(
                    "DEFAULT",
                    "ADD",
                    "SET",
                    "DROP",
                    "GENERATED",
                    "AS",
                    "NULL",
                    "NOT",
                    "RESTART",
                    "IDENTITY",
                    "WITH",
                    "CONSTRAINT",
                    "RENAME");

    private final Tokens tokens;
    private final Contents contents;
    private final Dialect dialect;
    private final SequenceStatements sequences;

    ColumnDefinitions(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.dialect = contents.dialect();
        this.sequences = new SequenceStatements(tokens, contents);
    }

    /**
     * Reads up to and including the comma or parenthesis after the definition.
     *
     * @param quoted whether the column's name is quoted
     * @param change whether it follows ALTER COLUMN, and so may have options without IDENTITY
     * @return whether it has AUTO_INCREMENT
     */
    boolean read(Table table, Column column, boolean quoted, int depth, boolean change)
            throws IOException {
        boolean automatic = false;
        boolean options = change;
        boolean typeNext = true;
        while (tokens.next() && !tokens.endsItem(depth)) {
            String word = tokens.word();
            if (typeNext
                    && tokens.isName()
                    && !NO_TYPES.contains(word)
                    && !(change && word.equals("TYPE"))) {
                automatic = type(table, column, quoted);
                typeNext = false;
                continue;
            }
            column.generated |= word.equals("AS") && tokens.isNext('(');
            column.hidden |= typeNext && word.equals("AS"); // a computed column of SQL Server
            typeNext = change && word.equals("TYPE");
            switch (word) {
                case "IDENTITY" -> {
                    identity(number(table, column, quoted));
                    options = true;
                }
                case "AUTO_INCREMENT", "AUTOINCREMENT", "SERIAL" -> {
                    automatic(table, column, quoted);
                    automatic = true;
                    if (word.equals("SERIAL") && tokens.accept("DEFAULT")) {
                        tokens.accept("VALUE");
                    }
                }
                case "UNSIGNED", "ZEROFILL" -> column.unsigned = true;
                case "BY" -> tokens.accept("DEFAULT");
                case "ON" -> on(column);
                case "NULL_TO_DEFAULT" -> column.defaultOnNull = true;
                case "DEFAULT" -> setDefault(column, depth);
                case "DROP" -> drop(column);
                case "CHECK", "AS" -> tokens.skipParentheses();
                case "REFERENCES", "CONSTRAINT" -> {
                    tokens.name();
                    tokens.skipParentheses();
                }
                case "INVISIBLE", "HIDDEN" -> column.hidden = true;
                case "FIRST" -> move(table, column, null);
                case "AFTER" ->
                        move(table, column, table.column(dialect, tokens.requiredName().get(0)));
                case "BEFORE", "VISIBLE" -> table.ordered = false;
                case "RENAME" -> {
                    tokens.accept("TO");
                    rename(table, column, tokens.requiredName().get(0));
                }
                case "USING" -> {
                    if (change) {
                        converted(column, depth);
                    }
                }
                default -> {
                    if (options) {
                        option(word, table, column, quoted, change);
                    }
                }
            }
        }
        if (column.identity != null && !column.type.isEmpty() && !column.shared) {
            column.identity.type = column.type;
            column.identity.unsigned = column.unsigned;
        }
        return automatic;
    }

    private boolean type(Table table, Column column, boolean quoted) throws IOException {
        List<String> name = tokens.nameHere();
        String written = name.isEmpty() ? "" : name.get(name.size() - 1);
        column.type = written.toLowerCase(Locale.ROOT);
        column.unsigned = false;
        column.hidden =
                dialect == Dialect.SQL_SERVER
                        && (column.identity != null
                                || Set.of("timestamp", "rowversion").contains(column.type));
        tokens.skipParentheses();
        if (contents.code().defines(written) && contents.code().draws(written)) {
            column.setDefault(Expression.callOf(written, contents));
        } else if (SERIALS.contains(column.type) && dialect.columnsHaveSequences()) {
            Counter sequence = newCounter(table, column, quoted);
            column.setDefault(Expression.drawFrom(sequence, contents));
        } else if (SERIALS.contains(column.type)) {
            column.unsigned = dialect == Dialect.MYSQL;
            column.type = column.unsigned ? "bigint" : column.type;
            automatic(table, column, quoted);
            return true;
        }
        return false;
    }

    /** Puts a column after another one, or first. */
    private static void move(Table table, Column column, @Nullable Column after) {
        table.columns.remove(column);
        table.columns.add(after == null ? 0 : table.columns.indexOf(after) + 1, column);
    }

    /** ON NULL, and the actions of a foreign key, whose SET DEFAULT is no default. */
    private void on(Column column) throws IOException {
        if (tokens.accept("NULL")) {
            column.defaultOnNull = true;
        } else if ((tokens.accept("DELETE") || tokens.accept("UPDATE"))
                && (tokens.accept("SET") || tokens.accept("NO"))) {
            tokens.next();
        }
    }

    /** After DEFAULT. */
    void setDefault(Column column, int depth) throws IOException {
        if (tokens.accept("ON")) {
            column.defaultOnNull = tokens.accept("NULL");
        }
        column.setDefault(readDefault(depth));
    }

    Expression readDefault(int depth) throws IOException {
        return new Expression(contents).read(tokens, depth, AFTER_DEFAULT);
    }

    private void drop(Column column) throws IOException {
        if (tokens.accept("DEFAULT") && !column.shared) {
            column.defaults.clear();
        } else if (tokens.accept("IDENTITY")) {
            dropIdentity(column);
        }
    }

    void dropIdentity(Column column) {
        if (column.identity != null) {
            contents.counters().remove(column.identity);
            column.owned.remove(column.identity);
            column.identity = null;
            column.defaultOnNull = false;
        }
    }

    /** After USING: anything but a cast of the column itself gives it other values. */
    private void converted(Column column, int depth) throws IOException {
        Unknown why = contents.because("USING computes the values of a column");
        Expression values = new Expression(contents).read(tokens, depth, Set.of());
        values.runOften(why);
        if (!values.isOnly(column.name)) {
            column.takeUnknown(why);
        }
    }

    void rename(Table table, Column column, String name) {
        column.name = name;
        contents.move(table, table.place);
    }

    private void option(String word, Table table, Column column, boolean quoted, boolean change)
            throws IOException {
        if (word.equals("RESTART")) {
            contents.hasPositions();
            if (column.identity == null && column.owned.isEmpty()) {
                newCounter(table, column, quoted).defined = dialect.startIsPosition();
            }
        }
        Counter counter = column.identity != null ? column.identity : column.sequenceIn(table);
        if (counter == null) {
            return;
        } else if (word.equals("SEQUENCE") && tokens.accept("NAME")) {
            List<String> name = tokens.requiredName();
            contents.counters()
                    .move(
                            counter,
                            name.size() > 1
                                    ? contents.place(name)
                                    : table.place.withObject(name.get(0)));
            return;
        } else if (change && word.equals("SET")) {
            counter.beforeChange();
        }
        sequences.option(word, counter);
    }

    private void automatic(Table table, Column column, boolean quoted) {
        boolean added = column.identity == null;
        Counter counter = number(table, column, quoted);
        counter.follows = column.values;
        column.defaultOnNull = true;
        if (added && column.blanks) {
            counter.fail(contents.because("AUTO_INCREMENT numbers the rows that have NULL or 0"));
        }
    }

    /** Makes the column an identity column, and returns its counter. */
    Counter number(Table table, Column column, boolean quoted) {
        if (column.identity == null) {
            column.identity = newCounter(table, column, quoted);
            column.defaults.clear();
            column.hidden |= dialect == Dialect.SQL_SERVER;
            if (dialect == Dialect.SQL_SERVER || dialect == Dialect.H2) {
                column.identity.follows = column.values;
            }
        }
        return column.identity;
    }

    private Counter newCounter(Table table, Column column, boolean quoted) {
        Place place = table.place.withColumn(column.name);
        if (dialect.columnsHaveSequences()) {
            Counter namesake =
                    contents.counters()
                            .at(
                                    table.place.withObject(
                                            sequenceName(table.place.object(), column.name, 0)));
            column.namesake = namesake != null && namesake.owner == null ? namesake : null;
            int taken = 0;
            do {
                place =
                        table.place.withObject(
                                sequenceName(table.place.object(), column.name, taken++));
            } while (isTaken(place));
        }
        Counter counter = contents.counters().add(new Counter(place, quoted, dialect));
        counter.defined = true;
        counter.temporary = table.temporary;
        counter.type = column.type.isEmpty() ? counter.type : column.type;
        column.own(table, counter);
        return counter;
    }

    private boolean isTaken(Place place) {
        Counter counter = contents.counters().at(place);
        return counter != null && counter.defined;
    }

    /** PostgreSQL numbers a name that is taken, and shortens the longer part of a long one. */
    private static String sequenceName(String table, String column, int taken) {
        String first = table;
        String second = column;
        String suffix = "_seq" + (taken == 0 ? "" : taken);
        while (bytes(first) + 1 + bytes(second) + suffix.length() > NAME_BYTES_MAX) {
            if (bytes(first) > bytes(second)) {
                first = first.substring(0, first.offsetByCodePoints(first.length(), -1));
            } else {
                second = second.substring(0, second.offsetByCodePoints(second.length(), -1));
            }
        }
        return first + "_" + second + suffix;
    }

    private static int bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }

    /** SQL Server's {@code IDENTITY(1,1)}; the options of others are words. */
    private void identity(Counter counter) throws IOException {
        if (!tokens.accept('(')) {
            return;
        }
        BigInteger start = tokens.number();
        if (start != null) {
            counter.start = start;
            BigInteger increment = tokens.accept(',') ? tokens.number() : BigInteger.ONE;
            if (increment != null && increment.signum() != 0 && tokens.isNext(')')) {
                counter.increment = increment;
                return;
            }
        }
        if (start != null || dialect == Dialect.SQL_SERVER) {
            counter.fail(contents.because("the arguments of IDENTITY are not plain integers"));
        }
    }
}
