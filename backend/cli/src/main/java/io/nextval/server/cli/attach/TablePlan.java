package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One table of a run: what it lacks, and the steps that change it. One thread.
 *
 * <p>A table is <i>taken over</i> once its numbers are Nextval's alone: the takeover is recorded,
 * and either the guard is strict or the sequence has begun to issue numbers. Until then, a repeated
 * run catches up with the application's own counter. Afterwards it moves no counter, because a
 * number beyond one is a mistake. A table of release 0.6.0 has no record, and shows its takeover by
 * a row that Nextval has numbered.
 */
final class TablePlan {
    /** How many rows outside {@code where} are looked up in the cluster. */
    private static final int OUTSIDE_ROWS = 50;

    private final Request request;
    private final Request.Table files;
    private final Subject subject;
    private final SequencePlan sequence;
    private final Counters counters;
    private final RowCounts counts;
    private final Report report;
    private final Findings findings = new Findings();
    private final boolean isInferred;
    private final boolean isTakenOver;
    private final boolean isStrict;
    private final boolean beginsSwitch;
    private final Migration migration;

    TablePlan(
            Request request,
            Request.Table files,
            Subject subject,
            SequencePlan sequence,
            Counters counters,
            RowCounts counts,
            Report report)
            throws SQLException {
        this.request = request;
        this.files = files;
        this.subject = subject;
        this.sequence = sequence;
        this.counters = counters;
        this.counts = counts;
        this.report = report;
        isInferred =
                request.switches()
                        || counts.hasInferredKeys
                        || (sequence.exists() && KeySwitch.hasOpenNumber(subject, counters));
        boolean wasStrict =
                new OwnTriggers(subject, new Names(subject), isInferred).has(Guard.Role.STRICT);
        isStrict = Objects.requireNonNullElse(request.isStrict(), wasStrict);
        isTakenOver =
                !request.takesOverAgain()
                        && sequence.exists()
                        && (subject.takeover() != null
                                ? wasStrict || counters.hasDrawn()
                                : subject.guard() != null && counts.hasDrawn);
        beginsSwitch = isInferred && !request.switches() && !isGuardedWithKey();
        migration =
                beginsSwitch
                        ? KeySwitch.firstStep(subject)
                        : Migration.of(subject, aim(counts), findings);
    }

    /** A table that was numbered before it had a record gets one only with the strict guard. */
    private Migration.Aim aim(RowCounts now) {
        TakeoverRecord record = now.record();
        if (isTakenOver && subject.takeover() != null) {
            record = subject.takeover();
        } else if ((isTakenOver || isInferred) && !isStrict && subject.takeover() == null) {
            record = null;
        }
        return new Migration.Aim(
                sequence.definition().numbering(),
                isInferred,
                request.notifies(),
                isStrict,
                record);
    }

    Subject subject() {
        return subject;
    }

    RowCounts counts() {
        return counts;
    }

    Findings findings() {
        return findings;
    }

    /** Whether the rows' numbers may be the cluster's own, although they have no keys. */
    boolean isInferred() {
        return isInferred;
    }

    boolean isTakenOver() {
        return isTakenOver;
    }

    boolean beginsSwitch() {
        return beginsSwitch;
    }

    boolean isStrict() {
        return isStrict;
    }

    /** Whether the application's own counter may go on while the steps run. */
    boolean takesTime() {
        return !isTakenOver && !isInferred && !migration.rehearsed().isEmpty();
    }

    private boolean isGuardedWithKey() {
        return subject.guard() != null && subject.guard().hasKey(subject.keySql());
    }

    /** Says how a row loses a wrong number, so that the numbering gives it a new one. */
    String renumbering() {
        String key = subject.keySql();
        return "Run this as a correction (docs/reference/attach.md#correct-a-numbered-row): UPDATE %s SET %s = %s%s WHERE %s = ID"
                .formatted(
                        subject.table(),
                        subject.columns().number(),
                        subject.blank(),
                        key.equals(subject.columns().id())
                                ? ""
                                : ", " + key + " = " + subject.newKey(),
                        subject.columns().id());
    }

    /** Reports the rows whose numbers the cluster has drawn for other documents. */
    void reportIssuedElsewhere(RowCounts now) {
        List<String> faults =
                now.issuedElsewhere.report(
                        "old numbers that Nextval has issued for other documents",
                        "Give each of these rows a new number. " + renumbering());
        // After the takeover, a row may also have got another key since it was numbered.
        boolean isKnown =
                isTakenOver && (subject.takeover() == null || request.acceptsOldNumbers());
        (isKnown ? findings.notes : findings.doubts).addAll(faults);
    }

