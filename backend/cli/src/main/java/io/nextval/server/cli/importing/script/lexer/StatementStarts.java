package io.nextval.server.cli.importing.script.lexer;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the start of a statement within one that has not ended. The {@link ScriptLexer} shows it
 * every token outside of parentheses.
 *
 * <p>The reader skips most of a statement, so without this check a missing semicolon would hide the
 * next one. A token is a start if it and the text after it have the shape of a statement that can
 * change a sequence, and the current statement cannot contain that one here. A wrong "yes" fails
 * the import with the line; a wrong "no" loses a statement. So a doubtful shape counts as a start.
 */
final class StatementStarts {
    /** What the current statement may still contain, wherever it begins. */
    private enum Expected {
        NOTHING,
        QUERY,
        STATEMENT
    }

    private static final int SHAPE_CHARS_MAX = 1_024;

    private static final String NAME = "(?:[^\\s(),;=\"`]++|\"[^\"]*+\"|`[^`]*+`)++";

    /** A name, rather than the rest of a privilege, a trigger's event or a foreign key's action. */
    private static final String TARGET =
            "(?!(ON|OF|TO|AS|FROM|USING|WITH|SET|NO|CASCADE|RESTRICT|TYPE|DROP|PARTITION|NOW"
                    + "|CURRENT_TIMESTAMP|OR(?!\\s+(REPLACE|IGNORE)))\\b)"
                    + NAME;

    private static final Pattern OBJECT =
            shape(
                    "((TEMPORARY|ONLINE|IGNORE|FOREIGN)\\s+)?(TABLES?|SEQUENCE|SCHEMA|DATABASE|DOMAIN"
                            + "|VIEW|FUNCTION|PROCEDURE)\\b\\s*"
                            + TARGET
                            + "|SESSION\\s+SET\\b");

    /** What follows each reserved word at the start of a statement. */
    private static final Map<String, Pattern> RESERVED =
            Map.of(
                    "CREATE", shape(""),
                    "ALTER", OBJECT,
                    "DROP", OBJECT,
                    "INSERT", shape(TARGET),
                    "UPDATE", shape(TARGET + "(?!\\s*=)[^;]*\\bSET\\b"),
                    "DELETE", shape("FROM\\b"),
                    "SELECT", shape("(?!(ON|TO)\\b|,)"),
                    "WITH",
                            shape(
                                    "(RECURSIVE\\s+)?"
                                            + NAME
                                            + "\\s*(\\([^)]*\\)\\s*)?AS\\s*(\\(|NOT|MATERIALIZED)"));

    /** The same for words that may also be names. */
    private static final Map<String, Pattern> UNRESERVED =
            Map.ofEntries(
                    Map.entry("BEGIN", shape("(?!BACKUP)" + NAME)),
                    Map.entry("CALL", shape("NEXT\\b|" + TARGET + "\\s*([(;]|$)")),
                    Map.entry("COPY", shape(TARGET + "\\s*(\\(|FROM\\b)")),
                    Map.entry("DO", shape("[$']|(LANGUAGE|SETVAL|NEXTVAL|NEXT)\\b")),
                    Map.entry("EXEC", shape(TARGET)),
                    Map.entry("EXECUTE", shape("(?!(FUNCTION|PROCEDURE)\\b)" + TARGET)),
                    Map.entry("IMPORT", shape("FROM\\b")),
                    Map.entry("LOAD", shape("(DATA|XML|FROM)\\b")),
                    Map.entry("MERGE", shape("INTO\\b")),
                    Map.entry("REFRESH", shape("MATERIALIZED\\b")),
                    Map.entry("RENAME", shape("TABLES?\\b|" + TARGET + "\\s+TO\\b")),
                    Map.entry("REPLACE", shape("INTO\\b|" + TARGET + "\\s*(\\(|(VALUES?|SET)\\b)")),
                    Map.entry("RESET", shape("\"?(search_path|ALL)\\b")),
                    Map.entry("ROLLBACK", shape(";|$|(TO|WORK|TRANSACTION)\\b")),
                    Map.entry("RUNSCRIPT", shape("FROM\\b")),
                    Map.entry(
                            "SET",
                            shape(
                                    "((LOCAL|SESSION|CURRENT)\\s+|@@(session\\.)?)?\"?((search_path|schema"
                                            + "|sql_mode|insert_id|auto_increment_\\w+|standard_conforming_strings)\\b"
                                            + "|@[^;]*\\b(NEXT|NEXTVAL|SETVAL)\\b)")),
                    Map.entry("SOURCE", shape("\\S+\\.sql\\b")),
                    Map.entry("TRUNCATE", shape("(?!SUBPARTITION)" + TARGET)),
                    Map.entry("USE", shape("(?!(INDEX|KEY)\\b)" + TARGET)),
                    Map.entry("VALUES", shape("\\(?\\s*NEXT(VAL|\\s+VALUE)\\b")));

    /** A line with which the console of SQL Server, MySQL or Oracle includes a file. */
    private static final Pattern INCLUDE = Pattern.compile("(?i):r\\s|\\\\\\.\\s|@\\S*\\.sql\\b");

