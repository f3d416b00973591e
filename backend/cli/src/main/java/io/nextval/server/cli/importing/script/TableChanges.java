package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** ALTER TABLE and RENAME. */
final class TableChanges {
    /** Actions that change no column and add no row. */
    private static final Set<String> HARMLESS =
            Set.of(
                    "OWNER",
                    "ENABLE",
                    "DISABLE",
                    "CLUSTER",
                    "REPLICA",
                    "SET",
                    "RESET",
                    "FORCE",
                    "NO",
                    "NOT",
                    "OF",
                    "OPTIONS",
                    "VALIDATE",
                    "CHECK",
                    "NOCHECK",
                    "ENGINE",
                    "DEFAULT",
                    "CHARACTER",
                    "CHARSET",
                    "COLLATE",
                    "COMMENT",
                    "CONVERT",
                    "ALGORITHM",
                    "LOCK",
                    "ORDER",
                    "ROW_FORMAT",
                    "PARTITION",
                    "REORGANIZE",
                    "TRUNCATE",
                    "REMOVE",
                    "MOVE",
                    "REBUILD",
                    "LOGGING",
                    "NOLOGGING",
                    "PARALLEL",
                    "NOPARALLEL",
                    "COMPRESS",
                    "VOLATILE",
                    "DATA",
                    "PCTFREE",
                    "APPEND",
                    "ACTIVATE");

    /** After ADD, DROP, ALTER and their like, these words do not name a column. */
    private static final Set<String> NO_COLUMNS = Set.of("PARTITION", "SUPPLEMENTAL");

    private final Tokens tokens;
    private final Contents contents;
    private final Dialect dialect;
    private final ColumnDefinitions columns;

    TableChanges(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.dialect = contents.dialect();
        this.columns = new ColumnDefinitions(tokens, contents);
    }

    /** After ALTER TABLE, which PostgreSQL and MariaDB also take for a sequence. */
    void alter() throws IOException {
        boolean optional = tokens.acceptIfExists();
        tokens.accept("ONLY");
        optional |= tokens.acceptIfExists();
        List<String> name = tokens.requiredName();
        tokens.accept('*');
        boolean known = contents.exactly(contents.tables(), name) != null;
        Counter sequence = known ? null : contents.exactly(contents.counters(), name);
        if (sequence != null) {
            new SequenceStatements(tokens, contents).alter(sequence);
        } else if (!optional || contents.find(contents.tables(), name) != null) {
            actions(contents.table(name));
        }
    }

    private void actions(Table table) throws IOException {
        List<@Nullable BigInteger> positions = new ArrayList<>();
        String action = "";
        boolean numbered = table.columns.stream().anyMatch(column -> column.identity != null);
        int width = table.columns.size();
        if (!table.defined && table.unknownRows == null) {
            table.unknownRows =
                    contents.because(
                            "the file changes the table "
                                    + table.place.object()
                                    + " without defining it and its rows");
            table.columns.forEach(
                    column -> column.takeUnknown(Objects.requireNonNull(table.unknownRows)));
        }
        while (tokens.next()) {
            if (tokens.word().equals("WITH")
                    && (tokens.accept("CHECK") || tokens.accept("NOCHECK"))) {
                continue;
            }
            // SQL Server writes ADD a int, b int.
            if (dialect == Dialect.SQL_SERVER && (action.equals("ADD") || action.equals("DROP"))) {
                tokens.back();
            } else {
                action = tokens.word();
            }
            if (action.equals("AUTO_INCREMENT")) {
                positions.add(tokens.number());
            } else if (action(table, action)) {
                continue;
            }
            while (tokens.next() && !tokens.endsItem(0)) {
                if (tokens.word().equals("AUTO_INCREMENT")) {
                    positions.add(tokens.number());
                }
            }
        }
        positions.forEach(next -> TableStatements.isAt(table, next, contents));
        if (!positions.isEmpty()
                && !numbered
                && table.columns.size() > width
                && (table.rows > 0 || table.unknownRows != null)) {
            contents.fail(
                    table,
                    contents.because("AUTO_INCREMENT numbers the existing rows from a new start"));
        }
    }

    /** Returns whether it has read the comma after the action too. */
    private boolean action(Table table, String action) throws IOException {
        switch (action) {
            case "ADD", "ALTER", "MODIFY", "CHANGE", "DROP" -> {
                return columns(table, action);
            }
            case "RENAME" -> rename(table);
            case "ATTACH" -> {
                tokens.accept("PARTITION");
                Table partition = contents.table(tokens.requiredName());
                partition.partition = true;
                table.adopt(dialect, partition);
            }
            case "DETACH" -> {
                if (tokens.accept("PARTITION")) {
                    contents.table(tokens.requiredName()).partition = false;
                }
            }
            case "INHERIT" -> contents.table(tokens.requiredName()).adopt(dialect, table);
            default -> {
                if (action.equals("SET") && tokens.accept("SCHEMA")) {
                    contents.move(table, table.place.withSchema(tokens.requiredName().get(0)));
                } else if (!HARMLESS.contains(action)
                        || (action.equals("CONVERT") && !tokens.accept("TO"))) {
                    Unknown why =
                            contents.because(
                                    "ALTER TABLE " + tokens.shown() + " is not understood");
                    contents.fail(table, why);
                    contents.tables()
                            .mentionedIn(tokens.restAsWords())
                            .forEach(other -> contents.fail(other, why));
                }
            }
        }
        return false;
    }

