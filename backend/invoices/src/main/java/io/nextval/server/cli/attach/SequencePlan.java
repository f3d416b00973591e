package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.AlteredDefinition;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.CreateSequence;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The sequence of a table, as it will be after the run. Immutable.
 *
 * @param exists whether the cluster has it before the run
 * @param statements create it, or convert it to that of an event log
 */
record SequencePlan(SequenceDefinition definition, boolean exists, List<String> statements) {
    private static final Pattern SERIES = Pattern.compile("(?i)\\bSERIES\\b");

    /**
     * Finds or defines the sequence, and checks that it fits the table.
     *
     * @param options the user's clauses of CREATE SEQUENCE; null if there are none
     * @param isLog whether one of the run's tables is already attached as an event log
     */
    static SequencePlan of(
            Session cluster, TargetTable target, @Nullable String options, boolean isLog)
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
            plan =
                    table.isEventLog()
                            ? convert(table, existing, requireNonNullElse(options, ""), isLog)
                            : new SequencePlan(existing, true, List.of());
        } else if (options != null) {
            plan = define(table, options);
        } else if (!table.isEventLog()) {
            throw TargetTable.refusal(
                    table,
                    "the sequence %s does not exist. Check its name, or give its options, as in --sequence-options \"PER YEAR FORMAT 'INV-{YYYY}-{N:4}'\". For plain numbers, give an empty text"
                            .formatted(name));
        } else if (target.takeover() != null) {
            throw TargetTable.refusal(
                    table,
                    "it is attached, but the sequence %s does not exist, and a new one could repeat the numbers of deleted events. Check its name and the cluster, or restore the cluster. To begin a new log, add --sequence-options \"START WITH N\", with a number that no reader has seen"
                            .formatted(name));
        } else {
            plan = define(table, "");
        }
        String problem = plan.problem(target, name);
        if (problem != null) {
            throw TargetTable.refusal(table, "the sequence " + name + ' ' + problem);
        }
        return plan;
    }

    private static SequencePlan define(InvoiceTable table, String options) {
        SequenceOptions given = parse(table, options);
        List<String> clauses = new ArrayList<>();
        if (!options.isBlank()) {
            clauses.add(options.strip().replaceFirst(";$", ""));
        }
        String words = options.replaceAll("'(?:[^']|'')*+'", "");
        if (table.columns().series() != null && !SERIES.matcher(words).find()) {
            clauses.add("WITH SERIES");
        }
        if (given.accounts() == null) {
            clauses.add("WITH ACCOUNTS");
        }
        if (table.isEventLog()) {
            LogRetention ages = requireNonNullElse(chosenAges(table, given), LogRetention.DEFAULT);
            if (given.keepKeysSeconds() == null) {
                clauses.add(ages.keepKeys());
            }
            if (given.summarizeAfterSeconds() == null) {
                clauses.add(ages.summarizeAfter());
            }
        } else if (given.isProtected() == null) {
            clauses.add("PROTECTED");
        }
        String all = String.join(" ", clauses);
        List<String> statements = new ArrayList<>();
        if (!table.sequenceName().schema().equals("public")) {
            statements.add("CREATE SCHEMA IF NOT EXISTS " + table.sequenceName().schemaSql());
        }
        statements.add(creation(table, all));
        try {
            return new SequencePlan(parse(table, all).resolve(), false, statements);
        } catch (SqlException e) {
            throw badOptions(table, e.getMessage());
        }
    }

    private static SequencePlan convert(
            InvoiceTable table, SequenceDefinition existing, String options, boolean isLog) {
        LogRetention ages =
                requireNonNullElse(
                        chosenAges(table, parse(table, options)),
                        LogRetention.keptOr(existing, isLog));
        if (ages.equals(LogRetention.of(existing)) && !existing.isProtected()) {
            return new SequencePlan(existing, true, List.of());
        }
        String clauses = ages.keepKeys() + ' ' + ages.summarizeAfter() + " NO PROTECTED";
        return new SequencePlan(
                AlteredDefinition.of(existing, parse(table, clauses)),
                true,
                List.of("ALTER SEQUENCE " + table.sequence().toSql() + ' ' + clauses));
    }

    private static @Nullable LogRetention chosenAges(InvoiceTable table, SequenceOptions given) {
        if (Objects.equals(given.isProtected(), true)
                || Objects.equals(given.summarizeAfterSeconds(), 0L)) {
            throw badOptions(
                    table,
                    "an event log must summarize and forget its old accounts, so leave out PROTECTED and NO SUMMARIZE");
        }
        return LogRetention.in(given);
    }

    private static String creation(InvoiceTable table, String clauses) {
        return "CREATE SEQUENCE " + table.sequence().toSql() + ' ' + clauses;
    }

    private static SequenceOptions parse(InvoiceTable table, String clauses) {
        try {
            return ((CreateSequence) Parser.parse(creation(table, clauses))).options();
        } catch (SqlException e) {
            throw badOptions(table, e.getMessage());
        }
    }

    private static StartupException badOptions(InvoiceTable table, @Nullable String problem) {
        return TargetTable.refusal(table, "bad value for --sequence-options: " + problem);
    }

    private @Nullable String problem(TargetTable target, String name) {
        Numbering numbering = definition.numbering();
        JdbcColumns columns = target.columns();
        Field date = columns.date() == null ? null : target.catalog().field(columns.date());
        boolean needsZone =
                (columns.setsDate() && numbering.needsDate())
                        || (date != null && date.type().contains("time"));
        boolean isEventLog = target.described().isEventLog();
        if (!definition.accounts()) {
            return "keeps no accounts. Run ALTER SEQUENCE "
                    + name
                    + (definition.cache() > 1 ? " NO CACHE" : "")
                    + " WITH ACCOUNTS"
                    + (isEventLog ? "" : " PROTECTED");
        } else if (isEventLog
                && (numbering.hasCounters()
                        || numbering.scrambles()
                        || definition.increment() != 1)) {
            return "cannot order an event log, whose readers expect each number to be one more than the last. Use a sequence without SERIES, PER, INCREMENT, DATES IN ORDER, and a date or {X} in its FORMAT";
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
}
