package io.nextval.server.cli.console;

import io.nextval.server.query.view.CatalogView;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code \?} and {@code \h} print. */
public final class HelpText {
    private static final String COMMANDS =
            """
            General
              \\?                       show this help
              \\h [STATEMENT]           show the syntax of a statement, or list the statements
              \\h VIEWS                 list the catalog views
              \\h VIEW_NAME             show the columns of a catalog view
              \\conninfo                show the cluster, user, schema and versions
              \\q                       quit (also exit, quit, Ctrl-D)

            Sequences and schemas (PATTERN: * any text, ? any character, SCHEMA.NAME)
              \\ds [PATTERN]            list sequences
              \\ds+ [PATTERN]           list sequences with their comments
              \\d [NAME]                describe a sequence
              \\dn [PATTERN]            list schemas

            Users and privileges
              \\du [PATTERN]            list users
              \\dp [PATTERN]            list the privileges on sequences

            Results
              \\format [FORMAT]         set the output format: table, csv, raw-csv or json
              \\pset format FORMAT      same as \\format
              \\pset expanded [MODE]    same as \\x
              \\x [on|off|auto]         toggle expanded output, with one line per column
              \\timing [on|off]         toggle the timing of statements
              \\watch [SEC] [c=TIMES]   repeat the last statement every SEC seconds (default 2)
              \\o [FILE]                write results to FILE; without FILE, to standard output

            Input
              \\e [FILE] [LINE]         edit the current or last statement, or FILE, and run it
              \\g [FILE]                run the current or last statement; write its result to FILE
              \\i FILE                  run the statements in FILE
              \\echo TEXT               print TEXT
              \\s                       show the command history

            A statement ends with a semicolon. Tab completes, Ctrl-R searches the history, Ctrl-C
            cancels a statement or clears the line.\
            """;

    private static final Map<String, String> STATEMENTS = statements();

    private HelpText() {}

    static String commands() {
        return COMMANDS;
    }

    /** Returns the help for a statement prefix or a view; an empty name lists the topics. */
    static String statement(String name) {
        String wanted = name.toUpperCase(Locale.ROOT).replaceAll("[\\s;]+", " ").strip();
        if (wanted.isEmpty()) {
            return "\\h STATEMENT shows the syntax of:\n  "
                    + String.join("\n  ", STATEMENTS.keySet())
                    + "\n\\h VIEWS lists the catalog views, and \\h VIEW_NAME shows the columns of one.";
        } else if (wanted.equals("VIEWS")) {
            return CatalogView.names().stream().sorted().collect(Collectors.joining("\n"));
        } else if (!views(wanted).isEmpty()) {
            return views(wanted);
        }
        String found =
                STATEMENTS.entrySet().stream()
                        .filter(
                                entry ->
                                        entry.getKey().startsWith(wanted)
                                                || wanted.startsWith(entry.getKey() + " "))
                        .map(Map.Entry::getValue)
                        .distinct()
                        .collect(Collectors.joining("\n\n"));
        return found.isEmpty()
                ? "There is no help for " + wanted + "; \\h lists the topics."
                : found;
    }

    /** The help topics, most of which are the leading keywords of statements. */
    public static List<String> topics() {
        return List.copyOf(STATEMENTS.keySet());
    }

    /** Lists the columns of the catalog views with this name, which may be schema-qualified. */
    private static String views(String name) {
        return Stream.of(CatalogView.values())
                .filter(
                        view ->
                                name.equalsIgnoreCase(view.viewName())
                                        || name.equalsIgnoreCase(
                                                view.schema() + "." + view.viewName()))
                .map(
                        view ->
                                view.columns().stream()
                                        .map(column -> column.name() + " " + column.typeName())
                                        .collect(
                                                Collectors.joining(
                                                        "\n  ",
                                                        "View "
                                                                + view.schema()
                                                                + "."
                                                                + view.viewName()
                                                                + ":\n  ",
                                                        "")))
                .collect(Collectors.joining("\n\n"));
    }

