package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;

/** Parses CREATE TABLE for its columns and their sequences. */
final class TableStatements {
    /** What begins a part of CREATE TABLE that is no column. */
    private static final Set<String> CONSTRAINTS =
            Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "FOREIGN", "CHECK");

    private static final Set<String> KEYS = Set.of("KEY", "INDEX", "FULLTEXT", "SPATIAL");

    private final Tokens tokens;
    private final Contents contents;
    private final Dialect dialect;
    private final ColumnDefinitions columns;

    TableStatements(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.dialect = contents.dialect();
        this.columns = new ColumnDefinitions(tokens, contents);
    }

    /** After CREATE TABLE. */
    void create(boolean replace, boolean temporary) throws IOException {
        boolean once = tokens.acceptIfExists();
        Place place = contents.place(tokens.requiredName());
        Table old = contents.tables().at(place);
        if (old != null && !old.columns.isEmpty() && !replace) {
            if (!once) {
                contents.fail(
                        old,
                        contents.because(
                                "the table " + place.object() + " is defined a second time"));
            } else {
                contents.definedAgain(old);
            }
            skipDefinition();
            return;
        } else if (old != null) {
            contents.drop(old);
        }
        Table table = contents.tables().add(new Table(place));
        table.temporary = temporary || place.object().startsWith("#");
        table.ordered = true;
        table.defined = true;
        table.conditional = contents.isConditional();
        if (tokens.accept("PARTITION") && tokens.accept("OF")) {
            table.partition = true;
            inherit(table);
        } else if (tokens.accept("LIKE")) {
            like(table, 0);
        }
        if (tokens.accept('(')) {
            parts(table);
        }
        options(table);
        Unknown earlier = contents.mayExist();
        if (once && earlier != null) {
            contents.fail(table, earlier);
        }
    }

    /** A query here may be the next statement, in a script that lacks a semicolon. */
    private void skipDefinition() throws IOException {
        while (tokens.next()) {
            if (tokens.word().equals("SELECT")) {
                Unknown why = contents.because("CREATE TABLE of a table that exists has a query");
                Words words = tokens.restAsWords();
                words.add("SELECT");
                contents.code().run(words, why);
                return;
            }
        }
    }

    private void parts(Table table) throws IOException {
        while (tokens.depth() > 0 && tokens.next()) {
            String word = tokens.word();
            if (word.equals("LIKE")) {
                like(table, 1);
            } else if (word.equals("SELECT")) {
                query(table);
            } else if (tokens.isName() && !isConstraint(tokens, dialect)) {
                boolean quoted = tokens.kind() == Tokens.Kind.NAME;
                String name = dialect.name(tokens.text(), quoted);
                if (isConstraintWithWord(word)) {
                    tokens.skipItem(1);
                } else {
                    columns.read(table, table.column(dialect, name), quoted, 1, false);
                }
            } else if (!tokens.endsItem(1)) {
                tokens.skipItem(1);
            }
        }
    }

    /** Whether the current word begins a constraint or an index. */
    static boolean isConstraint(Tokens tokens, Dialect dialect) {
        String word = tokens.word();
        return CONSTRAINTS.contains(word)
                || ((dialect == Dialect.MYSQL || dialect == Dialect.SQL_SERVER)
                        && KEYS.contains(word));
    }

    /** These words may also name a column. */
    private boolean isConstraintWithWord(String word) throws IOException {
        return (word.equals("EXCLUDE") && (tokens.isNext('(') || tokens.accept("USING")))
                || (word.equals("PERIOD") && tokens.accept("FOR"));
    }

    private void options(Table table) throws IOException {
        while (tokens.next()) {
            switch (tokens.depth() > 0 && !tokens.word().equals("SELECT") ? "" : tokens.word()) {
                case "AUTO_INCREMENT" -> isAt(table, tokens.number(), contents);
                case "INHERITS" -> {
                    tokens.accept('(');
                    List<Column> own = List.copyOf(table.columns);
                    table.columns.clear();
                    do {
                        inherit(table);
                    } while (tokens.accept(','));
                    for (Column column : own) {
                        Column inherited = table.find(dialect, column.name);
                        if (inherited == null) {
                            table.columns.add(column);
                        } else {
                            column.defaults.forEach(inherited::addDefault);
                            inherited.owned.addAll(column.owned);
                        }
                    }
                }
                case "SELECT", "EXECUTE", "TABLE", "OF" -> query(table);
                case "AS" -> {
                    if (!tokens.accept("SECUREFILE")
                            && !tokens.accept("BASICFILE")
                            && table.columns.stream().allMatch(column -> column.type.isEmpty())) {
                        query(table);
                    }
                }
                case "SEQUENCE" -> {
                    if (dialect == Dialect.MYSQL) {
                        contents.mayHaveMore(contents.because("a sequence is defined as a table"));
                    }
                }
                default -> {}
            }
        }
    }

    /** Reads the name of a table in the definition of another, which does not exist yet. */
    private Table tableNamedBy(Table created) throws IOException {
        List<String> name = tokens.requiredName();
        contents.tables().remove(created);
        Table named = contents.table(name);
        contents.tables().add(created);
        return named;
    }

    private void inherit(Table table) throws IOException {
        Table parent = tableNamedBy(table);
        parent.adopt(dialect, table);
        table.ordered &= parent.ordered;
    }

    /** The rest of the statement is a query that fills the table. */
    private void query(Table table) throws IOException {
        Unknown why = contents.because("CREATE TABLE takes its rows from a query");
        String word = tokens.word();
        contents.code().write(table, why);
        table.ordered = false;
        Words words = tokens.restAsWords();
        words.add(word);
        contents.code().run(words, why);
    }

    /** After LIKE. MySQL copies everything; PostgreSQL what INCLUDING names. */
    private void like(Table table, int depth) throws IOException {
        Table source = tableNamedBy(table);
        boolean defaults = dialect == Dialect.MYSQL;
        boolean identity = defaults;
        boolean including = true;
        while (tokens.next() && !tokens.endsItem(depth)) {
            String word = tokens.word();
            if (word.equals("SELECT")) { // the next statement, in a script that lacks a semicolon
                query(table);
                break;
            }
            including = word.equals("INCLUDING") || (including && !word.equals("EXCLUDING"));
            if (word.equals("ALL") || word.equals("DEFAULTS")) {
                defaults = including;
            }
            if (word.equals("ALL") || word.equals("IDENTITY")) {
                identity = including;
            }
        }
        table.ordered &= source.ordered;
        if (source.columns.isEmpty() && (defaults || identity)) {
            contents.mayHaveMore(
                    contents.because("LIKE names a table that the file does not define"));
        }
        for (Column original : List.copyOf(source.columns)) {
            Column copy = table.column(dialect, original.name);
            copy.type = original.type;
            copy.unsigned = original.unsigned;
            copy.hidden = original.hidden;
            copy.generated = original.generated;
            copy.defaultOnNull = original.defaultOnNull;
            if (defaults) {
                original.defaults.forEach(copy::addDefault);
            }
            if (identity && original.identity != null) {
                columns.number(table, copy, false).copyOptions(original.identity, copy.values);
            }
        }
    }

    /** AUTO_INCREMENT=n: the next value of the table's numbered column. */
    static void isAt(Table table, @Nullable BigInteger next, Contents contents) {
        for (Column column : table.columns) {
            if (column.identity != null && next == null) {
                column.identity.lose(
                        contents.because("the value of AUTO_INCREMENT is not a plain integer"));
            } else if (column.identity != null && next != null) {
                column.identity.gives(next.max(BigInteger.ONE));
                contents.hasPositions();
            }
        }
    }
}
