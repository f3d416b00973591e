package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Parses statements that change rows, to track each column's range of values. Keeps no rows. */
final class DataStatements {
    /** Between the verb and the table. */
    private static final Set<String> MODIFIERS =
            Set.of(
                    "LOW_PRIORITY",
                    "HIGH_PRIORITY",
                    "DELAYED",
                    "QUICK",
                    "IGNORE",
                    "OR",
                    "REPLACE",
                    "INTO",
                    "FROM",
                    "ONLY",
                    "TABLE");

    private static final Set<String> AFTER_ASSIGNMENT =
            Set.of("WHERE", "FROM", "RETURNING", "OUTPUT", "ORDER", "LIMIT", "ON");

    private static final Set<String> AFTER_SELECTED =
            Set.of(
                    "FROM",
                    "WHERE",
                    "ON",
                    "RETURNING",
                    "LIMIT",
                    "UNION",
                    "GROUP",
                    "CONNECT",
                    "INTO");

    private static final String FOR_ROWS = "it is used for an unknown number of rows";

    private final Tokens tokens;
    private final Contents contents;
    private final Settings settings;
    private final Dialect dialect;
    private final Expression value;

    /** Whether rows of the current statement give their AUTO_INCREMENT value, or leave it open. */
    private boolean explicitIds;

    private @Nullable Counter implicitIds;

    DataStatements(Tokens tokens, Contents contents, Settings settings) {
        this.tokens = tokens;
        this.contents = contents;
        this.settings = settings;
        this.dialect = contents.dialect();
        this.value = new Expression(contents);
    }

    /** After INSERT or REPLACE. */
    void insert() throws IOException {
        if (dialect == Dialect.ORACLE && (tokens.accept("ALL") || tokens.accept("FIRST"))) {
            unread("insert", "INSERT into several tables");
            return;
        }
        Table table = target();
        contents.hasRows();
        if (table.place.object().equals("sqlite_sequence")) {
            sqlitePositions();
            return;
        }
        if (tokens.accept("PARTITION")
                || (dialect == Dialect.SQL_SERVER && tokens.accept("WITH"))) {
            tokens.skipParentheses();
        } else if (tokens.accept("AS")) {
            tokens.next();
        }
        List<Column> listed = listed(table);
        boolean ignoresValues = false;
        if (tokens.accept("OVERRIDING")) {
            ignoresValues = !tokens.accept("SYSTEM");
            tokens.accept("VALUE");
        }
        explicitIds = false;
        implicitIds = null;
        if (tokens.accept("DEFAULT") && tokens.accept("VALUES")) {
            endRow(table, table.columns, 0, List.of());
        } else if (tokens.accept("SET")) {
            assignedRow(table);
        } else if (!ignoresValues && (tokens.accept("VALUES") || tokens.accept("VALUE"))) {
            if (listed == null && !table.ordered) {
                unknownRows(table, null, false);
                listed = List.of();
            }
            rows(table, listed != null ? listed : visible(table));
        } else if (!ignoresValues && (listed != null || table.ordered) && tokens.accept("SELECT")) {
            if (!selectedRow(table, listed != null ? listed : visible(table))) {
                unknownRows(table, listed, false);
            }
        } else {
            unknownRows(table, listed, ignoresValues);
        }
        if (implicitIds != null
                && dialect == Dialect.MYSQL
                && (explicitIds || !settings.countsByOne())) {
            implicitIds.lose(
                    contents.because(
                            explicitIds
                                    ? "one INSERT mixes given and generated ids"
                                    : "a setting changes how ids are generated"));
        }
        rest(table);
    }

    /**
     * A dump of SQLite has the last value of each AUTOINCREMENT column as a row of its own table.
     */
    private void sqlitePositions() throws IOException {
        tokens.skipParentheses();
        boolean understood = tokens.accept("VALUES");
        do {
            String table = tokens.accept('(') && tokens.next() ? tokens.text() : "";
            BigInteger last = tokens.accept(',') ? tokens.number() : null;
            if (!understood || last == null || !tokens.accept(')')) {
                contents.failAll(
                        contents.because("these rows of sqlite_sequence are not understood"));
                return;
            }
            for (Table known : contents.tables().mentionedIn(Words.of(table))) {
                if (known.place.object().equalsIgnoreCase(table)) {
                    TableStatements.isAt(known, last.add(BigInteger.ONE), contents);
                }
            }
        } while (tokens.accept(','));
    }

    private Table target() throws IOException {
        while (tokens.next() && MODIFIERS.contains(tokens.word())) {
            // These modifiers do not affect sequences.
        }
        tokens.back();
        List<String> name = tokens.requiredName();
        Table table = contents.table(name);
        Counter sequence = table.ordered ? null : contents.exactly(contents.counters(), name);
        if (sequence != null) {
            sequence.fail(contents.because("it is written to as a table"));
        }
        contents.code().fireTriggers(table, tokens.line());
        return table;
    }

