package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Interprets the statements of a file. One that is neither understood nor known to be harmless
 * marks everything that it may change as unknown.
 */
final class Statements {
    /** First words of statements that change neither a sequence nor the values of a column. */
    private static final Set<String> HARMLESS =
            Set.of(
                    "START",
                    "SAVEPOINT",
                    "SAVE",
                    "RELEASE",
                    "GRANT",
                    "REVOKE",
                    "DENY",
                    "REASSIGN",
                    "SECURITY",
                    "LOCK",
                    "UNLOCK",
                    "ANALYZE",
                    "VACUUM",
                    "REINDEX",
                    "CLUSTER",
                    "CHECKPOINT",
                    "FLUSH",
                    "OPTIMIZE",
                    "REPAIR",
                    "CHECK",
                    "SHOW",
                    "DESC",
                    "DESCRIBE",
                    "PRINT",
                    "CONNECT",
                    "DISCONNECT",
                    "TERMINATE",
                    "DISCARD",
                    "DEALLOCATE",
                    "LISTEN",
                    "NOTIFY",
                    "CHANGE",
                    "STOP",
                    "PRAGMA",
                    "AUDIT",
                    "NOAUDIT",
                    "RUNSTATS",
                    "REORG",
                    "PURGE",
                    "ENABLE",
                    "DISABLE",
                    "EXIT",
                    "QUIT");

    /** First words of statements that change only what they name. */
    private static final Set<String> BY_WORDS =
            Set.of(
                    "WITH", "MERGE", "UPSERT", "LOAD", "BULK", "IMPORT", "REFRESH", "EXPLAIN",
                    "TABLE", "ELSE");

    /** Objects whose creation or change is harmless. */
    private static final Set<String> OTHER_OBJECTS =
            Set.of(
                    "INDEX",
                    "TYPE",
                    "ROLE",
                    "USER",
                    "GROUP",
                    "LOGIN",
                    "DATABASE",
                    "EXTENSION",
                    "POLICY",
                    "PUBLICATION",
                    "SUBSCRIPTION",
                    "STATISTICS",
                    "TABLESPACE",
                    "COLLATION",
                    "CONVERSION",
                    "CAST",
                    "OPERATOR",
                    "LANGUAGE",
                    "SERVER",
                    "WRAPPER",
                    "SEARCH",
                    "METHOD",
                    "TRANSFORM",
                    "PRIVILEGES",
                    "OBJECT",
                    "SYSTEM",
                    "ALIAS",
                    "CONSTANT",
                    "BUFFERPOOL",
                    "STOGROUP",
                    "AUTHORIZATION",
                    "CATALOG",
                    "DIRECTORY",
                    "PROFILE");

    private static final Set<String> ROUTINES =
            Set.of("PROCEDURE", "PROC", "FUNCTION", "PACKAGE", "EVENT", "BODY");
    private static final Set<String> VIEWS = Set.of("VIEW", "DOMAIN", "SYNONYM");
    private static final Set<String> OBJECTS =
            Set.of("TABLE", "SEQUENCE", "SCHEMA", "SESSION", "TRIGGER", "RULE");

    /** Tokens between CREATE and the kind of object, as in MySQL's DEFINER clause. */
    private static final int MODIFIERS_MAX = 20;

    private final Tokens tokens;
    private final Contents contents;
    private final Dialect dialect;
    private final Settings settings;
    private final SequenceStatements sequences;
    private final TableStatements tables;
    private final TableChanges changes;
    private final DataStatements data;
    private final Queries queries;
    private final Routines routines;
    private boolean any;

    /** Whether the batch has had an IF of SQL Server, so that a statement may not run. */
    private boolean conditional;

    Statements(Tokens tokens, Contents contents) {
        this.tokens = tokens;
        this.contents = contents;
        this.dialect = contents.dialect();
        this.settings = new Settings(tokens, contents);
        this.sequences = new SequenceStatements(tokens, contents);
        this.tables = new TableStatements(tokens, contents);
        this.changes = new TableChanges(tokens, contents);
        this.data = new DataStatements(tokens, contents, settings);
        this.queries = new Queries(tokens, contents);
        this.routines = new Routines(tokens, contents);
    }