    private boolean columns(Table table, String action) throws IOException {
        boolean said = tokens.accept("COLUMN");
        boolean optional = tokens.acceptIfExists();
        if (!tokens.accept('(')) {
            column(table, action, said, optional, 0);
            return true;
        }
        while (tokens.depth() > 0 && tokens.kind() != Tokens.Kind.END) {
            column(table, action, said, optional, 1);
        }
        return false;
    }

    /** Reads one column or constraint, and the comma or parenthesis after it. */
    private void column(Table table, String action, boolean said, boolean optional, int depth)
            throws IOException {
        tokens.next();
        if (!said
                && (TableStatements.isConstraint(tokens, dialect)
                        || tokens.word().equals("DEFAULT")
                        || NO_COLUMNS.contains(tokens.word()))) {
            constraint(table, action, depth);
            return;
        }
        boolean quoted = tokens.kind() == Tokens.Kind.NAME;
        tokens.back();
        String name = tokens.requiredName().get(0);
        Column known = table.find(dialect, name);
        if (action.equals("DROP") && known != null) {
            // A partition loses the column too, but a table that inherits may keep its own.
            boolean allLoseIt =
                    table.descendants().stream().allMatch(each -> each == table || each.partition);
            for (Counter owned : known.owned) {
                if (allLoseIt || owned.owner == table) {
                    contents.counters().remove(owned);
                } else {
                    owned.fail(contents.because("its column is dropped from a parent table"));
                }
            }
            table.descendants().forEach(each -> each.columns.remove(known));
        }
        boolean add = action.equals("ADD");
        if (action.equals("DROP")
                || (optional && add == (known != null))
                || (add && !said && name.equalsIgnoreCase("exclude"))) {
            tokens.skipItem(depth);
            return;
        }
        table.ordered &= add || known != null;
        Column column = table.column(dialect, name);
        if (action.equals("CHANGE")) {
            columns.rename(table, column, tokens.requiredName().get(0));
        }
        boolean replaces = dialect == Dialect.MYSQL && !add && !action.equals("ALTER");
        if (replaces) {
            column.defaults.clear();
        }
        if (!columns.read(table, column, quoted, depth, !add && !replaces) && replaces) {
            columns.dropIdentity(column);
        }
        if (add) {
            fill(table, column);
        }
    }

    /** Existing rows get the default of a new column. */
    private void fill(Table table, Column column) {
        Unknown why = contents.because("a column is added to an unknown number of rows");
        for (Table part : table.descendants()) {
            if (part.unknownRows != null) {
                column.takeDefaults(why);
            }
            boolean draws =
                    column.identity != null
                            || column.defaults.stream().anyMatch(value -> !value.draws().isEmpty());
            for (long row = draws ? part.rows : Math.min(1, part.rows); row > 0; row--) {
                column.takeDefault(why.line());
            }
        }
    }

    /** Of constraints only SQL Server's {@code ADD DEFAULT (…) FOR column} counts. */
    private void constraint(Table table, String action, int depth) throws IOException {
        while (!tokens.endsItem(depth)) {
            if (dialect == Dialect.SQL_SERVER
                    && action.equals("ADD")
                    && tokens.word().equals("DEFAULT")) {
                Expression value = columns.readDefault(depth);
                if (tokens.accept("FOR")) {
                    table.column(dialect, tokens.requiredName().get(0)).setDefault(value);
                }
            }
            tokens.next();
        }
    }

    private void rename(Table table) throws IOException {
        if (tokens.accept("CONSTRAINT")
                || (dialect == Dialect.MYSQL && (tokens.accept("INDEX") || tokens.accept("KEY")))) {
            return;
        }
        boolean whole = tokens.accept("TO") || tokens.accept("AS");
        tokens.accept("COLUMN");
        List<String> name = tokens.requiredName();
        if (!whole && tokens.accept("TO")) {
            columns.rename(table, table.column(dialect, name.get(0)), tokens.requiredName().get(0));
        } else {
            contents.move(table, renamed(table, name));
        }
    }

    /** MySQL resolves an unqualified name in the current schema, even the target of a rename. */
    private Place renamed(Named object, List<String> name) {
        return name.size() > 1 || dialect == Dialect.MYSQL
                ? contents.place(name)
                : object.place.withObject(name.get(0));
    }

    /** After RENAME: {@code [TABLE] a TO b, …}, for tables and sequences. */
    void rename() throws IOException {
        if (tokens.accept("USER") || tokens.accept("INDEX")) {
            return;
        }
        boolean unused = tokens.accept("TABLE") || tokens.accept("TABLES");
        tokens.acceptIfExists();
        do {
            List<String> old = tokens.requiredName();
            if (!tokens.accept("TO")) {
                contents.failAll(contents.because("this form of RENAME is not understood"));
                return;
            }
            List<String> name = tokens.requiredName();
            Counter sequence = contents.find(contents.counters(), old);
            if (sequence != null) {
                contents.counters().move(sequence, renamed(sequence, name));
            } else {
                Table table = contents.table(old);
                contents.move(table, renamed(table, name));
            }
        } while (tokens.accept(','));
    }
}