    /**
     * Prints the plan and rehearses it.
     *
     * @param numbers unused ranks
     * @return whether everything could be tried
     */
    boolean inspect(List<Long> numbers) throws IOException, SQLException, InterruptedException {
        noteLimits();
        report.section("Rows without a number", States.of(subject, findings));
        String script = migration.script(migration.steps());
        report.section(
                "Migration",
                (script.isEmpty() ? "-- The table lacks nothing." : Migration.HEADER + script)
                        .lines()
                        .toList());
        // A repeated run must not empty the file of the first.
        if (!script.isEmpty()) {
            write(files.migrationFile(), Migration.HEADER + script + '\n');
        }
        List<Step> takeover = new ArrayList<>(migration.strictGuard());
        takeover.addAll(migration.record());
        report.section(
                "Takeover, which only --apply runs", migration.script(takeover).lines().toList());

        new Surroundings(subject, migration, findings).check();
        checkRowsOutside();
        if (migration.rehearsed().isEmpty() || beginsSwitch || !findings.harms.isEmpty()) {
            return true;
        }
        boolean isText = subject.description().shape().storesText();
        Rehearsal rehearsal = new Rehearsal(subject, migration, request, findings);
        rehearsal.run(
                aim(counts), numbers.stream().map(rank -> counters.text(rank, isText)).toList());
        report.section("Rehearsal", rehearsal.lines());
        return rehearsal.isComplete();
    }

    /** A second description with the same sequence would take the guard of the first. */
    private void checkRowsOutside() throws SQLException {
        if (!isGuardedWithKey()
                || !migration.changesGuard()
                || !subject.hasScope()
                || !sequence.exists()) {
            return;
        }
        String remedy =
                "A table has one description for each sequence, so join the conditions of two with OR";
        SqlTable rows = subject.keyedRows();
        String sql =
                "SELECT %s FROM %s WHERE %s AND NOT (%s) AND CASE WHEN %s THEN 1 ELSE 0 END = 0 ORDER BY %s DESC LIMIT %s"
                        .formatted(
                                rows.queries().columns(false),
                                subject.table(),
                                rows.description().hasNumber(),
                                subject.dialect().lacksKey(subject.key(), subject.keySql()),
                                rows.description().scope(),
                                subject.columns().id(),
                                OUTSIDE_ROWS);
        for (Document row :
                rows.queries().select(subject.session().connection(), sql, List.of(), 0)) {
            if (row.key() != null && counters.hasDrawnFor(row.key())) {
                findings.harms.add(
                        "the sequence has numbered rows that where leaves out, such as id %s, and they would lose their guard. %s"
                                .formatted(row.id(), remedy));
                return;
            }
        }
        findings.notes.add(
                "the new guard replaces the sequence's earlier one, and protects only the rows of where. "
                        + remedy);
    }

    private void noteLimits() {
        if (subject.guard() != null && !isGuardedWithKey()) {
            findings.notes.add(
                    "the key column changes. Stop the numbering first, once nextval number --once has nothing left to do, because a row draws again under a new key");
        }
        if (request.notifies()) {
            findings.notes.add(
                    "PostgreSQL commits the transactions that notify one at a time, so the commits of due rows wait for each other. With a commit time of 5 ms, that allows fewer than 200 a second. It also refuses PREPARE TRANSACTION for them, so do not use --notify with two-phase commit. See docs/reference/attach.md#notifications");
        }
        if (isStrict && !migration.strictGuard().isEmpty()) {
            findings.notes.add(
                    "the strict guard also refuses the numbering of releases before 0.7.0, so upgrade every instance of it first");
        }
        Stream.of(subject.columns().series(), subject.columns().date())
                .filter(sql -> sql != null && subject.catalog().field(sql) == null)
                .forEach(
                        sql ->
                                findings.notes.add(
                                        "the guard refuses a change of "
                                                + sql
                                                + " only if an UPDATE of this table causes it. It cannot keep the value when NULL is written, or see a change in another table"));
    }