    /** Reads up to the end of the text; false if it has no statement. */
    boolean read() throws IOException {
        while (!tokens.isTextEnd()) {
            if (tokens.begin()) {
                contents.beginStatement(tokens.line());
                try {
                    statement();
                } catch (Tokens.NameExpected e) {
                    contents.failAll(
                            contents.because(
                                    "a statement has " + e.getMessage() + " where a name belongs"));
                }
                any = true;
                tokens.skipStatement();
                Unknown missingEnd = tokens.takeMissingEnd();
                if (missingEnd != null) {
                    contents.failAll(missingEnd);
                }
            }
            conditional &= !tokens.isBatchEnd();
            if (tokens.isRepeatedBatch()) {
                contents.failAll(new Unknown(tokens.line(), "GO repeats a batch"));
            }
        }
        return any;
    }

    private void statement() throws IOException {
        if (tokens.kind() == Tokens.Kind.COMMAND) {
            settings.command(tokens.text());
            tokens.endHere();
            return;
        }
        String word = tokens.word();
        if (conditional
                && (word.equals("DROP")
                        || word.equals("DBCC")
                        || (word.equals("ALTER") && tokens.isNextOf(Set.of("SEQUENCE"))))) {
            byWords(word, "a statement under IF");
            return;
        }
        switch (word) {
            case "CREATE" -> define(true);
            case "ALTER" -> define(false);
            case "DROP" -> drop();
            case "COMMENT" -> sequences.comment();
            case "RENAME" -> changes.rename();
            case "INSERT", "REPLACE" -> data.insert();
            case "UPDATE" -> data.update();
            case "DELETE", "TRUNCATE" -> data.delete();
            case "COPY" -> data.copy();
            case "SELECT", "VALUES" -> queries.query();
            case "CALL", "EXEC", "EXECUTE" -> queries.call();
            case "DBCC" -> queries.reseed();
            case "SET" -> settings.set();
            case "RESET" -> settings.reset();
            case "USE" -> settings.use();
            case "COMMIT", "END" -> contents.commit();
            case "PREPARE" -> {} // EXECUTE is what counts
            case "ROLLBACK", "ABORT" ->
                    contents.failAll(contents.because("ROLLBACK undoes earlier statements"));
            case "DO", "BEGIN", "DECLARE", "IF", "WHILE" -> procedural(word);
            default -> other(word);
        }
    }

    private void procedural(String word) throws IOException {
        boolean begin = word.equals("BEGIN");
        if (word.equals("DO") && dialect == Dialect.MYSQL) {
            queries.query();
        } else if (word.equals("DO") || (dialect == Dialect.SQL_SERVER && !word.equals("WHILE"))) {
            conditional |= word.equals("IF");
            byWords("", word.equals("DO") ? "a procedural block" : word);
        } else if (!begin
                || dialect == Dialect.ORACLE
                || (tokens.next()
                        && !Set.of("WORK", "TRANSACTION", "TRAN", "ISOLATION", "READ")
                                .contains(tokens.word()))) {
            if (begin && dialect != Dialect.ORACLE) {
                tokens.back();
            }
            routines.block(word.equals("DECLARE") ? 0 : 1);
        }
    }

    private void other(String word) throws IOException {
        if (BY_WORDS.contains(word)) {
            byWords(word, word);
        } else if (HARMLESS.contains(word)) {
            return;
        } else if (any) {
            contents.failAll(
                    contents.because(
                            "the statement that begins with "
                                    + tokens.shown()
                                    + " is not understood"));
        } else {
            throw tokens.refusal(
                    "is not an SQL script: line "
                            + tokens.line().number()
                            + " begins with "
                            + tokens.shown()
                            + ". Import from the database itself, or from SQL that its dump or migration tool writes");
        }
    }

    private void byWords(String read, String what) throws IOException {
        Words words = tokens.restAsWords();
        words.add(read);
        contents.code().run(words, contents.because(what + " is not evaluated"));
    }