    /** The list of columns; null if there is none. */
    private @Nullable List<Column> listed(Table table) throws IOException {
        if (!tokens.accept('(')) {
            return null;
        }
        List<Column> listed = new ArrayList<>();
        while (tokens.depth() > 0 && tokens.next()) {
            if (tokens.word().equals("SELECT") || tokens.word().equals("WITH")) {
                return null;
            } else if (tokens.isName()) {
                listed.add(column(table, tokens.nameHere()));
                tokens.skipItem(1);
            }
        }
        return listed;
    }

    /** The name may have the table as a prefix, or a field as a suffix. */
    private Column column(Table table, List<String> name) {
        return table.column(
                dialect,
                name.isEmpty()
                        ? ""
                        : name.get(dialect.columnsHaveSequences() ? 0 : name.size() - 1));
    }

    private void rows(Table table, List<Column> listed) throws IOException {
        List<Column> omitted = omitted(table, listed);
        do {
            tokens.accept("ROW");
            boolean enclosed = tokens.accept('(');
            if (tokens.kind() == Tokens.Kind.END) {
                return;
            }
            int depth = tokens.depth();
            int count = 0;
            do {
                value.read(tokens, depth, Set.of());
                boolean given = value.kind() != Expression.Kind.EMPTY;
                if (given && enclosed && count < listed.size()) {
                    give(listed.get(count++));
                } else if (given) {
                    value.runOnce(tokens.line());
                    contents.code()
                            .write(
                                    table,
                                    contents.because(
                                            "the values of an INSERT do not match the columns"));
                }
            } while (tokens.accept(','));
            tokens.accept(')');
            endRow(table, listed, count, omitted);
        } while (tokens.accept(','));
    }

    /**
     * After SELECT. A query without a table, as in {@code SELECT 'red' WHERE NOT EXISTS (…)}, gives
     * at most one row, which counts as inserted.
     *
     * @return false if it may give more
     */
    private boolean selectedRow(Table table, List<Column> listed) throws IOException {
        Unknown why = contents.because(FOR_ROWS);
        List<Counter> drawn = new ArrayList<>();
        boolean single = true;
        int count = 0;
        do {
            value.read(tokens, 0, AFTER_SELECTED);
            single &= value.isScalar() && value.kind() != Expression.Kind.EMPTY;
            drawn.addAll(value.draws());
            if (count < listed.size()) {
                give(listed.get(count));
            } else {
                value.runOften(why);
            }
            count++;
        } while (tokens.accept(','));
        single &= count <= listed.size() && (!tokens.accept("FROM") || tokens.acceptName("DUAL"));
        if (single && tokens.accept("WHERE")) {
            value.read(tokens, 0, AFTER_SELECTED).runOften(why);
        }
        single &=
                tokens.isNextOf(Set.of("ON", "RETURNING", "LIMIT"))
                        || tokens.kind() == Tokens.Kind.END;
        // One draw too many is safe, unless it makes a sequence wrap around.
        single &=
                Stream.concat(drawn.stream(), table.columns.stream().flatMap(Column::counters))
                        .noneMatch(counter -> counter.cycle);
        if (single) {
            endRow(table, listed, count, omitted(table, listed));
        } else {
            drawn.forEach(sequence -> sequence.lose(why));
        }
        return single;
    }

    private static List<Column> visible(Table table) {
        return table.columns.stream().filter(column -> !column.hidden).toList();
    }

    private static List<Column> omitted(Table table, List<Column> listed) {
        Set<Column> given = new HashSet<>(listed);
        return table.columns.stream().filter(column -> !given.contains(column)).toList();
    }

    /** A row that has fewer values than columns leaves the rest to the database too. */
    private void endRow(Table table, List<Column> listed, int given, List<Column> omitted) {
        for (int i = given; i < listed.size(); i++) {
            leave(listed.get(i));
        }
        omitted.forEach(this::leave);
        table.rows++;
    }

    /** The current row has the value that was just read. */
    private void give(Column column) {
        Expression.Kind kind = value.kind();
        boolean zero =
                kind == Expression.Kind.LITERAL
                        && column.identity != null
                        && settings.zeroDraws()
                        && Column.isZero(value.literal());
        if (kind == Expression.Kind.DEFAULT
                || zero
                || (kind == Expression.Kind.NULL && column.defaultOnNull)) {
            leave(column);
        } else {
            explicitIds |= column.identity != null;
            column.take(value, tokens.line());
        }
    }

    private void leave(Column column) {
        implicitIds = column.identity == null ? implicitIds : column.identity;
        column.takeDefault(tokens.line());
    }

