package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The sequence of a table, as it is or as it will be created. Immutable.
 *
 * @param statements create it; empty if it exists
 */
record SequencePlan(SequenceDefinition definition, List<String> statements) {

    /**
     * Finds or defines the sequence, and checks that it fits the table.
     *
     * @param options the user's clauses of CREATE SEQUENCE; null if there are none
     */
    static SequencePlan of(Session cluster, TargetTable target, @Nullable String options)
            throws SQLException {
        InvoiceTable table = target.described();
        String name = table.sequenceName().readable();
        SequenceDefinition existing = Definitions.of(cluster.connection(), table.sequence());
        SequencePlan plan;
        if (existing != null) {
            SequenceDefinition wanted =
                    options == null ? existing : define(table, options).definition;
            if (!wanted.numbering()
                            .withSecret(Secret.NONE)
                            .equals(existing.numbering().withSecret(Secret.NONE))
                    || wanted.start() != existing.start()
                    || wanted.increment() != existing.increment()) {
                throw TargetTable.refusal(
                        table,
                        "the sequence %2$s exists with other options. Leave out --sequence-options, or change it with ALTER SEQUENCE. If it has issued no number, you can instead run ALTER SEQUENCE %1$s NO PROTECTED; DROP SEQUENCE %1$s, and add --take-over-again"
                                .formatted(table.sequence().toSql(), name));
            }
            plan = new SequencePlan(existing, List.of());
        } else if (options == null) {
            throw TargetTable.refusal(
                    table,
                    "the sequence %s does not exist. Check its name, or give its options, as in --sequence-options \"PER YEAR FORMAT 'INV-{YYYY}-{N:4}'\". For plain numbers, give an empty text"
                            .formatted(name));
        } else {
            plan = define(table, options);
        }
        String problem = plan.problem(target, name);
        if (problem != null) {
            throw TargetTable.refusal(table, "the sequence " + name + ' ' + problem);
        }
        return plan;
    }

    private static SequencePlan define(InvoiceTable table, String options) {
        StringBuilder sql = new StringBuilder("CREATE SEQUENCE " + table.sequence().toSql());
        if (!options.isBlank()) {
            sql.append(' ').append(options.strip().replaceFirst(";$", ""));
        }
        String words = options.replaceAll("'(?:[^']|'')*+'", "");
        for (String clause : List.of("WITH SERIES", "WITH ACCOUNTS", "PROTECTED")) {
            if ((table.columns().series() != null || !clause.equals("WITH SERIES"))
                    && !Pattern.compile("(?i)\\b" + clause.replace("WITH ", "") + "\\b")
                            .matcher(words)
                            .find()) {
                sql.append(' ').append(clause);
            }
        }
        List<String> statements = new ArrayList<>();
        if (!table.sequenceName().schema().equals("public")) {
            statements.add("CREATE SCHEMA IF NOT EXISTS " + table.sequenceName().schemaSql());
        }
        statements.add(sql.toString());
        try {
            return new SequencePlan(
                    ((CreateSequence) Parser.parse(sql.toString())).options().resolve(),
                    statements);
        } catch (SqlException e) {
            throw TargetTable.refusal(table, "bad value for --sequence-options: " + e.getMessage());
        }
    }

    private @Nullable String problem(TargetTable target, String name) {
        Numbering numbering = definition.numbering();
        JdbcColumns columns = target.columns();
        Field date = columns.date() == null ? null : target.catalog().field(columns.date());
        boolean needsZone =
                (columns.setsDate() && numbering.needsDate())
                        || (date != null && date.type().contains("time"));
        if (!definition.accounts()) {
            return "keeps no accounts. Run ALTER SEQUENCE " + name + " WITH ACCOUNTS PROTECTED";
        } else if (numbering.series() != (columns.series() != null)) {
            return numbering.series()
                    ? "has series. Name their column with series-column"
                    : "has no series. Leave out series-column, or use a sequence WITH SERIES";
        } else if (numbering.needsDate() && numbering.zone().isEmpty() && columns.date() == null) {
            return "needs the date of each document. Name its column with date-column";
        } else if (numbering.zone().isEmpty() && needsZone) {
            return "needs a time zone to tell a document's day. Add a clause such as TIME ZONE 'Europe/Berlin' to "
                    + (exists() ? "it with ALTER SEQUENCE" : "--sequence-options");
        }
        return null;
    }

    /** Null if the sequence has none. */
    @Nullable ZoneId zone() {
        String zone = definition.numbering().zone();
        return zone.isEmpty() ? null : ZoneId.of(zone);
    }

    boolean exists() {
        return statements.isEmpty();
    }
}
