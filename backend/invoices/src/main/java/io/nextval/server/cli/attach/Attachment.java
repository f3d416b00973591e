package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.database.Database;
import io.nextval.server.cli.attach.Counters.Advance;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * One run of {@code nextval attach}. It judges all tables before it changes one, or the cluster.
 * One thread.
 */
public final class Attachment {
    private final Request request;
    private final List<TargetTable> targets;
    private final SequencePlan sequence;
    private final Counters counters;
    private final Report report;
    private final Findings findings = new Findings();
    private final List<TablePlan> tables = new ArrayList<>();

    private Attachment(Request request, Session cluster, List<TargetTable> targets, Streams streams)
            throws SQLException {
        List<SequencePlan> plans = new ArrayList<>();
        boolean isLog = targets.stream().anyMatch(TargetTable::guardsDeletes);
        for (TargetTable target : targets) {
            plans.add(SequencePlan.of(cluster, target, request.sequenceOptions(), isLog));
            if (!plans.get(0).statements().equals(plans.get(plans.size() - 1).statements())) {
                throw TargetTable.refusal(
                        target.described(),
                        "either all tables of a sequence have a series-column, or none");
            }
        }
        this.request = request;
        this.targets = targets;
        this.sequence = plans.get(0);
        this.counters =
                new Counters(
                        cluster, targets.get(0).described().sequenceName(), sequence.definition());
        this.report = new Report(streams, request.showsSql(), "");
    }

    /** Returns the exit code. */
    public static int run(Request request, Connection cluster, Streams streams)
            throws IOException, SQLException, InterruptedException {
        List<Session> sessions = new ArrayList<>();
        try {
            List<TargetTable> targets = new ArrayList<>();
            for (Request.Table table : request.tables()) {
                Session session = Session.open(table.described().database());
                sessions.add(session);
                targets.add(inspect(request, session, table.described()));
            }
            return new Attachment(request, new Session(cluster), targets, streams).run();
        } finally {
            for (Session session : sessions) {
                session.close();
            }
        }
    }

    private static TargetTable inspect(Request request, Session session, InvoiceTable table) {
        TargetTable target;
        try {
            target = TargetTable.inspect(session, table);
        } catch (SQLException e) {
            throw Database.isOfServer(e)
                    ? new StartupException(
                            StartupException.EXIT_ADDRESS, table.database().words(e), e)
                    : TargetTable.refusal(table, table.database().words(e));
        }
        if (request.notifies() && !(target.dialect() instanceof PostgresDialect)) {
            throw TargetTable.refusal(
                    table, "only PostgreSQL has notifications. Leave out --notify");
        }
        return target;
    }

