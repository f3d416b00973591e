package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.sql.model.SequenceDefinition;

import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Judges whether a table keeps the order of its events, and each event itself. One thread. */
record EventLogChecks(TargetTable target, Request.Accepted accepted, Findings findings) {
    private static final String POSTGRES_CASCADES =
            """
            SELECT conname FROM pg_constraint WHERE confdeltype = 'c' AND conparentid = 0 AND (conrelid = to_regclass(%1$s) \
            OR conrelid IN (SELECT relid FROM pg_partition_tree(to_regclass(%1$s)))) ORDER BY 1""";
    private static final String SQLITE_CASCADES =
            "SELECT DISTINCT \"from\" FROM pragma_foreign_key_list(%s) WHERE on_delete = 'CASCADE' AND seq = 0";
    private static final Pattern MYSQL_CASCADE =
            Pattern.compile("\n  CONSTRAINT [`\"]?(.+?)[`\"]? FOREIGN KEY .* ON DELETE CASCADE");

    /** The bits of the integer types that a log can outgrow. SQLite has none. */
    private static final Map<String, Integer> BITS =
            Map.of("tinyint", 8, "smallint", 16, "mediumint", 24, "int", 32, "integer", 32);

    /** Adds the findings, and returns the lines for the summary. */
    List<String> check(SequenceDefinition sequence) throws SQLException {
        InsertOrder order = new InsertOrder(target);
        if (!target.described().isEventLog()) {
            // Such a table may be a log too, but only a declared one is promised its order.
            boolean mayBeLog = target.columns().date() == null && target.columns().series() == null;
            String problem = mayBeLog ? order.problem() : null;
            if (problem != null) {
                findings.notes.add(problem);
            }
            return List.of();
        }
        checkCascades();
        checkWidth(sequence);
        checkScope();
        noteDeletes();
        String problem = order.problem();
        if (problem != null) {
            findings.add(findings.harms, problem, accepted.order(), "--accept-order");
            return List.of();
        }
        return List.of(
                "Checked: the database counts %s up, which orders the events."
                        .formatted(order.first()),
                "Not checked: that no INSERT or trigger gives %s a value of its own."
                        .formatted(order.first()));
    }

    private void noteDeletes() {
        Dialect dialect = target.dialect();
        String unguarded =
                dialect instanceof PostgresDialect
                        ? "DROP or DETACH of a partition"
                        : dialect instanceof MySqlDialect
                                ? "TRUNCATE or DROP PARTITION"
                                : "REPLACE";
        findings.notes.add(
                "the guard refuses to delete an event that has no number, even in the transaction that inserts it, so stop any relay that deletes the rows it has sent. It cannot see %s. Delete only the oldest events, whose numbers are settled and read"
                        .formatted(unguarded));
    }

    /** Without partial indexes, the index of the due rows also has all rows outside the log. */
    private void checkScope() {
        TableCatalog catalog = target.catalog();
        Set<Field> columns = new LinkedHashSet<>(List.of(target.number()));
        columns.addAll(catalog.mentioned(target.columns().where()));
        if (!(target.dialect() instanceof MySqlDialect) || columns.size() == 1) {
            return;
        }
        for (Index index : catalog.relation().indexes()) {
            List<String> first = index.parts().stream().limit(columns.size()).toList();
            if (index.isValid() && catalog.mentioned(String.join(", ", first)).equals(columns)) {
                return;
            }
        }
        findings.harms.add(
                "each event waits for a search, which would read all rows outside where, because they never get a number. Create an index that begins with (%s). If where does not compare these columns with constants, first move the condition into a generated column"
                        .formatted(
                                columns.stream()
                                        .map(Field::name)
                                        .collect(Collectors.joining(", "))));
    }

    private void checkCascades() throws SQLException {
        Dialect dialect = target.dialect();
        List<?> names;
        if (dialect instanceof MySqlDialect) {
            names =
                    MYSQL_CASCADE
                            .matcher(target.definition())
                            .results()
                            .map(key -> key.group(1))
                            .toList();
        } else {
            String sql =
                    dialect instanceof PostgresDialect
                            ? POSTGRES_CASCADES.formatted(dialect.literal(target.table()))
                            : SQLITE_CASCADES.formatted(
                                    dialect.literal(target.catalog().relation().name()));
            names = target.session().values(sql);
        }
        String waiting =
                dialect instanceof MySqlDialect
                        ? "It runs no trigger, so it also deletes events that have no number"
                        : "While one of them has no number, the guard also makes the application's DELETE fail";
        for (Object name : names) {
            String finding =
                    "the foreign key %s has ON DELETE CASCADE, which deletes events from the middle of the log. %s. Drop the foreign key, or check that its action never runs"
                            .formatted(name, waiting);
            findings.addOfConstraint(findings.harms, finding, name.toString(), accepted);
        }
    }

    /** A number that its column cannot store stays open. MAXVALUE instead warns in time. */
    private void checkWidth(SequenceDefinition sequence) {
        String type = target.number().type();
        Integer bits = BITS.get(type.split("\\W", 2)[0]);
        if (bits == null || target.dialect() instanceof SqliteDialect) {
            return;
        }
        long greatest = (1L << (type.contains("unsigned") ? bits : bits - 1)) - 1;
        if (sequence.maxValue() > greatest) {
            findings.harms.add(
                    "the column %s (%s) cannot store a number above %s, which would then hold up all readers. Change it to bigint, or give the sequence MAXVALUE %3$s"
                            .formatted(target.columns().number(), type, greatest));
        }
    }
}