    /** After CREATE or ALTER. */
    private void define(boolean create) throws IOException {
        Words modifiers = new Words();
        String kind = "";
        for (int i = 0; i < MODIFIERS_MAX && kind.isEmpty() && tokens.next(); i++) {
            String word = tokens.word();
            if (OBJECTS.contains(word)
                    || ROUTINES.contains(word)
                    || VIEWS.contains(word)
                    || OTHER_OBJECTS.contains(word)) {
                kind = word;
            } else {
                modifiers.add(word);
            }
        }
        tokens.defines(kind);
        boolean replace = modifiers.mention("replace");
        boolean temporary = modifiers.hasAny(Set.of("temp", "temporary"));
        if (kind.isEmpty()) {
            contents.failAll(
                    contents.because(
                            "this form of "
                                    + (create ? "CREATE" : "ALTER")
                                    + " is not understood"));
        } else if (create && kind.equals("SEQUENCE")) {
            sequences.create(replace, temporary);
        } else if (kind.equals("SEQUENCE")) {
            sequences.alter();
        } else if (create && kind.equals("TABLE")) {
            tables.create(replace, temporary);
        } else if (kind.equals("TABLE")) {
            changes.alter();
        } else if (kind.equals("SCHEMA")) {
            schema(create);
        } else if (kind.equals("SESSION") && tokens.accept("SET")) { // Oracle's CURRENT_SCHEMA
            settings.set();
        } else if (create || (dialect == Dialect.SQL_SERVER && !OTHER_OBJECTS.contains(kind))) {
            code(kind, modifiers.mention("materialized"));
        } else if (kind.equals("DOMAIN")) {
            routines.view(kind, false);
        } else if (ROUTINES.contains(kind) || VIEWS.contains(kind)) {
            routines.alter();
        }
    }

    private void code(String kind, boolean materialized) throws IOException {
        if (kind.equals("TRIGGER") || kind.equals("RULE")) {
            routines.trigger(kind.equals("RULE") ? "TO" : "ON");
        } else if (VIEWS.contains(kind)) {
            routines.view(kind, materialized);
        } else if (ROUTINES.contains(kind) || (kind.equals("TYPE") && tokens.accept("BODY"))) {
            routines.routine();
        }
    }

    /** CREATE SCHEMA may contain statements, and SQL Server's ALTER SCHEMA moves an object. */
    private void schema(boolean create) throws IOException {
        tokens.acceptIfExists();
        String name = tokens.requiredName().get(0);
        if (!create && tokens.accept("RENAME") && tokens.accept("TO")) {
            contents.renameSchema(contents.place(List.of(name, "")), tokens.requiredName().get(0));
        } else if (!create && tokens.accept("TRANSFER")) {
            byWords("alter transfer", "ALTER SCHEMA TRANSFER");
        } else if (tokens.restAsWords().mention("create")) {
            contents.mayHaveMore(
                    contents.because("the statements within CREATE SCHEMA are not evaluated"));
        }
    }

    private void drop() throws IOException {
        boolean temporary = tokens.accept("TEMPORARY");
        tokens.next();
        String kind = tokens.word();
        if (!Set.of("SEQUENCE", "TABLE", "TABLES", "SCHEMA", "DATABASE").contains(kind)) {
            return;
        }
        tokens.acceptIfExists();
        do {
            List<String> name = tokens.requiredName();
            Table table = contents.exactly(contents.tables(), name);
            Counter sequence = contents.exactly(contents.counters(), name);
            if (kind.equals("DATABASE") && dialect != Dialect.MYSQL) {
                contents.dropAll(place -> place.database().equals(name.get(0)));
            } else if (kind.equals("SCHEMA") || kind.equals("DATABASE")) {
                Place schema = contents.place(List.of(name.get(0), ""));
                contents.dropAll(place -> place.withObject("").equals(schema));
            } else if (table != null
                    && !kind.equals("SEQUENCE")
                    && (table.temporary || !temporary)) {
                contents.drop(table);
            } else if (sequence != null
                    && !temporary
                    && (kind.equals("SEQUENCE") || dialect == Dialect.MYSQL)) {
                contents.counters().remove(sequence);
            }
        } while (tokens.accept(','));
    }
}
