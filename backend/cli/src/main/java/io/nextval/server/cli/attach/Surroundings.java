package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;

import java.sql.SQLException;
import java.util.stream.Collectors;

/** Reads from the catalog the harm that a rehearsal cannot show. One thread. */
record Surroundings(Subject subject, Migration migration, Findings findings) {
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

    void check() throws SQLException {
        if (subject.dialect() instanceof MySqlDialect mySql) {
            checkMySql(mySql);
            return;
        } else if (subject.dialect() instanceof PostgresDialect) {
            checkChildren();
            checkPublications();
        }
        if (!subject.hasKeyColumn()) {
            findings.notes.add(
                    "the table gets a further column. Check the application for statements that rely on the number of its columns, such as INSERT INTO archive SELECT *");
        }
    }

    private void checkChildren() throws SQLException {
        Dialect dialect = subject.dialect();
        String children =
                list(
                        UNGUARDED_CHILDREN.formatted(
                                dialect.literal(subject.table()),
                                dialect.literal(subject.newGuard().mark(Guard.Role.GUARD))));
        if (!children.isEmpty()) {
            findings.harms.add(
                    "tables that inherit from %s would get no guard and no index: %s. Attach each of them first, to the same sequence"
                            .formatted(subject.table(), children));
        }
    }

    private void checkPublications() throws SQLException {
        String publications =
                list(PUBLICATIONS.formatted(subject.dialect().literal(subject.table())));
        if (subject.hasKeyColumn() || publications.isEmpty()) {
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
        for (Field field : dialect.updatedColumns(subject)) {
            if (subject.counterFields().contains(field)) {
                findings.harms.add(
                        "the column %s has ON UPDATE CURRENT_TIMESTAMP, so every UPDATE would redate a document. Remove that attribute, or describe another column"
                                .formatted(field.name()));
            }
        }
        if (!subject.session()
                .rows("SELECT 1 FROM DUAL WHERE @@log_bin AND @@global.binlog_format = 'STATEMENT'")
                .isEmpty()) {
            (subject.guard() == null ? findings.harms : findings.doubts)
                    .add(
                            "with binlog_format = STATEMENT, a replica would compute other keys for the rows. Set binlog_format to ROW or MIXED");
        }
    }

    private String list(String query) throws SQLException {
        return subject.session().values(query).stream()
                .map(Object::toString)
                .collect(Collectors.joining(", "));
    }
}