    /** Whether an earlier run has written this file. */
    public static boolean isMigration(Path file) throws IOException {
        byte[] header = Migration.HEADER.getBytes(StandardCharsets.UTF_8);
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(header.length), header);
        }
    }

    private int run() throws IOException, SQLException, InterruptedException {
        boolean applies;
        try (CounterComparison comparison =
                CounterComparison.withHistory(counters, sequence.exists(), targets)) {
            plan(comparison);
            boolean beginsSwitch = tables.get(0).beginsSwitch();
            for (TablePlan table : tables) {
                table.inspect(comparison.numbers().greatest() + counters.step());
            }
            long moves = 0;
            if (!beginsSwitch) {
                moves = advance(comparison, sequence.statements(), report::detail, false);
                for (TablePlan table : tables) {
                    table.checkTable();
                }
            }
            printPlan(moves);
            // The only decision: nothing above has changed a table or the cluster.
            boolean isSwitch = beginsSwitch || request.switches();
            applies =
                    request.applies()
                            && findings.allow(isSwitch)
                            && tables.stream().allMatch(table -> table.findings().allow(isSwitch));
            for (TablePlan table : tables) {
                table.reportIssuedElsewhere(table.counts());
            }
            if (applies && beginsSwitch) {
                tables.get(0).migrate();
            } else if (applies) {
                try {
                    attach(comparison);
                } catch (SQLException | InterruptedException | RuntimeException e) {
                    tables.forEach(TablePlan::printWayBack);
                    throw e;
                }
            }
        }
        for (TablePlan table : tables) {
            table.finish(applies);
        }
        for (TablePlan table : tables) {
            table.summarize();
            findings.addAll(prefix(table), table.findings());
        }
        return conclude(applies);
    }

    private void plan(CounterComparison comparison) throws SQLException, InterruptedException {
        for (int i = 0; i < targets.size(); i++) {
            RowCounts counts = comparison.numbers().counts(i);
            TargetTable target = targets.get(i);
            Report own =
                    new Report(
                            report.streams(),
                            request.showsSql(),
                            targets.size() == 1 ? "" : ": " + target.described());
            TablePlan table =
                    new TablePlan(
                            request,
                            request.tables().get(i),
                            target,
                            sequence,
                            counters,
                            counts,
                            own);
            if (table.beginsSwitch() && targets.size() > 1) {
                throw TargetTable.refusal(
                        table.target().described(),
                        "it is being numbered without a key column. Switch it first, with a command of its own");
            }
            if (target.described().isEventLog() && (table.beginsSwitch() || request.switches())) {
                throw TargetTable.refusal(
                        target.described(),
                        "it is being numbered without a key column, and its switch needs the accounts that an event log summarizes. Switch it first, without event-log");
            }
            tables.add(table);
        }
        if (targets.get(0).described().isEventLog()) {
            findings.notes.add(LogRetention.of(sequence.definition()).note());
        }
        new OldFaults(request, comparison, findings).check(tables);
    }

    private void printPlan(long moves) {
        List<String> lines = new ArrayList<>();
        if (!sequence.exists()) {
            lines.add("Create the sequence " + counters.sequence().readable() + '.');
        } else if (!sequence.statements().isEmpty()) {
            lines.add(
                    "Run %s. The cluster then summarizes the older accounts, which cannot be undone."
                            .formatted(sequence.statements().get(0)));
        }
        if (moves > 0) {
            lines.add(
                    "Move %s past the existing numbers."
                            .formatted(moves == 1 ? "1 counter" : moves + " counters"));
        }
        for (TablePlan table : tables) {
            table.changes().forEach(change -> lines.add(prefix(table) + change));
        }
        report.section("Plan", lines);
    }

    /** Names the table if there are several. */
    private String prefix(TablePlan table) {
        return tables.size() == 1 ? "" : table.target().described() + ": ";
    }

    private void attach(CounterComparison comparison) throws SQLException, InterruptedException {
        // The counters come first, because a numbering may start as soon as the key column exists.
        advance(comparison, sequence.statements(), line -> {}, true);
        for (TablePlan table : tables) {
            table.migrate();
        }
        for (TablePlan table : tables) {
            table.makeStrict();
        }
        if (tables.stream().noneMatch(TablePlan::takesTime)) {
            complete(comparison);
            return;
        }
        // The application's own counter may have gone on meanwhile. A strict guard has stopped it.
        try (CounterComparison now =
                CounterComparison.withHistory(counters, true, inspectAgain())) {
            if (tables.stream().allMatch(TablePlan::isStrict)) {
                if (now.countersBehind() > 0) {
                    advance(now, List.of(), report::detail, true);
                }
                for (int i = 0; i < tables.size(); i++) {
                    tables.get(i).reportIssuedElsewhere(now.numbers().counts(i));
                }
                complete(now);
            } else {
                findings.doubts.addAll(
                        now.behind(
                                "The application still gives numbers itself. Stop that, and run the command again before you start the numbering"));
                complete(comparison);
            }
        }
    }

    private List<TargetTable> inspectAgain() throws SQLException {
        List<TargetTable> now = new ArrayList<>();
        for (TargetTable target : targets) {
            InvoiceTable keyed = target.described().withKey(target.keySql());
            now.add(TargetTable.inspect(target.session(), keyed));
        }
        return now;
    }

    private void complete(CounterComparison last) throws SQLException, InterruptedException {
        for (int i = 0; i < tables.size(); i++) {
            tables.get(i).complete(last.numbers().counts(i));
        }
    }

    /**
     * Prints the statements for the cluster, and perhaps runs them. Returns how many counters they
     * move.
     */
    private long advance(
            CounterComparison comparison, List<String> ddl, Consumer<String> out, boolean applies)
            throws SQLException {
        out.accept("== Statements for the cluster");
        for (String statement : ddl) {
            out.accept(statement + ';');
            if (applies) {
                counters.cluster().execute(statement);
            }
        }
        List<?> moved = List.of();
        long moves = 0;
        long withheld = 0;
        TablePlan mistaken = null;
        for (Advance advance : comparison.advances()) {
            TablePlan table = tables.get(advance.row().table());
            List<?> counter = List.of(advance.row().series(), advance.row().period());
            if (counter.equals(moved)) {
                continue;
            }
            if (table.isTakenOver()) {
                mistaken = table;
            } else if (table.isInferred()
                    && !request.takesOverAgain()
                    && (advance.exists() || comparison.isDrawn(advance))) {
                // The row may have got another series or date since it was numbered.
                out.accept(
                        "-- Check this row first: id %s. %s;"
                                .formatted(advance.row().id(), counters.statement(advance)));
                withheld++;
            } else {
                moved = counter;
                moves++;
                out.accept(counters.statement(advance) + ';');
                if (applies) {
                    counters.run(advance);
                }
            }
        }
        if (mistaken != null) {
            out.accept("-- A table that has been taken over moves no counter.");
            findings.doubts.addAll(
                    comparison.behind(
                            "The table has been taken over, so its rows move no counter. Stop the code that has written these numbers. If the rows must keep them, add --take-over-again. Otherwise give each a new number. "
                                    + mistaken.renumbering()));
        } else if (withheld > 0) {
            findings.doubts.addAll(
                    comparison.behind(
                            "The numbering already runs on this table, so %s of them were not moved. Correct a row that has got another series or date, and otherwise run its statement, which --show-sql prints"
                                    .formatted(withheld)));
        } else if (ddl.isEmpty() && comparison.countersBehind() == 0) {
            out.accept("-- The sequence exists, and no counter is behind the table.");
        }
        out.accept("");
        return moves;
    }

    private int conclude(boolean hasApplied) {
        List<String> warnings = new ArrayList<>(findings.harms);
        warnings.addAll(findings.doubts);
        report.section("Notes", findings.notes.stream().map(note -> "- " + note).toList());
        report.section("Findings", warnings.stream().map(each -> "WARNING: " + each).toList());
        String details = hasApplied ? "the way back" : "the SQL";
        String hint = request.showsSql() ? "" : " --show-sql prints " + details + '.';
        if (!hasApplied) {
            String next =
                    warnings.isEmpty()
                            ? "There is no finding. To make the changes, add --apply."
                            : "Resolve or accept each finding, and run the command again.";
            report.line("Nothing was changed. " + next + hint);
        } else if (!warnings.isEmpty()) {
            report.line("The changes above were made. The findings need your attention." + hint);
        } else {
            targets.forEach(
                    each -> report.line("The " + each.described() + " is attached." + hint));
        }
        return warnings.isEmpty() ? StartupException.EXIT_OK : StartupException.EXIT_FAILURE;
    }
}
