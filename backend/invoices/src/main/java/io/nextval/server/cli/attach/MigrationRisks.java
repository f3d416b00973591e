package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.numbering.sql.database.Database;

import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from the catalog why the migration would fail, or harm the application or replication. One
 * thread.
 */
record MigrationRisks(
        TargetTable target, Migration migration, Request.Accepted accepted, Findings findings) {
    private static final String UNGUARDED_CHILDREN =
            """
            SELECT CAST(CAST(c.oid AS regclass) AS text) FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid \
            WHERE inhparent = to_regclass(%s) AND NOT c.relispartition AND NOT EXISTS (SELECT 1 \
            FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid WHERE tgrelid = c.oid AND strpos(prosrc, %s) > 0) ORDER BY 1""";

    /** A publication with a list of columns leaves a new one out. Only PostgreSQL 15 has that. */
    private static final String PUBLICATIONS =
            """
            SELECT DISTINCT t.pubname FROM pg_publication_tables t JOIN pg_publication p ON p.pubname = t.pubname, \
            LATERAL (SELECT to_regclass(format('%%I.%%I', schemaname, tablename)) AS oid) c \
            WHERE (to_regclass(%1$s) = c.oid OR to_regclass(%1$s) IN (SELECT pg_partition_ancestors(c.oid))) \
            AND NOT EXISTS (SELECT 1 FROM pg_publication_rel r WHERE prpubid = p.oid AND prrelid = c.oid \
            AND to_jsonb(r) ->> 'prattrs' IS NOT NULL) ORDER BY 1""";

    private static final String SLOTS =
            "SELECT slot_name FROM pg_replication_slots WHERE database = current_database() AND plugin = 'pgoutput' ORDER BY 1";

    /** Matches what MySQL refuses in a generated column. */
    private static final Pattern VOLATILE =
            Pattern.compile(
                    "(?i)\\b(now|cur(date|time)|sysdate|unix_timestamp|rand|uuid|user|database)\\s*\\(|\\b(current_|utc_|localtime)(date|time|timestamp|stamp|user)?\\b");

    /**
     * Adds the findings.
     *
     * @param isAttached whether the application already works beside the numbering
     */
    void check(boolean isAttached) throws SQLException {
        for (Step step : migration.steps()) {
            if (step instanceof Step.Online online
                    && online.index() != null
                    && !canBuild(online.index())) {
                findings.harms.add(
                        "the database cannot build the index for \"%s\". Create an index for this purpose yourself, or give the columns of the description plain types and NOT NULL"
                                .formatted(step.purpose().replaceFirst("\\.$", "")));
            }
        }
        if (target.dialect() instanceof MySqlDialect mySql) {
            checkMySql(mySql);
            return;
        } else if (target.dialect() instanceof PostgresDialect) {
            checkChildren();
            checkPublications();
        } else {
            findings.add(
                    findings.doubts,
                    "in SQLite, a transaction that reads before it writes fails with \"database is locked\" if the numbering writes in between. The application must begin such transactions with BEGIN IMMEDIATE, and set a busy timeout",
                    isAttached || accepted.beginImmediate(),
                    "--accept-begin-immediate");
        }
        if (!target.hasKeyColumn()) {
            findings.notes.add(
                    "the table gets a further column. Check the application for statements that rely on the number of its columns, such as INSERT INTO archive SELECT *"
                            + (target.dialect() instanceof PostgresDialect
                                    ? ", and for functions that list the columns of its row type"
                                    : ""));
        }
    }

    private boolean canBuild(IndexDefinition index) throws SQLException {
        if (index.parts().equals(List.of(target.keySql()))) {
            return true;
        } else if (target.dialect() instanceof MySqlDialect) {
            String sql = String.join(" ", index.parts()) + ' ' + index.predicate();
            return index.isPlain()
                    || !(VOLATILE.matcher(sql.replaceAll("'[^']*+'", "")).find()
                            || target.definition().contains("\n/*!50100 PARTITION BY"));
        }
        try {
            if (target.dialect() instanceof PostgresDialect) {
                StringJoiner parts = new StringJoiner(") IS NULL AND (", "(", ") IS NULL");
                index.parts()
                        .forEach(part -> parts.add(part.replaceFirst("(?i)\\s+(asc|desc)$", "")));
                return target.catalog().leaves().isEmpty()
                        || !isImmutable("CAST(ctid AS text) IS NULL")
                        || (isImmutable(parts.toString()) && isImmutable(index.predicate()));
            }
            // The copy is temporary. It has the table's name, because a condition may use that
            // name.
            String copy =
                    "CREATE TABLE temp.%s AS SELECT * FROM %s WHERE 1 = 0"
                            .formatted(target.alias(), target.table());
            String trial = index.create("temp.nextval_trial", target.alias());
            return !target.readOnly(List.of(copy, trial), "SELECT 1").isEmpty();
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return false;
        }
    }

    /**
     * PostgreSQL's planner detects a contradiction only if all its functions are immutable, which
     * is also the rule for an index. Unlike a temporary table, this writes nothing. A server that
     * only speaks PostgreSQL's protocol may detect none.
     */
    private boolean isImmutable(String condition) throws SQLException {
        Relation leaf = target.catalog().leaves().get(0);
        String value = "CASE WHEN " + condition + " THEN 1 END";
        String plan = "EXPLAIN SELECT 1 FROM ONLY " + target.sql(leaf) + " AS " + target.alias();
        plan += " WHERE " + value + " IS NULL AND " + value + " IS NOT NULL";
        if (target.catalog().isPartitioned() && !target.session().accepts(plan)) {
            return true; // the user may read only the parent
        }
        List<List<String>> lines =
                target.readOnly(List.of("SET LOCAL constraint_exclusion = on"), plan);
        return lines.toString().contains("One-Time Filter: false");
    }

    private void checkChildren() throws SQLException {
        Dialect dialect = target.dialect();
        String children =
                list(
                        UNGUARDED_CHILDREN.formatted(
                                dialect.literal(target.table()),
                                dialect.literal(target.newGuard().mark(Guard.Role.GUARD))));
        if (!children.isEmpty()) {
            findings.harms.add(
                    "tables that inherit from %s would get no guard and no index: %s. Attach each of them first, to the same sequence"
                            .formatted(target.table(), children));
        }
    }

    private void checkPublications() throws SQLException {
        String publications =
                list(PUBLICATIONS.formatted(target.dialect().literal(target.table())));
        if (target.hasKeyColumn() || publications.isEmpty()) {
            return;
        }
        String slots = list(SLOTS);
        String problem =
                "the table is in the publication %s, and a subscriber stops at a column that it lacks"
                        .formatted(publications);
        if (slots.isEmpty()) {
            findings.notes.add(problem + ". It has no subscriber now");
        } else {
            findings.harms.add(
                    "%s. Add the column on each subscriber (replication slots: %s) and then here, and run the command again: %s"
                            .formatted(problem, slots, migration.steps().get(0).firstLine()));
        }
    }

    private void checkMySql(MySqlDialect dialect) throws SQLException {
        for (Field field : dialect.updatedColumns(target)) {
            if (target.counterFields().contains(field)) {
                findings.harms.add(
                        "the column %s has ON UPDATE CURRENT_TIMESTAMP, so every UPDATE would redate a document. Remove that attribute, or describe another column"
                                .formatted(field.name()));
            }
        }
        Session session = target.session();
        if (session.holds("@@log_bin AND @@global.binlog_format = 'STATEMENT'")) {
            (target.guard() == null ? findings.harms : findings.doubts)
                    .add(
                            "with binlog_format = STATEMENT, a replica would compute other keys for the rows. Set binlog_format to ROW or MIXED");
        }

        List<String> statements =
                Stream.concat(migration.effective().stream(), migration.record().stream())
                        .flatMap(step -> step.statements().stream())
                        .toList();
        if (statements.stream().anyMatch(sql -> !sql.startsWith("UPDATE"))
                && session.rows("SHOW GLOBAL VARIABLES LIKE 'wsrep_on'")
                        .contains(List.of("wsrep_on", "ON"))) {
            findings.add(
                    findings.harms,
                    "Galera aborts the table's open transactions at each step, and stops all writes of the cluster while it builds an index. Choose a maintenance window",
                    accepted.downtime(),
                    "--accept-downtime");
        }
        if (migration.steps().stream()
                .anyMatch(step -> step instanceof Step.Online online && online.index() != null)) {
            findings.notes.add(
                    "a transaction that has read another table before an index is built, and this table afterwards, can fail with error 1412. The application must retry it");
        }
        if (statements.stream().anyMatch(sql -> sql.startsWith("ALTER")) && !isOnline()) {
            findings.harms.add(
                    "this table cannot be changed beside its writers. It must be an InnoDB table without a FULLTEXT index or system versioning. In a maintenance window, run the migration (--show-sql) yourself without its ALGORITHM and LOCK clauses, and then this command again");
        }
    }

    private boolean isOnline() throws SQLException {
        String definition = target.definition();
        boolean refusesColumn =
                definition.contains("\n  FULLTEXT KEY ")
                        || (definition.contains(" WITH SYSTEM VERSIONING")
                                && target.session()
                                        .holds("@@system_versioning_alter_history = 'ERROR'"));
        return !Pattern.compile("\n\\).* ENGINE=(?!InnoDB)").matcher(definition).find()
                && (target.hasKeyColumn() || !refusesColumn);
    }

    private String list(String query) throws SQLException {
        return target.session().values(query).stream()
                .map(Object::toString)
                .collect(Collectors.joining(", "));
    }
}