    /** No statement ends with one of these, and a nested statement may follow it. */
    private static final Set<String> CONTINUING =
            words(". AS OR FOR THEN ELSE DO UNION EXCEPT INTERSECT MINUS");

    /** The same in a routine or a rule. Elsewhere these may be names. */
    private static final Set<String> IN_ROUTINE = words("; BEFORE AFTER INSTEAD ALSO RETURN");

    /** A name follows each of these. */
    private static final Set<String> BEFORE_NAME =
            words(
                    ", = SELECT DISTINCT FROM JOIN INTO TO TABLE EXISTS ONLY COLUMN ADD ALTER DROP"
                            + " CONSTRAINT REFERENCES UPDATE WHERE AND NOT BY WHEN OF");

    /** The same within a line. At the end of one, these may be names themselves. */
    private static final Set<String> BEFORE_NAME_IN_LINE =
            words(
                    "MODIFY CHANGE RENAME INDEX VIEW TYPE SEQUENCE SCHEMA FUNCTION PROCEDURE TRIGGER POLICY");

    /** Statements that list privileges, which are spelled like other statements. */
    private static final Set<String> PRIVILEGES = words("GRANT REVOKE DENY AUDIT NOAUDIT SHOW");

    private static final Set<String> ASSIGNING = words("INSERT REPLACE UPDATE");
    private static final Set<String> ROUTINES =
            words("PROCEDURE FUNCTION TRIGGER EVENT PACKAGE BODY");

    /** ALTER takes SET and RESET with the name of a setting for these objects. */
    private static final Set<String> CONFIGURABLE = words("ROLE USER DATABASE SYSTEM SESSION");

    /** In SQL Server, these begin a statement if they begin a line. */
    private static final Set<String> BEGINNERS =
            words("SET USE DROP PRINT SELECT DELETE TRUNCATE DECLARE BULK GRANT DENY REVOKE");

    /** In SQL Server, these begin a statement anywhere, unless they name a privilege. */
    private static final Set<String> CHANGERS =
            words("CREATE ALTER INSERT UPDATE MERGE DBCC EXEC EXECUTE IF WHILE GOTO ROLLBACK");

    /** After one of these on its line, such a word continues the statement. */
    private static final Set<String> CONTINUED =
            words(
                    "OR THEN BULK FOR TABLE SEQUENCE COLUMN CONSTRAINT INDEX VIEW PROCEDURE FUNCTION"
                            + " TRIGGER SCHEMA DATABASE");

    /** SQL Server's statements that govern the next one, and are read together with it. */
    private static final Set<String> CONTROLS = words("IF ELSE WHILE BEGIN DECLARE");

    private final Characters in;
    private final Dialect dialect;
    private String verb = "";
    private String object = "";
    private String previous = "";
    private Expected expected = Expected.NOTHING;

    /** The position of the token after the kind of object; its name is at 1. */
    private long sinceObject;

    /** Whether the statement has a list of privileges. */
    private boolean privileges;

    /** Whether the SET or VALUES of an UPDATE or INSERT may follow. */
    private boolean assigns;

    StatementStarts(Characters in, Dialect dialect) {
        this.in = in;
        this.dialect = dialect;
    }

    private static Pattern shape(String regex) {
        return Pattern.compile("\\s*+(?:" + regex + ")", Pattern.CASE_INSENSITIVE);
    }

    private static Set<String> words(String words) {
        return Set.of(words.split(" ", -1));
    }

    /** A statement begins with this word. */
    void begin(String word) {
        verb = word;
        previous = word;
        object = "";
        privileges = PRIVILEGES.contains(word);
        assigns = ASSIGNING.contains(word);
        expected = within(word);
    }

    /** The statement creates or alters this kind of object. */
    void defines(String kind) {
        object = kind;
        sinceObject = 0;
        if (ROUTINES.contains(kind) && verb.equals("CREATE") && !dialect.columnsHaveSequences()) {
            expected = Expected.STATEMENT; // a body without BEGIN
        } else if (kind.equals("TABLE") && verb.equals("CREATE") && dialect == Dialect.MYSQL) {
            expected = Expected.QUERY; // AS is optional
        }
    }

    private static Expected within(String verb) {
        return switch (verb) {
            case "INSERT", "REPLACE", "UPSERT", "MERGE" -> Expected.QUERY;
            case "WITH", "EXPLAIN", "LOAD", "IMPORT", "BULK" -> Expected.STATEMENT;
            default -> Expected.NOTHING;
        };
    }