    /** MySQL's {@code INSERT INTO t SET a = 1, b = 2}. */
    private void assignedRow(Table table) throws IOException {
        List<Column> listed = new ArrayList<>();
        do {
            Column column = column(table, tokens.requiredName());
            tokens.accept(':');
            tokens.accept('=');
            value.read(tokens, 0, AFTER_ASSIGNMENT);
            give(column);
            listed.add(column);
        } while (tokens.accept(','));
        endRow(table, listed, listed.size(), omitted(table, listed));
    }

    /** The rows come from a query, or from a file. */
    private void unknownRows(Table table, @Nullable List<Column> listed, boolean ignoresValues) {
        Unknown why =
                contents.because(
                        listed == null && !table.ordered
                                ? "rows are inserted without the names of their columns, whose order is unknown"
                                : "rows are inserted that the file does not list");
        if (listed == null || ignoresValues) {
            table.takeUnknownRows(why);
        } else {
            listed.forEach(column -> column.takeUnknown(why));
            omitted(table, listed).forEach(column -> column.takeDefaults(why));
            table.unknownRows = why;
        }
    }

    /** ON CONFLICT, ON DUPLICATE KEY, RETURNING, WHERE: they run for an unknown number of rows. */
    private void rest(Table table) throws IOException {
        while (tokens.next()) {
            if (tokens.word().equals("UPDATE")) {
                tokens.accept("SET");
                assignments(table);
            } else if (tokens.word().equals("UNION") || tokens.word().equals("INTO")) {
                contents.code()
                        .write(
                                table,
                                contents.because("rows are inserted that the file does not list"));
                unread("insert", "the rest of the statement");
            } else if (tokens.isName()) {
                tokens.back();
                value.read(tokens, tokens.depth(), Set.of("UPDATE", "UNION", "INTO"))
                        .runOften(contents.because(FOR_ROWS));
            }
        }
    }

    /** After UPDATE. */
    void update() throws IOException {
        Table table = target();
        if (!tokens.accept("SET")) {
            tokens.accept("AS");
            tokens.next();
            String alias = tokens.text();
            if (!tokens.accept("SET")) {
                unread("update " + table.place.object() + " " + alias, "this form of UPDATE");
                return;
            }
        }
        if (dialect == Dialect.SQL_SERVER && !table.ordered) { // the name may be an alias
            unread("update " + table.place.object(), "this form of UPDATE");
            return;
        }
        assignments(table);
        rest(table);
    }

    private void assignments(Table table) throws IOException {
        Unknown why = contents.because("UPDATE computes values");
        do {
            List<Column> listed = listed(table);
            List<Column> assigned =
                    listed != null ? listed : List.of(column(table, tokens.requiredName()));
            tokens.accept('=');
            value.read(tokens, tokens.depth(), AFTER_ASSIGNMENT).runOften(why);
            for (Column column : assigned) {
                if (listed != null || value.kind() == Expression.Kind.DEFAULT) {
                    column.takeDefaults(why);
                } else if (value.kind() == Expression.Kind.LITERAL) {
                    column.take(value.literal(), why.line());
                } else if (value.kind() == Expression.Kind.NULL) {
                    column.blanks = true;
                } else if (!value.isOnly(column.name)) {
                    column.takeUnknown(why);
                }
            }
        } while (tokens.accept(','));
    }

    /** After DELETE or TRUNCATE. The values that the rows had still count. */
    void delete() throws IOException {
        rest(target());
    }

    /** After COPY: the rows may follow the statement. */
    void copy() throws IOException {
        if (tokens.isNext('(')) {
            unread("", "the query of COPY");
            return;
        }
        List<String> name = tokens.requiredName();
        Table table = contents.table(name);
        List<Column> listed = listed(table);
        if (tokens.accept("TO")) {
            return;
        }
        contents.hasRows();
        contents.code().fireTriggers(table, tokens.line());
        boolean follow = tokens.accept("FROM") && tokens.accept("STDIN");
        boolean plain = follow && !tokens.next() && (listed != null || table.ordered);
        tokens.skipStatement();
        List<Column> columns =
                listed != null
                        ? listed
                        : table.columns.stream().filter(column -> !column.generated).toList();
        if (!plain) {
            unknownRows(table, listed, false);
        }
        if (follow) {
            List<Column> omitted = omitted(table, columns);
            tokens.copyRows(
                    plain ? columns : List.of(),
                    () -> endRow(table, List.of(), 0, plain ? omitted : List.of()));
            tokens.endHere();
        }
    }

    private void unread(String read, String what) throws IOException {
        Words words = tokens.restAsWords();
        words.add(read);
        contents.code().run(words, contents.because(what + " is not evaluated"));
    }
}
