package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.numberer.Backlog.Summary;
import io.nextval.numbering.numberer.Numberer;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.attach.CounterComparison;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.LogGuard;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.SequenceDefinition;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The modes of {@code nextval number} that report on all tables and then end. Each returns its exit
 * code. A table that fails does not keep the others from their turn.
 *
 * @param patience how long a table may make no progress
 */
public record Jobs(Resources resources, Duration patience, Streams streams) {

    private interface Job {
        /** Returns whether nothing needs attention. */
        boolean run(InvoiceTable table) throws InterruptedException;
    }

    /** A table in a {@link SingleRun}, and the count of its announcements. */
    private record Running(Numberer numberer, AtomicLong completed) {}

    /** Numbers, announces and settles what is due now. */
    public int once() throws InterruptedException {
        int exitCode = StartupException.EXIT_OK;
        for (List<InvoiceTable> group : groups()) {
            SingleRun run = new SingleRun(resources.ledger());
            Map<InvoiceTable, Running> running = new LinkedHashMap<>();
            Job add =
                    table -> {
                        requireFit(table);
                        running.put(table, add(table, run));
                        return true;
                    };
            exitCode = Math.max(exitCode, forEach(group, add));
            run.run(patience, true);
            exitCode =
                    Math.max(
                            exitCode,
                            forEach(
                                    running.keySet(),
                                    table -> report(table, requireNonNull(running.get(table)))));
        }
        return exitCode;
    }

    /** The tables of a sequence WITH DATES IN ORDER must run together. Each other runs alone. */
    private Collection<List<InvoiceTable>> groups() {
        Map<Object, List<InvoiceTable>> groups = new LinkedHashMap<>();
        for (InvoiceTable table : resources.tables()) {
            groups.computeIfAbsent(
                            mayHaveDatesInOrder(table) ? table.sequence() : table,
                            first -> new ArrayList<>())
                    .add(table);
        }
        return groups.values();
    }

    private boolean mayHaveDatesInOrder(InvoiceTable table) {
        try {
            Ledger.Sequence sequence = resources.ledger().describe(table.sequenceName());
            return sequence != null && sequence.datesInOrder();
        } catch (SQLException e) {
            return true; // The numbering meets the same error, and knows whether to wait.
        }
    }

    /** Shows what {@link #once} would do. */
    public int dryRun() throws InterruptedException {
        Forecast forecast = new Forecast(resources.cluster());
        int exitCode = forEachTable(table -> dryRun(table, forecast));
        forecast.lines().forEach(streams::report);
        if (exitCode <= StartupException.EXIT_FAILURE) {
            exitCode = Math.max(exitCode, forEachTable(this::countersFit));
        }
        streams.report("This was a dry run: nothing was drawn or changed.");
        return exitCode;
    }

    /** Lists the held rows. */
    public int held() throws InterruptedException {
        return forEachTable(this::held);
    }

    private int forEachTable(Job job) throws InterruptedException {
        return forEach(
                resources.tables(),
                table -> {
                    requireFit(table);
                    return job.run(table);
                });
    }

    private int forEach(Collection<InvoiceTable> tables, Job job) throws InterruptedException {
        int exitCode = StartupException.EXIT_OK;
        for (InvoiceTable table : tables) {
            try {
                exitCode = Math.max(exitCode, job.run(table) ? 0 : StartupException.EXIT_FAILURE);
            } catch (StartupException e) {
                streams.warn("nextval: " + e.getMessage());
                exitCode = Math.max(exitCode, e.exitCode());
            }
        }
        return exitCode;
    }

    private Running add(InvoiceTable table, SingleRun run) {
        CheckedTable checked;
        try {
            checked = CheckedTable.forDrawing(table, resources);
        } catch (SQLException e) {
            throw CheckedTable.failure(table, e);
        }
        reportLogGuard(table, checked.rows());
        AtomicLong completed = new AtomicLong();
        Numberer numberer =
                run.add(
                        checked.rows(),
                        new Notifier(checked.channels(), table.isEventLog(), completed),
                        resources.log(table));
        return new Running(numberer, completed);
    }

    private boolean report(InvoiceTable table, Running running) {
        CounterCheck counters = resources.counterCheck(table);
        String behind = counters.behind(table);
        if (behind != null) {
            throw StartupException.usage(behind);
        }
        Summary rest = SingleRun.rest(table, running.numberer);
        boolean isComplete =
                !running.numberer.isFailing()
                        && rest.waiting() + rest.unannounced() + rest.missing() == 0;
        streams.report(
                table
                        + (isComplete
                                ? ": nothing is left to do"
                                : ": work remains; the warnings say why"));
        streams.report(
                "  rows that this run has announced or numbered: " + running.completed.get());
        reportRest(rest);
        count("numbers that are not announced", rest.unannounced());
        count("open numbers that their rows will not get", rest.missing());
        String doubt = counters.doubt(table);
        if (doubt != null) {
            streams.report("  WARNING: " + doubt);
        }
        return isComplete && doubt == null;
    }

    private boolean dryRun(InvoiceTable table, Forecast forecast) throws InterruptedException {
        Rehearsal rehearsal = Rehearsal.of(table, resources, forecast, patience);
        Summary rest = rehearsal.rest();
        long due = rehearsal.drawn() + rehearsal.resumed() + rest.waiting();
        streams.report(table + ": " + (due == 1 ? "1 row is due" : due + " rows are due"));
        count("rows that would get a new number", rehearsal.drawn());
        count("rows that would get a number that was drawn for them before", rehearsal.resumed());
        reportDrafts(table, rehearsal.rows().description());
        reportRest(rest);
        rest.problems()
                .forEach(
                        problem ->
                                streams.report(
                                        "  "
                                                + Resources.about(
                                                        table,
                                                        problem.replaceAll("\\R\\s*", ". "))));
        reportCut(rehearsal);
        reportChecks(table, rehearsal.rows());
        reportLogGuard(table, rehearsal.rows());
        return rest.waiting() == 0;
    }

