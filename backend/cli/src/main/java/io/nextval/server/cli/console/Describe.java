package io.nextval.server.cli.console;

import io.nextval.jdbc.queries.Jdbc;

import java.sql.SQLException;
import java.util.List;

/** The commands that begin with {@code \d}: queries over the catalog, printed like any other. */
final class Describe {
    private static final String FROM = " FROM pg_sequences WHERE ";

    private static final String LIST =
            "SELECT schemaname AS \"Schema\", sequencename AS \"Name\", data_type AS \"Type\","
                    + " last_value AS \"Last value\""
                    + FROM;

    private static final String LIST_WITH_COMMENTS =
            "SELECT schema AS \"Schema\", name AS \"Name\", data_type AS \"Type\","
                    + " last_value AS \"Last value\", comment AS \"Description\""
                    + " FROM nextval.sequences WHERE ";

    private static final String ONE =
            "SELECT data_type AS \"Type\", start_value AS \"Start\", min_value AS \"Minimum\","
                    + " max_value AS \"Maximum\", increment AS \"Increment\","
                    + " \"cycle\" AS \"Cycles?\", cache AS \"Cache\", strictness AS \"Kind\","
                    + " last_value AS \"Last value\""
                    + " FROM nextval.sequences WHERE schema = ? AND name = ?";

    private static final String NUMBERED =
            " FROM nextval.sequences WHERE schema = ? AND name = ? AND (with_series OR per IS NOT NULL"
                    + " OR time_zone IS NOT NULL OR format IS NOT NULL)";
    private static final String NUMBERING =
            "SELECT with_series AS \"Series?\", per AS \"Per\", starting_month AS \"Starting month\","
                    + " time_zone AS \"Time zone\", format AS \"Format\","
                    + " closed_before AS \"Closed before\", counters AS \"Counters\""
                    + NUMBERED;
    private static final String DATED =
            " FROM nextval.sequences WHERE schema = ? AND name = ? AND (starting_day > 1"
                    + " OR dates_in_order OR format_changes IS NOT NULL)";
    private static final String DATES =
            "SELECT starting_day AS \"Starting day\", dates_in_order AS \"Dates in order?\","
                    + " format_changes AS \"Later formats\""
                    + DATED;
    private static final String SCHEMAS =
            "SELECT schema_name AS \"Name\" FROM information_schema.schemata WHERE schema_name NOT"
                    + " IN ('information_schema', 'pg_catalog', 'nextval') AND ";
    private static final String USERS =
            "SELECT rolname AS \"Role name\","
                    + " CASE WHEN rolsuper THEN 'Superuser' END AS \"Attributes\","
                    + " CASE WHEN m.roleid IS NOT NULL THEN 'pg_monitor' END AS \"Member of\""
                    + " FROM pg_roles r LEFT JOIN pg_auth_members m ON m.\"member\" = r.oid"
                    + " WHERE rolcanlogin AND ";
    private static final String PRIVILEGES =
            "SELECT nspname AS \"Schema\", relname AS \"Name\", 'sequence' AS \"Type\","
                    + " array_to_string(relacl, ', ') AS \"Access privileges\""
                    + " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                    + " WHERE relkind = 'S' AND ";

    private final SqlSession session;

    Describe(SqlSession session) {
        this.session = session;
    }

    boolean sequences(String pattern) {
        NamePattern names = NamePattern.parse(pattern);
        return session.list(
                LIST + names.condition("schemaname", "sequencename"),
                names.parameters(),
                List.of("schemaname", "sequencename"),
                " ".repeat(14) + "List of sequences");
    }

    boolean sequencesWithComments(String pattern) {
        NamePattern names = NamePattern.parse(pattern);
        return session.list(
                LIST_WITH_COMMENTS + names.condition("schema", "name"),
                names.parameters(),
                List.of("schema", "name"),
                " ".repeat(14) + "List of sequences");
    }

    boolean schemas(String pattern) {
        NamePattern names = new NamePattern("", NamePattern.parse(pattern).name());
        return session.run(
                SCHEMAS + names.condition("", "schema_name") + " ORDER BY 1",
                names.parameters(),
                "List of schemas",
                "");
    }

    boolean users(String pattern) {
        NamePattern names = NamePattern.parse(pattern);
        if (!names.schema().isEmpty()) {
            throw new IllegalArgumentException(
                    "a user has no schema; put a name that contains a dot in double quotes");
        }
        return session.run(
                USERS + names.condition("", "rolname") + " ORDER BY 1",
                names.parameters(),
                " ".repeat(12) + "List of roles",
                "");
    }

    boolean privileges(String pattern) {
        NamePattern names = NamePattern.parse(pattern);
        return session.list(
                PRIVILEGES + names.condition("nspname", "relname"),
                names.parameters(),
                List.of("nspname", "relname"),
                " ".repeat(14) + "Access privileges");
    }

    /** Prints a table for each sequence that matches the pattern. */
    boolean sequence(String pattern) throws SQLException {
        NamePattern names = NamePattern.parse(pattern);
        List<List<String>> found = find(names);
        if (found.isEmpty()) {
            session.output().printError("Did not find any sequence named \"" + pattern + "\".");
            return false;
        }
        boolean done = true;
        for (List<String> one : found) {
            done &=
                    session.run(
                            ONE,
                            one,
                            " ".repeat(20) + "Sequence \"" + String.join(".", one) + "\"",
                            "");
            if (matches(NUMBERED, one)) {
                done &=
                        session.run(
                                NUMBERING, one, " ".repeat(20) + "Series, period and format", "");
            }
            if (matches(DATED, one)) {
                done &= session.run(DATES, one, " ".repeat(20) + "Dates and later formats", "");
            }
        }
        return done;
    }

    /** Whether the sequence has a row in {@link #NUMBERED} or {@link #DATED}. */
    private boolean matches(String rows, List<String> name) throws SQLException {
        return Jdbc.hasRow(session.connection(), "SELECT 1" + rows, name.get(0), name.get(1));
    }

    /** Returns the schema and name of each matching sequence. */
    private List<List<String>> find(NamePattern names) throws SQLException {
        String sql =
                "SELECT schemaname, sequencename"
                        + FROM
                        + names.condition("schemaname", "sequencename")
                        + " ORDER BY 1, 2";
        return Jdbc.list(
                session.connection(),
                sql,
                row -> List.of(row.getString(1), row.getString(2)),
                names.parameters().toArray());
    }
}