    /** Prints the checks that the numbering makes, for the table as it is. */
    void showChecks() throws SQLException {
        boolean isComplete = migration.steps().isEmpty();
        List<String> warnings = warnings(subject.hasKeyColumn());
        report.section(
                "Checks of the table as it is",
                warnings.stream()
                        .map(
                                each ->
                                        isComplete
                                                ? each
                                                : each.replace(
                                                        ". Run nextval attach",
                                                        ". The migration above corrects that"))
                        .toList());
        // The migration remedies only the warnings that name this command.
        warnings.stream()
                .filter(each -> isComplete || !each.contains("nextval attach"))
                .forEach(findings.doubts::add);
    }

    void migrate() throws SQLException, InterruptedException {
        apply("Applying the migration", migration.steps());
    }

    void makeStrict() throws SQLException, InterruptedException {
        apply("Applying the strict guard", migration.strictGuard());
    }

    /**
     * Records the takeover, and checks the table.
     *
     * @param now what its rows showed when the counters were moved
     */
    void complete(RowCounts now) throws SQLException, InterruptedException {
        Migrator migrator = new Migrator(subject, request.patience(), findings);
        Migration.Aim aim = aim(now);
        for (Step step :
                new OwnTriggers(subject, new Names(subject), isInferred).takeover(aim.takeover())) {
            try {
                migrator.execute(step);
            } catch (SQLException e) {
                // A user who has left the migration to the table's owner may create no trigger.
                boolean isDenied =
                        Stage.isDenied(subject, e) || e.getErrorCode() == Stage.NEEDS_SUPER;
                (isDenied && subject.takeover() == null ? findings.notes : findings.doubts)
                        .add(
                                "the takeover is not recorded in the table, so the audit cannot tell every old number from one that the application gives later: %s. Run the command again as the table's owner"
                                        .formatted(subject.described().database().words(e)));
            }
        }
        findings.doubts.addAll(warnings(true));
        String left =
                KeySwitch.awaitRowsWithoutKey(
                        subject, isInferred ? request.patience() : Duration.ZERO);
        if (!left.equals("0")) {
            findings.doubts.add(
                    "due rows without a key: "
                            + left
                            + (isInferred
                                    ? ". Do not give them one, because they may have drawn their numbers already. Let the numbering finish them, see nextval number --held, and run this command again"
                                    : ". Check their ids, and run the command again"));
        }
    }

    private void apply(String title, List<Step> steps) throws SQLException, InterruptedException {
        Migrator migrator = new Migrator(subject, request.patience(), findings);
        if (!steps.isEmpty()) {
            report.title(title);
            for (Step step : steps) {
                report.line((migrator.run(step) ? "done: " : "FAILED: ") + step.purpose());
            }
            report.line("");
        }
    }

    private List<String> warnings(boolean withKey) throws SQLException {
        SqlTable rows =
                Subject.rows(
                        subject.session(),
                        Subject.withKey(subject.described(), withKey ? subject.keySql() : null));
        rows.useZone(sequence.zone());
        return rows.warnings();
    }

    /** Prints the table file, and what comes next or undoes the run. */
    void finish(boolean hasApplied) throws IOException {
        InvoiceTable table = Subject.withKey(subject.described(), subject.keySql());
        String text = TableFileText.of(table, files.passwordFile());
        report.section("Table file", text.lines().toList());
        if (hasApplied) {
            write(files.tableFile(), text);
        }
        String url = table.database().url();
        if (!TableFileText.withoutPassword(url).equals(url)) {
            findings.notes.add(
                    "the table file lacks the URL's password. Put it into a file, and name that with database-password-file");
        }
        if (subject.columns().key() == null && files.tableFile() == null) {
            findings.notes.add(
                    "add key-column = "
                            + subject.keySql()
                            + " to the table file, or pass --write-table-file");
        }
        if (beginsSwitch) {
            report.section(
                    "Steps of the switch",
                    KeySwitch.steps(subject, hasApplied || subject.hasKeyColumn()));
            findings.doubts.add(
                    "the table is being numbered without a key column, and its switch is not complete. Follow the steps above");
            return;
        }
        String advice =
                "-- First stop the numbering, once nextval number --once has nothing left to do.\n-- The numbers and the keys stay in their rows, and the sequence stays in the cluster.\n";
        report.section("The way back", (advice + migration.wayBack()).lines().toList());
    }

    private static void write(@Nullable Path file, String text) throws IOException {
        if (file != null) {
            Files.writeString(file, text);
        }
    }
}