    private static Map<String, String> statements() {
        Map<String, String> statements = new TreeMap<>();
        String options =
                """
                option: AS { smallint | integer | bigint } | INCREMENT [BY] n | START [WITH] n
                      | MINVALUE n | NO MINVALUE | MAXVALUE n | NO MAXVALUE
                      | CACHE n | NO CACHE | ORDER | NO ORDER | CYCLE | NO CYCLE
                      | KEEP KEYS 'time' | WITH ACCOUNTS | WITHOUT ACCOUNTS
                      | SUMMARIZE AFTER 'time' | NO SUMMARIZE
                      | WITH SERIES | PER { YEAR [STARTING MONTH m [DAY d]] | MONTH | WEEK | DAY }
                      | WITHOUT SERIES | NO PERIOD | { WITH | WITHOUT } DATES IN ORDER
                      | TIME ZONE 'zone' | NO TIME ZONE | FORMAT 'format' [FROM 'date'] | NO FORMAT
                      | SECRET 'hex'
                \\h FORMAT lists the fields of a format.\
                """;
        statements.put(
                "ADVANCE",
                """
                SELECT advance('name', n [, 'reason'] [, series => 'text'] [, on_date => 'date'])
                Moves the sequence forward past n, never back, and keeps its idempotency keys.\
                """);
        statements.put(
                "ALTER CLUSTER",
                """
                ALTER CLUSTER ADD HOST 'name'
                ALTER CLUSTER REMOVE NODE name
                ALTER CLUSTER SET REPLICAS { 3 | 5 | 7 }
                ALTER CLUSTER SET GROUPS { n | DEFAULT }
                ALTER CLUSTER SET LEADER ZONE { 'zone' | DEFAULT }
                EXPLAIN before REMOVE NODE or SET GROUPS shows the effects, and changes nothing.\
                """);
        statements.put(
                "ALTER SEQUENCE",
                """
                ALTER SEQUENCE [IF EXISTS] name option … [RESTART [[WITH] n]]
                ALTER SEQUENCE name QUOTA [KEYS limit] [ACCOUNTS limit]
                ALTER SEQUENCE name QUOTA COUNTERS limit
                ALTER SEQUENCE name CLOSE BEFORE 'date'
                ALTER SEQUENCE name ADVANCE COUNTERS (series, date, last_value [, is_called]), …
                ALTER SEQUENCE name NEW COUNTERS SKIP n
                ALTER SEQUENCE name ADD OPTIMIZER 'pooled 50' [INSTEAD OF 'optimizer, …']
                ALTER SEQUENCE [IF EXISTS] name OWNER TO user
                ALTER SEQUENCE [IF EXISTS] name RENAME TO new_name
                ALTER SEQUENCE [IF EXISTS] name SET SCHEMA new_schema
                limit:  n | DEFAULT | UNLIMITED
                """
                        + options);
        statements.put("COMMENT", "COMMENT ON SEQUENCE name IS { 'text' | NULL }");
        statements.put("CREATE SCHEMA", "CREATE SCHEMA [IF NOT EXISTS] name");
        statements.put(
                "CREATE SEQUENCE", "CREATE SEQUENCE [IF NOT EXISTS] name [option …]\n" + options);
        statements.put("DISCARD", "DISCARD { SEQUENCES | ALL }");
        statements.put("DROP SCHEMA", "DROP SCHEMA [IF EXISTS] name, … [CASCADE | RESTRICT]");
        statements.put("DROP SEQUENCE", "DROP SEQUENCE [IF EXISTS] name, … [CASCADE | RESTRICT]");
        statements.put(
                "EXPLAIN",
                """
                EXPLAIN SELECT nextval('name')
                EXPLAIN ALTER CLUSTER REMOVE NODE name
                EXPLAIN ALTER CLUSTER SET GROUPS { n | DEFAULT }\
                """);
        statements.put(
                "NEXTVAL",
                """
                SELECT nextval('name') [FROM generate_series(1, n)]
                SELECT nextval('name' [, series => 'text'] [, on_date => 'date'])
                SELECT NEXT VALUE FOR name
                SELECT currval('name'), lastval()\
                """);
        statements.put(
                "NUMBER_FOR",
                """
                SELECT number_for('name', 'key' [, series => 'text'] [, on_date => 'date'])
                The same idempotency key gets the same number, as long as the key is kept.\
                """);
        statements.put(
                "SETVAL",
                """
                SELECT setval('name', n [, is_called] [, series => 'text'] [, on_date => 'date'])
                Forgets the idempotency keys of a sequence without accounts; see \\h advance.\
                """);
        statements.put(
                "SELECT",
                """
                SELECT … FROM pg_sequences [WHERE …] [ORDER BY …] [LIMIT n]
                  also: nextval.sequences, nextval.series, nextval.numbers and more; \\h VIEWS lists all.\
                """);
        statements.put(
                "SETTLE",
                """
                For sequences WITH ACCOUNTS:
                SELECT settle('name', n, …)
                SELECT void('name', n, …, 'reason')
                SELECT settle('name', { key | code } => 'text')
                SELECT void('name', { key | code } => 'text', reason => 'text')
                SELECT settled('name')
                SELECT forget('name', n)
                SELECT … FROM nextval.numbers [WHERE …]
                To select a counter, end a call with: series => 'text', on_date => 'date'\
                """);
        statements.put(
                "SHOW",
                """
                SHOW SEQUENCES [FROM schema] [LIKE 'pattern']
                SHOW { SCHEMAS | USERS | SETTINGS } [LIKE 'pattern']
                SHOW { NODES | GROUPS }
                SHOW GRANTS [ON SEQUENCE name]
                SHOW CREATE SEQUENCE name
                SHOW { variable | ALL }\
                """);
        addSeries(statements);
        addUsers(statements);
        addSession(statements);
        statements.put("DESCRIBE", "DESCRIBE name");
        statements.put("VALUES", "VALUES (expression, …)");
        statements.put("WITH", "WITH name AS (query), … SELECT …");
        statements.put("TABLE", "TABLE view\nThe same as SELECT * FROM view.");
        statements.put("CALL", "CALL NEXT VALUE FOR name");
        sameAs(statements, "NEXTVAL", "CURRVAL", "LASTVAL");
        sameAs(statements, "SETTLE", "SETTLED", "VOID", "FORGET");
        return statements;
    }

