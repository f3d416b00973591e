package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Statements that run functions: SELECT, VALUES, CALL, EXEC, MariaDB's DO, and DBCC. */
final class Queries {
    /** Functions that change nothing, and keywords that may stand before a parenthesis. */
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "COUNT|MIN|MAX|SUM|AVG|NOW|VERSION|DATABASE|CURRENT_\\w+|CONCAT|COALESCE|GREATEST|LEAST|LOWER|UPPER|LENGTH|ROUND|TO_CHAR|FORMAT"
                            + "|GENERATE_SERIES|CURRVAL|LASTVAL|LAST_INSERT_ID|SCOPE_IDENTITY|SLEEP|PG_SLEEP|PG_GET_\\w+|PG_ADVISORY_\\w+|LO_\\w+|LOWRITE"
                            + "|BINARY_UPGRADE_\\w+|PG_RESTORE_\\w+_STATS|SYSTEM_COMBINE_[BC]LOB|SP_(ADD|UPDATE)EXTENDEDPROPERTY|SP_FULLTEXT_DATABASE"
                            + "|SP_DB_VARDECIMAL_STORAGE_FORMAT|SP_ADDROLEMEMBER|SELECT|FROM|JOIN|ON|USING|WHERE|AND|OR|NOT|IN|ANY|EXISTS|OVER|IF|WHEN|THEN|ELSE");

    private static final String FOR_ROWS = "a query uses it for an unknown number of rows";
    private static final Set<String> CLAUSES = Set.of("FROM", "WHERE", "INTO", "UNION", "LIMIT");
    private static final Set<String> ONE_ROW = Set.of("dual", "sysdummy1");

    private final Tokens tokens;
    private final Contents contents;
    private final Expression item;

    Queries(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.item = new Expression(contents);
    }

    /** After the first word of a query. */
    void query() throws IOException {
        Set<Counter> used = new LinkedHashSet<>();
        boolean series = false;
        do {
            if (tokens.acceptName("PG_CATALOG")) {
                tokens.accept('.');
            }
            if (tokens.acceptName("SETVAL") && tokens.accept('(')) {
                setval(used);
            } else if (tokens.acceptName("SET_CONFIG") && tokens.accept('(')) {
                setConfig();
            }
            if (!tokens.isNextOf(CLAUSES)) {
                read(0).runOnce(tokens.line());
                used.addAll(item.draws());
                series |= item.functions().contains("GENERATE_SERIES");
            }
        } while (tokens.accept(','));
        if (series) {
            used.forEach(sequence -> sequence.lose(contents.because(FOR_ROWS)));
        }
        clauses(used);
    }

    private Expression read(int depth) throws IOException {
        item.read(tokens, depth, CLAUSES);
        for (String function : item.functions()) {
            if (!HARMLESS.matcher(function).matches()) {
                contents.failAll(
                        contents.because(
                                function.toLowerCase(Locale.ROOT)
                                        + " is called, which the file does not define"));
            }
        }
        return item;
    }

    private void clauses(Set<Counter> used) throws IOException {
        Unknown why = contents.because(FOR_ROWS);
        while (tokens.next()) {
            String word = tokens.word();
            if (word.equals("INTO")) {
                into();
            } else if (word.equals("FROM") && tokens.isNextName(Set.of("DUAL", "SYS", "SYSIBM"))) {
                if (!ONE_ROW.contains(last(tokens.name()).toLowerCase(Locale.ROOT))) {
                    used.forEach(sequence -> sequence.lose(why));
                }
            } else {
                used.forEach(sequence -> sequence.lose(why));
                read(tokens.depth()).runOften(why);
            }
        }
    }

    /** A new table, which in SQL Server inherits IDENTITY; or variables. */
    private void into() throws IOException {
        Unknown why = contents.because("SELECT INTO makes a table");
        contents.mayHaveTables(why);
        String name = last(tokens.name());
        if (contents.dialect() == Dialect.SQL_SERVER && !name.startsWith("#")) {
            contents.mayHaveMore(why);
        }
    }

    private static String last(List<String> name) {
        return name.isEmpty() ? "" : name.get(name.size() - 1);
    }

    /** After the opening parenthesis. */
    private void setval(Set<Counter> used) throws IOException {
        int depth = tokens.depth();
        Counter sequence = SequenceArgument.read(tokens, contents);
        BigInteger value = tokens.accept(',') ? position(depth) : null;
        boolean plain = SequenceArgument.skipCasts(tokens, depth);
        String called = "true";
        if (tokens.accept(',') && tokens.next()) {
            called = tokens.text().toLowerCase(Locale.ROOT);
            plain &=
                    SequenceArgument.skipCasts(tokens, depth)
                            && called.matches("t|true|1|f|false|0");
        }
        while (tokens.next() && tokens.depth() >= depth) {
            // MariaDB's fourth argument counts the cycles.
        }
        if (sequence == null) {
            contents.failAll(contents.because("the name of a sequence is computed"));
            return;
        } else if (value == null || !plain) {
            sequence.lose(contents.because("only a server can compute the arguments of setval"));
        } else {
            sequence.set(value, called.matches("t|true|1"));
        }
        used.add(sequence);
    }

    /** A number, or {@code (SELECT max(column) FROM table)}; null for anything else. */
    private @Nullable BigInteger position(int depth) throws IOException {
        if (!tokens.accept('(')) {
            return tokens.number();
        } else if (!(tokens.accept("SELECT") && tokens.acceptName("MAX") && tokens.accept('('))) {
            return null;
        }
        List<String> column = tokens.name();
        List<String> table =
                column.size() == 1 && tokens.accept(')') && tokens.accept("FROM")
                        ? tokens.name()
                        : List.of();
        if (table.isEmpty() || !tokens.accept(')') || tokens.depth() != depth) {
            return null;
        }
        Extremes values = contents.table(table).column(contents.dialect(), column.get(0)).values;
        return values.unknown == null ? values.greatest() : null;
    }

    private void setConfig() throws IOException {
        int depth = tokens.depth();
        if (tokens.next() && tokens.text().equalsIgnoreCase("search_path") && tokens.accept(',')) {
            tokens.next();
            List<String> schemas =
                    tokens.kind() == Tokens.Kind.STRING ? Settings.schemas(tokens.inText()) : null;
            if (schemas != null && tokens.accept(',')) {
                contents.path(schemas, tokens.accept("TRUE"));
            } else {
                contents.failAll(contents.because("the search path is computed"));
            }
        }
        while (tokens.next() && tokens.depth() >= depth) {
            // Other settings do not count.
        }
    }

    /** After CALL, EXEC or EXECUTE. */
    void call() throws IOException {
        if (tokens.isNextName(Set.of("NEXT", "NEXTVAL"))) { // H2
            query();
            return;
        }
        List<String> name = tokens.name();
        String routine = last(name);
        Unknown why =
                contents.because(
                        "a procedure or prepared statement is run, and its code is not evaluated");
        if (routine.equalsIgnoreCase("sp_rename") && renamed()) {
            return;
        } else if (name.stream().anyMatch(contents.code()::defines)) {
            Words words = tokens.restAsWords();
            name.forEach(words::add);
            contents.code().run(words, why);
        } else if (!routine.toUpperCase(Locale.ROOT).matches("S(P|YSTEM)_.*")
                || !HARMLESS.matcher(routine.toUpperCase(Locale.ROOT)).matches()) {
            contents.failAll(why);
        }
    }

    /**
     * After SQL Server's sp_rename; false unless its arguments are plain strings in their order.
     */
    private boolean renamed() throws IOException {
        if (!tokens.next() || tokens.kind() != Tokens.Kind.STRING) {
            return false;
        }
        List<String> old = tokens.nameInText();
        if (old.isEmpty()
                || !tokens.accept(',')
                || !tokens.next()
                || tokens.kind() != Tokens.Kind.STRING) {
            return false;
        }
        String name = tokens.text();
        String kind =
                tokens.accept(',') && tokens.next()
                        ? tokens.text().toUpperCase(Locale.ROOT)
                        : "OBJECT";
        Table table = contents.find(contents.tables(), old);
        Counter sequence = contents.find(contents.counters(), old);
        if (kind.equals("COLUMN") && old.size() > 1) {
            Table owner = contents.table(old.subList(0, old.size() - 1));
            owner.column(contents.dialect(), last(old)).name = name;
            contents.move(owner, owner.place);
        } else if (kind.equals("OBJECT") && table != null) {
            contents.move(table, table.place.withObject(name));
        } else if (kind.equals("OBJECT") && sequence != null) {
            contents.counters().move(sequence, sequence.place.withObject(name));
        } else {
            return kind.equals("INDEX");
        }
        return true;
    }

    /** After DBCC: {@code CHECKIDENT ('[dbo].[orders]', RESEED, 41)}. */
    void reseed() throws IOException {
        if (!tokens.accept("CHECKIDENT") || !tokens.accept('(') || !tokens.next()) {
            return;
        }
        List<String> name =
                tokens.kind() == Tokens.Kind.STRING || tokens.text().contains(".")
                        ? tokens.nameInText()
                        : tokens.nameHere();
        if (name.isEmpty() || name.get(0).startsWith("@")) {
            contents.failAll(contents.because("the table of DBCC CHECKIDENT is computed"));
        } else if (tokens.accept(',') && tokens.accept("RESEED") && tokens.accept(',')) {
            BigInteger last = tokens.number();
            for (Column column : contents.table(name).columns) {
                if (column.identity != null && last == null) {
                    column.identity.lose(
                            contents.because("the value of RESEED is not a plain integer"));
                } else if (column.identity != null && last != null) {
                    column.identity.gave(last);
                    contents.hasPositions();
                }
            }
        }
    }
}