    private void reportLogGuard(InvoiceTable table, SqlTable rows) {
        String warning = LogGuard.warning(table, rows);
        if (warning != null) {
            streams.warn("WARNING: " + warning);
        }
    }

    /** Prints the warnings that a start would log. */
    private void reportChecks(InvoiceTable table, SqlTable rows) {
        try {
            Ledger.Sequence sequence = resources.ledger().describe(table.sequenceName());
            rows.useZone(sequence == null ? null : sequence.zone());
            rows.warnings()
                    .forEach(
                            warning ->
                                    streams.report(
                                            "  WARNING: " + Resources.about(table, warning)));
        } catch (SQLException e) {
            throw CheckedTable.failure(table, e);
        }
    }

    /** Also reports a count of 0, because that is how a mistake in the condition shows. */
    private void reportDrafts(InvoiceTable table, TableDescription description) {
        JdbcColumns columns = table.columns();
        if (columns.when().equals(TableDescription.ALL)) {
            streams.report(
                    "  No row counts as a draft, because the description has no condition (when).");
            return;
        }
        String sql =
                "SELECT count(*) FROM %s WHERE %s AND (%s) AND CASE WHEN %s THEN 1 ELSE 0 END = 0"
                        .formatted(
                                description.table(),
                                description.lacksNumber(),
                                description.scope(),
                                description.when());
        long drafts;
        try {
            drafts =
                    resources
                            .pool(table)
                            .lend(connection -> Jdbc.one(connection, sql, row -> row.getLong(1)));
        } catch (SQLException e) {
            throw CheckedTable.failure(table, e);
        }
        streams.report(
                "  drafts, which the condition " + columns.when() + " leaves out: " + drafts);
    }

    /** Compares the counters with all tables of their sequence, when the first has its turn. */
    private boolean countersFit(InvoiceTable table) {
        List<InvoiceTable> sharing =
                resources.tables().stream()
                        .filter(each -> each.sequence().equals(table.sequence()))
                        .toList();
        if (!sharing.get(0).equals(table)) {
            return true;
        }
        List<SqlTable> rows =
                sharing.stream()
                        .map(each -> CheckedTable.orFail(each, resources.pool(each)).rows())
                        .toList();
        try (Connection cluster = resources.cluster().open()) {
            SequenceDefinition definition = Definitions.of(cluster, table.sequence());
            if (definition == null) {
                throw new SQLException("its sequence has been dropped", "42P01");
            }
            List<String> warnings =
                    CounterComparison.warnings(cluster, table.sequenceName(), definition, rows);
            warnings.forEach(warning -> streams.report("WARNING: " + warning));
            return warnings.isEmpty();
        } catch (SQLException e) {
            throw CheckedTable.failure(table, e);
        }
    }

    /**
     * Names the part of a description that the sequence needs, before each row is refused for it.
     */
    private void requireFit(InvoiceTable table) {
        SequenceDefinition definition;
        try (Connection cluster = resources.cluster().open()) {
            definition = Definitions.of(cluster, table.sequence());
        } catch (SQLException e) {
            return; // The numbering meets the same error, and knows whether to wait.
        }
        String name = "the sequence " + table.sequenceName().readable();
        String problem = null;
        if (definition == null) {
            problem =
                    name
                            + " does not exist. Check its name, or run nextval attach, which creates it and continues the numbers that the table has. For a table without numbers, you can run  "
                            + CheckedTable.orFail(table, resources.pool(table))
                                    .rows()
                                    .createStatement(table.sequenceName());
        } else if (definition.numbering().series() && table.columns().series() == null) {
            problem = name + " has series; name their column with series-column";
        } else if (definition.numbering().needsDate()
                && definition.numbering().zone().isEmpty()
                && table.columns().date() == null) {
            problem = name + " needs the date of each document; name its column with date-column";
        }
        if (problem != null) {
            throw StartupException.usage("cannot number " + table + ": " + problem);
        }
    }

    private boolean held(InvoiceTable table) throws InterruptedException {
        Rehearsal rehearsal =
                Rehearsal.of(table, resources, new Forecast(resources.cluster()), patience);
        int count = rehearsal.held().size();
        streams.report(
                table
                        + ": "
                        + (count == 0
                                ? "no row is held"
                                : (count == 1 ? "1 row is" : count + " rows are")
                                        + " held; release each with --release ID --as same, or with --release ID --as new"));
        rehearsal
                .held()
                .forEach((id, row) -> streams.report("  id " + id + ": " + row.hold().reason()));
        count("rows that could not be checked, because they are locked", rehearsal.undecided());
        reportCut(rehearsal);
        try {
            if (rehearsal.mayMissHolds(resources.cluster())) {
                streams.report("  The list may be incomplete: " + Rehearsal.MISSED_HOLDS + '.');
                return false;
            }
        } catch (SQLException e) {
            throw CheckedTable.failure(table, e);
        }
        return count == 0 && rehearsal.undecided() == 0 && !rehearsal.isCut();
    }

    private void reportRest(Summary rest) {
        count("rows that are held", rest.held());
        count("rows that cannot be numbered as they are", rest.refused());
        count("rows that still wait", rest.waiting() - rest.held() - rest.refused());
    }

    private void reportCut(Rehearsal rehearsal) {
        if (rehearsal.isCut()) {
            streams.report(
                    "  Only the first " + RehearsedTable.ROWS_MAX + " due rows were checked.");
        }
    }

    private void count(String what, long count) {
        if (count > 0) {
            streams.report("  " + what + ": " + count);
        }
    }
}