    private static void addSeries(Map<String, String> statements) {
        statements.put(
                "NEXTCODE",
                """
                SELECT nextcode('name' [, series => 'text'] [, on_date => 'date'] [, key => 'key'])
                SELECT peekcode('name' [, series => 'text'] [, on_date => 'date'])
                nextcode draws a number and returns it in the sequence's FORMAT; peekcode draws nothing.
                series:   selects the counter of a sequence WITH SERIES
                on_date:  selects the period and fills the date fields; default: today in TIME ZONE
                key:      an idempotency key, which always returns its first text
                SELECT number_of('name', 'text' [, series => 'text']) gives the number of a text.
                SELECT … FROM nextval.series lists the counters.\
                """);
        sameAs(statements, "NEXTCODE", "PEEKCODE", "NUMBER_OF");
        statements.put(
                "FORMAT",
                """
                CREATE SEQUENCE name … FORMAT 'INV/{YY}-{EE}/{N:6}'
                {N:6}        the number, padded to at least six digits
                {X:8}        instead, the number scrambled into eight digits; or {X:6:base32}
                {series}     the series
                {YYYY} {YY}  the year in which the date's fiscal year begins
                {EEEE} {EE}  the year in which it ends
                {CYYY} {CY}  the calendar year
                {IYYY} {IY}  the year of the ISO week {IW}
                {MM} {DD}    the month and the day
                {luhn}       the Luhn check digit of all preceding digits
                {gs1}        the GS1 (EAN) check digit of all preceding digits
                {be97}       the Belgian check digits of the ten preceding digits
                {mod97}      the ISO 7064 MOD 97-10 check digits of all preceding letters and digits
                RF{rf}       the ISO 11649 check digits of the following letters and digits\
                """);
    }

    private static void addUsers(Map<String, String> statements) {
        statements.put(
                "CREATE USER", "CREATE USER [IF NOT EXISTS] name [PASSWORD 'text'] [SUPERUSER]");
        statements.put(
                "ALTER USER",
                """
                ALTER USER { name | CURRENT_USER }
                  [PASSWORD { 'text' | NULL }] [SUPERUSER | NOSUPERUSER]\
                """);
        statements.put("DROP USER", "DROP USER [IF EXISTS] name, …");
        String parts =
                """
                privilege:  USAGE | SELECT | UPDATE for sequences; USAGE | CREATE for schemas; ALL
                object:     SEQUENCE name, … | ALL SEQUENCES IN SCHEMA name, … | SCHEMA name, …\
                """;
        statements.put(
                "GRANT",
                """
                GRANT privilege, … ON object TO { user | PUBLIC }, …
                GRANT pg_monitor TO user, …
                """
                        + parts);
        statements.put(
                "REVOKE",
                """
                REVOKE privilege, … ON object FROM { user | PUBLIC }, …
                REVOKE pg_monitor FROM user, …
                """
                        + parts);
    }

    private static void addSession(Map<String, String> statements) {
        statements.put(
                "BEGIN",
                """
                { BEGIN | START TRANSACTION } [READ ONLY | READ WRITE] [ISOLATION LEVEL level]
                { COMMIT | END | ROLLBACK | ABORT }
                SAVEPOINT name | RELEASE name | ROLLBACK TO name
                Only READ ONLY has an effect: ROLLBACK undoes nothing.\
                """);
        sameAs(
                statements,
                "BEGIN",
                "START TRANSACTION",
                "COMMIT",
                "END",
                "ROLLBACK",
                "ABORT",
                "SAVEPOINT",
                "RELEASE");
        statements.put(
                "SET",
                """
                SET variable { TO | = } { value | DEFAULT }
                SET search_path TO schema, …
                SET TIME ZONE 'zone'
                SET TRANSACTION { READ ONLY | READ WRITE }
                SHOW ALL lists the variables.\
                """);
        statements.put("RESET", "RESET { variable | ALL }");
        statements.put("USE", "USE schema");
    }

    private static void sameAs(Map<String, String> statements, String topic, String... others) {
        for (String other : others) {
            statements.put(other, Objects.requireNonNull(statements.get(topic)));
        }
    }
}