    /**
     * Takes the token that was just read, and tells whether it begins another statement.
     *
     * @param token a word in upper case or a symbol; empty for a string or a quoted name
     * @param first whether it is the first on its line
     */
    boolean isStart(String token, boolean first) throws IOException {
        sinceObject++;
        boolean start = (first && isInclude(token)) || isStatement(token, first);
        switch (token) {
            case "GRANT", "REVOKE" -> privileges = true;
            case "INSERT" -> assigns |= previous.equals("THEN"); // in MERGE
            case "VALUES", "SET", "RETURN", "BEGIN" -> {
                assigns = false;
                // Oracle's INSERT ALL has a query after its VALUES.
                if (!previous.equals("CHARACTER") && !object.equals("ALL")) {
                    expected = Expected.NOTHING;
                }
            }
            default -> {}
        }
        boolean all = token.equals("ALL") || token.equals("FIRST") || token.equals("DISTINCT");
        if (all && previous.equals("INSERT")) {
            object = "ALL";
        } else if (mayBeLast(token)) {
            previous = "";
        } else if (!all || !CONTINUING.contains(previous)) {
            previous = token; // UNION ALL continues as UNION does
        }
        return start;
    }

    /** Whether a word such as TYPE or ON may end the statement here, and introduces no name. */
    private boolean mayBeLast(String token) {
        return token.equals("UPDATE")
                ? previous.equals("FOR")
                : (token.equals("ON") || BEFORE_NAME_IN_LINE.contains(token))
                        && Set.of("COLUMN", "TO", "FROM", "=", ".").contains(previous);
    }

    private boolean isInclude(String token) throws IOException {
        return (token.equals(":") || token.equals("\\") || token.startsWith("@"))
                && INCLUDE.matcher(token + in.upcoming(SHAPE_CHARS_MAX)).lookingAt();
    }

    private boolean isStatement(String token, boolean first) throws IOException {
        if (dialect == Dialect.SQL_SERVER && isOfSqlServer(token, first)) {
            return true;
        } else if (dialect == Dialect.SQL_SERVER && CONTROLS.contains(verb)) {
            return false;
        } else if (token.length() > "CREATE".length() && token.endsWith("CREATE")) {
            return isNext(OBJECT); // cat has joined it to a file without a final line feed
        }
        Pattern shape = RESERVED.getOrDefault(token, UNRESERVED.get(token));
        if (shape == null || isClause(token, first) || !isNext(shape)) {
            return false;
        }
        boolean query = token.equals("SELECT") || token.equals("WITH") || token.equals("VALUES");
        boolean nested =
                CONTINUING.contains(previous)
                        || (IN_ROUTINE.contains(previous)
                                && (ROUTINES.contains(object) || object.equals("RULE")))
                        || (expected == Expected.QUERY && query)
                        || (expected == Expected.STATEMENT && !token.equals("CREATE"));
        if (!previous.equals(".") && !token.equals("VALUES")) {
            expected = within(token);
            assigns = ASSIGNING.contains(token);
        }
        return !nested;
    }

    /** Whether the word has another meaning here than that of a statement. */
    private boolean isClause(String word, boolean first) throws IOException {
        boolean name =
                BEFORE_NAME.contains(previous)
                        || (!first
                                && (previous.equals("ON")
                                        || BEFORE_NAME_IN_LINE.contains(previous)));
        if (isPrivilege() || (name && UNRESERVED.containsKey(word))) {
            return true;
        }
        boolean alter = verb.equals("ALTER");
        return switch (word) {
            case "CREATE" -> object.equals("SCHEMA") && !alter; // Statements reports these
            case "DROP" ->
                    alter
                            && sinceObject == 2
                            && (object.equals("PUBLICATION") || object.equals("EXTENSION"));
            case "BEGIN" -> dialect != Dialect.ORACLE || ROUTINES.contains(object);
            case "SET", "RESET" ->
                    assigns
                            || takesSettings()
                            || (alter && (CONFIGURABLE.contains(object) || isNextWord("schema")));
            case "VALUES" -> assigns;
            case "RENAME" -> alter && !isNextWord("table");
            default -> false;
        };
    }

    /** Whether this is a routine that may have a SET clause. In MySQL, SET is part of a body. */
    private boolean takesSettings() {
        return (object.equals("FUNCTION") || object.equals("PROCEDURE"))
                && dialect != Dialect.MYSQL;
    }

    private boolean isPrivilege() {
        return privileges
                && (previous.equals(",")
                        || previous.equals(verb)
                        || previous.equals("GRANT")
                        || previous.equals("REVOKE"));
    }

    private boolean isNextWord(String word) throws IOException {
        return Words.first(in.ahead()).equals(word);
    }

    private boolean isNext(Pattern shape) throws IOException {
        return shape.matcher(Spaces.withoutComments(in.upcoming(SHAPE_CHARS_MAX))).lookingAt();
    }

    private boolean isOfSqlServer(String word, boolean first) throws IOException {
        boolean changer = CHANGERS.contains(word);
        if (isPrivilege() || (changer && !first && CONTINUED.contains(previous))) {
            return false;
        } else if (!changer && !(first && BEGINNERS.contains(word))) {
            return false;
        }
        String next = Words.first(in.ahead());
        return switch (word) {
            case "ALTER", "DROP" -> !next.equals("column") && !next.equals("constraint");
            case "UPDATE" -> !Set.of("cascade", "no", "set", "statistics").contains(next);
            case "SET" -> !verb.equals("UPDATE") || next.equals("identity_insert");
            case "SELECT" -> expected != Expected.QUERY;
            default -> true;
        };
    }
}
