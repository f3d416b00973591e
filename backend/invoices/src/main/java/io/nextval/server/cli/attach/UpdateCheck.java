package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.database.Database;
import io.nextval.numbering.sql.database.JdbcColumns;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the database whether it would refuse every UPDATE that stores a number. One thread.
 *
 * <p>EXPLAIN changes no row and runs no trigger, but makes the checks that precede the first row.
 * Those are the privileges; in PostgreSQL also the rules, and the replica identity of each
 * published partition; and in SQLite the tables and functions that the triggers name.
 */
record UpdateCheck(TargetTable target, Migration migration, Findings findings) {
    private static final String POSTGRES_WAIT = "SET LOCAL lock_timeout = '2s'";

    /** The columns that the numbering sets, as SQL. */
    static List<String> columns(TargetTable target) {
        JdbcColumns columns = target.columns();
        return Stream.of(
                        columns.number(),
                        columns.setsDate() ? columns.date() : null,
                        columns.touch())
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Adds the finding, and returns the line for the summary.
     *
     * @param applies false if another user may attach the table later, and on another server
     */
    String check(boolean applies) throws SQLException {
        try {
            explain();
        } catch (SQLException e) {
            String cause = target.described().database().words(e);
            String problem =
                    "the UPDATE that stores a number would fail: " + cause.replaceFirst("\\.$", "");
            if (target.dialect().isBusy(e)) {
                findings.doubts.add(
                        "another transaction has locked %s against writes, so the command cannot check the numbering's UPDATE. Run it again when that transaction has ended"
                                .formatted(target.table()));
                return "Not checked: whether the database allows the numbering's UPDATE.";
            } else if (Privileges.isDenied(target, e)) {
                (applies ? findings.harms : findings.notes)
                        .add(
                                "%s. The numbering needs the primary, and a user with SELECT and UPDATE on %s"
                                        .formatted(problem, target.table()));
                return "Not checked: whether the database allows the numbering's UPDATE to another user.";
            } else if (Database.isOfServer(e)) {
                throw e;
            } else if (mayRepair()) {
                return "Not checked: the numbering's UPDATE, which fails with the present guard. Repeat the command after the migration.";
            }
            findings.harms.add(problem + remedy(cause));
        }
        return "Checked: whether the database allows the numbering's UPDATE.";
    }

    /** It takes the table lock of any writer, and waits for that only briefly. */
    private void explain() throws SQLException {
        boolean isMySql = target.dialect() instanceof MySqlDialect;
        List<String> first =
                isMySql
                        ? List.of(MySqlDialect.BRIEF_WAITS)
                        : target.dialect() instanceof PostgresDialect
                                ? List.of(POSTGRES_WAIT)
                                : List.of();
        try {
            for (String statement : statements()) {
                List<List<String>> unused = target.readOnly(first, "EXPLAIN " + statement);
            }
        } finally {
            boolean unused = !isMySql || target.session().accepts(MySqlDialect.DEFAULT_WAITS);
        }
    }

    /** Except in PostgreSQL, an outdated guard can be the cause, as after a rename of the table. */
    private boolean mayRepair() {
        return !(target.dialect() instanceof PostgresDialect)
                && target.guard() != null
                && migration.effective().stream()
                        .flatMap(step -> step.statements().stream())
                        .anyMatch(
                                sql ->
                                        sql.startsWith("DROP TRIGGER")
                                                || sql.startsWith("CREATE TABLE"));
    }

    /** PostgreSQL would not check the partitions that a condition excludes. */
    private List<String> statements() {
        String update =
                columns(target).stream()
                        .map(column -> column + " = " + column)
                        .collect(
                                Collectors.joining(", ", "UPDATE " + target.table() + " SET ", ""));
        if (target.dialect() instanceof PostgresDialect) {
            return List.of(update + " RETURNING 1");
        }
        String none = " WHERE 1 = 0";
        return target.dialect() instanceof MySqlDialect
                ? List.of(update + none, "SELECT 1 FROM " + target.table() + none + " FOR UPDATE")
                : List.of(update + none);
    }

    private static String remedy(String cause) {
        return cause.contains("replica identity")
                ? ". Give the table a primary key or another replica identity, which covers the row filter of each publication and is among its columns"
                : ". Remove the cause, so that a row can be updated after its commit";
    }
}
