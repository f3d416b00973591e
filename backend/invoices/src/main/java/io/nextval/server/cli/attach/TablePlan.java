package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;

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
    private final Request request;
    private final Request.Table files;
    private final TargetTable target;
    private final SequencePlan sequence;
    private final Counters counters;
    private final RowCounts counts;
    private final Report report;
    private final Findings findings = new Findings();
    private final boolean isInferred;
    private final boolean isTakenOver;
    private final boolean isStrict;
    private final boolean beginsSwitch;
    private final boolean wasStrict;
    private final Privileges privileges;
    private final Migration migration;

    /** Null unless this run gives keys to a table that was numbered without them. */
    private final @Nullable KeySwitch keySwitch;

    private final List<String> states = new ArrayList<>();
    private final List<String> summary = new ArrayList<>();
    private boolean claimsOtherRows;

    TablePlan(
            Request request,
            Request.Table files,
            TargetTable target,
            SequencePlan sequence,
            Counters counters,
            RowCounts counts,
            Report report)
            throws SQLException, InterruptedException {
        this.request = request;
        this.files = files;
        this.target = target;
        this.sequence = sequence;
        this.counters = counters;
        this.counts = counts;
        this.report = report;
        privileges = new Privileges(target);
        if (request.switches()) {
            KeySwitch.requireHistory(target, sequence.exists(), counters, counts);
        }
        isInferred =
                counts.hasInferredKeys
                        || request.switches()
                        || (sequence.exists() && KeySwitch.hasOpenNumber(target, counters));
        wasStrict =
                new OwnTriggers(target, new NameAllocator(target), isInferred)
                        .has(Guard.Role.STRICT);
        isStrict = Objects.requireNonNullElse(request.isStrict(), isStrictByDefault());
        isTakenOver =
                !request.takesOverAgain()
                        && sequence.exists()
                        && (target.takeover() != null
                                ? wasStrict || counters.hasDrawn()
                                : target.guard() != null && counts.hasDrawn);
        beginsSwitch = isInferred && !request.switches() && !target.isGuardedWithKey();
        keySwitch =
                request.switches()
                        ? KeySwitch.inspect(
                                target, request.cluster(), sequence.zone(), counts, findings)
                        : null;
        migration =
                beginsSwitch
                        ? KeySwitch.firstStep(target)
                        : Migration.of(target, aim(counts), request.accepted(), findings);
    }

    /**
     * A guard keeps its mode once its table is attached. Until then, the guard may come from a
     * migration file, which leaves the strict part to {@code --apply}.
     */
    private boolean isStrictByDefault() {
        if (wasStrict || (target.guard() != null && target.takeover() != null)) {
            return wasStrict;
        }
        boolean isInUse = target.guard() != null && (counts.hasDrawn || isInferred);
        return Objects.requireNonNullElse(target.described().strictGuard(), !isInUse);
    }

    /** A table that was numbered before it had a record gets one only with the strict guard. */
    private Migration.Aim aim(RowCounts now) throws SQLException {
        TakeoverRecord record = now.record();
        if (isTakenOver && target.takeover() != null) {
            record = target.takeover();
        } else if ((isTakenOver || isInferred) && !isStrict && target.takeover() == null) {
            record = null;
        }
        Numbering numbering = sequence.definition().numbering();
        String getsKey =
                keySwitch != null
                        ? keySwitch.withoutDraw()
                        : isInferred ? null : TableDescription.ALL;
        return new Migration.Aim(
                numbering, isInferred, getsKey, request.notifies(), isStrict, record);
    }

    TargetTable target() {
        return target;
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

    /** Whether its rows already wait for their numbers. */
    boolean isAttached() {
        return isInferred
                || (target.guard() != null && (target.takeover() != null || counts.hasDrawn));
    }

    /** Whether a table that has had keys from the start gets its strict guard now. */
    boolean becomesStrict() {
        return isStrict && !wasStrict && !isInferred;
    }

    boolean beginsSwitch() {
        return beginsSwitch;
    }

    boolean isStrict() {
        return isStrict;
    }

    /** Whether the application's own counter may go on while the steps run. */
    boolean takesTime() {
        return !isTakenOver && !isInferred && !migration.effective().isEmpty();
    }

    /** Says how a row loses a wrong number, so that the numbering gives it a new one. */
    String renumbering() {
        String key = target.keySql();
        String sql =
                "UPDATE "
                        + target.table()
                        + " SET "
                        + target.columns().number()
                        + " = "
                        + target.blank();
        if (target.hasKeyColumn() && !key.equals(target.columns().id())) {
            sql += ", " + key + " = " + target.newKey();
        }
        String how = " as a correction (docs/reference/attach.md#correct-a-numbered-row)";
        return "Run this"
                + (target.guard() == null ? "" : how)
                + ": "
                + sql
                + " WHERE "
                + target.columns().id()
                + " = ID";
    }

    /**
     * Reports the rows whose numbers the cluster has drawn under another key. Either two documents
     * have the number, or the row has lost its key, and its number is right.
     */
    void reportIssuedElsewhere(RowCounts now) {
        String what = "rows that lack the key for which Nextval has issued their numbers";
        String lostKeys =
                "If the key column was dropped or rewritten, their numbers are right, and they only need their keys back; see docs/reference/attach.md#lost-keys";
        boolean wasNumbered =
                isTakenOver
                        || target.takeover() != null
                        || (target.guard() != null
                                && target.catalog().field(target.guard().key()) == null);
        boolean isAccepted = request.accepted().oldNumbers();
        for (String fault :
                now.issuedElsewhere.report(
                        what,
                        wasNumbered
                                ? lostKeys
                                : lostKeys
                                        + ". Only a row whose number another document has needs a new one. "
                                        + renumbering())) {
            if (isTakenOver && (target.takeover() == null || isAccepted)) {
                findings.notes.add(fault);
            } else {
                findings.doubts.add(
                        isAccepted
                                ? fault
                                : fault + ". To attach the table first, add --accept-old-numbers");
            }
        }
    }

    /**
     * Prints the plan, and judges it. It only reads.
     *
     * @param unused the rank of a number that no row has
     */
    void inspect(long unused) throws IOException, SQLException {
        noteLimits();
        states.addAll(StateReport.of(target, request.accepted().oldNumbers(), findings));
        // A table in use, such as a re-created one, keeps the mode of the guard that it gets first.
        boolean regainsGuard = target.guard() == null && counts.hasDrawn && !isInferred;
        String script = migration.script(regainsGuard ? migration.effective() : migration.steps());
        String shown = script.isEmpty() ? "-- The table lacks nothing." : Migration.HEADER + script;
        report.details("Migration", shown.lines().toList());
        // A repeated run must not empty the file of the first.
        if (!script.isEmpty()) {
            write(files.migrationFile(), Migration.HEADER + script + '\n');
        }
        List<Step> takeover = new ArrayList<>(regainsGuard ? List.of() : migration.strictGuard());
        takeover.addAll(migration.record());
        report.details(
                "Takeover, which only --apply runs", migration.script(takeover).lines().toList());

        new MigrationRisks(target, migration, request.accepted(), findings)
                .check(isAttached() || counts.hasDrawn);
        SharedRows shared = new SharedRows(target, counters, findings);
        claimsOtherRows = shared.checkOtherSequences(request);
        if (target.isGuardedWithKey()
                && migration.changesScope()
                && target.hasScope()
                && sequence.exists()) {
            shared.checkRowsOutside();
        }
        privileges.check(migration, request.applies(), findings);
        privileges.checkWriters(request.notifies(), findings);
        boolean isAttached = isAttached();
        Set<String> judged =
                new Constraints(target)
                        .check(counters, unused, isAttached, request.accepted(), findings);
        summary.add(
                "Checked: %s old numbers against the format and the counters."
                        .formatted(counts.record().oldRows()));
        String column = target.columns().number() + (isAttached ? " alone: " : ": ");
        String names = judged.isEmpty() ? "none" : String.join(", ", judged);
        summary.add("Checked: the constraints and indexes on " + column + names + '.');
        checkTriggers(privileges.showTriggers(), isAttached);
        summary.add(new UpdateCheck(target, migration, findings).check(request.applies()));
        summary.addAll(
                new EventLogChecks(target, request.accepted(), findings)
                        .check(sequence.definition()));
        if (privileges.hideReplication()) {
            summary.add(
                    "Not checked: whether the server is a replica, which this user may not ask.");
        }
        if (target.dialect() instanceof MySqlDialect
                && target.counterFields().stream()
                        .anyMatch(field -> field.type().startsWith("timestamp"))) {
            summary.add(
                    "Not checked: that the application's connections have the time zone of the times that it writes. See docs/reference/table-file.md#dates.");
        }
        summary.add(
                "Not checked: the application's own statements. Run its tests on an attached staging copy.");
    }

    /** Says what the migration changes: in one line at a first attachment, else step by step. */
    List<String> changes() {
        if (migration.effective().isEmpty()) {
            return List.of("The table lacks nothing.");
        } else if (target.guard() != null || beginsSwitch) {
            return migration.effective().stream()
                    .map(step -> "Run a step of the migration: " + step.purpose())
                    .distinct()
                    .toList();
        }
        return List.of(
                "Add %sa %sguard trigger and the missing indexes."
                        .formatted(
                                target.hasKeyColumn()
                                        ? ""
                                        : "the key column " + target.keySql() + ", ",
                                isStrict ? "strict " : ""));
    }

    private void checkTriggers(boolean areVisible, boolean isAttached) throws SQLException {
        boolean isAccepted = request.accepted().triggers();
        if (!areVisible) {
            String hidden = "the triggers, which only a user with the TRIGGER privilege can see";
            summary.add("Not checked: " + hidden + '.');
            findings.add(
                    findings.doubts,
                    "the command cannot check "
                            + hidden
                            + ". Grant that privilege, or check them yourself",
                    isAccepted,
                    "--accept-triggers");
            return;
        }
        ApplicationTriggers triggers = new ApplicationTriggers(target);
        if (triggers.isEmpty()) {
            summary.add("Checked: the table has no trigger of the application.");
            return;
        }
        Set<String> others =
                triggers.check(isAttached, isStrict && !wasStrict, isAccepted, findings);
        if (!others.isEmpty()) {
            summary.add("Not checked: what these triggers do: " + String.join(", ", others) + '.');
        }
        for (Step step : migration.steps()) {
            if (step instanceof Step.Keys keys) {
                String rows = target.hasKeyColumn() ? keys.condition() : keys.rows();
                findings.notes.add(
                        "giving keys to %s rows runs the table's UPDATE triggers for each of them, and so does storing each number. The triggers must allow that for a final row, in a session without the application's settings"
                                .formatted(target.count(rows)));
            }
        }
    }

    private void noteLimits() {
        if (target.guard() != null && !target.isGuardedWithKey()) {
            findings.notes.add(
                    "the key column changes. Stop the numbering first, once nextval number --once has nothing left to do, because a row draws again under a new key");
        }
        if (request.notifies()) {
            findings.notes.add(
                    "PostgreSQL commits the transactions that notify one at a time, so the commits of due rows wait for each other. With a commit time of 5 ms, that allows fewer than 200 a second. It also refuses PREPARE TRANSACTION for them, so do not use --notify with two-phase commit. See docs/reference/attach.md#notifications");
        }
        if (isStrict && !wasStrict && !beginsSwitch && request.isStrict() == null) {
            findings.notes.add(
                    "the guard becomes strict, and refuses the application's own numbers. If the application still gives them, add --no-strict-guard");
        }
        if (Objects.requireNonNullElse(target.described().strictGuard(), wasStrict || isStrict)
                        != isStrict
                && files.tableFile() == null) {
            findings.notes.add(
                    (isStrict ? "remove strict-guard from" : "write strict-guard = false into")
                            + " the table file, or pass --write-table-file");
        }
        for (String sql : Arrays.asList(target.columns().series(), target.columns().date())) {
            if (sql != null && target.catalog().field(sql) == null) {
                findings.notes.add(
                        "the guard refuses a change of %s only if an UPDATE of this table causes it. It cannot keep the value when NULL is written, or see a change in another table"
                                .formatted(sql));
            }
        }
    }

    /** Makes the checks of the numbering, for the table as it is. */
    void checkTable() throws SQLException {
        boolean isComplete = migration.effective().isEmpty();
        List<String> corrected = new ArrayList<>();
        for (String warning : warnings(target.hasKeyColumn())) {
            // The migration remedies only the warnings that name this command.
            if (isComplete || !warning.contains("nextval attach")) {
                findings.doubts.add(warning);
            } else if (!request.applies()) {
                corrected.add(warning.replaceFirst("\\. Run nextval attach$", ""));
            }
        }
        report.details("What the migration corrects", corrected);
    }

    void migrate() throws SQLException, InterruptedException {
        if (keySwitch != null) {
            keySwitch.storeNumbers(findings);
        }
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
        Migrator migrator = new Migrator(target, request.patience(), findings);
        Migration.Aim aim = aim(now);
        for (Step step :
                new OwnTriggers(target, new NameAllocator(target), isInferred)
                        .takeover(aim.takeover())) {
            try {
                migrator.execute(step);
            } catch (SQLException e) {
                // A user who has left the migration to the table's owner may create no trigger.
                boolean isDenied = Privileges.isDenied(target, e);
                (isDenied && target.takeover() == null ? findings.notes : findings.doubts)
                        .add(
                                "the takeover is not recorded in the table, so the audit cannot tell every old number from one that the application gives later: %s. Run the command again as the table's owner"
                                        .formatted(target.described().database().words(e)));
            }
        }
        findings.doubts.addAll(warnings(true));
        String left =
                target.count(
                        target.description().lacksNumber()
                                + " AND "
                                + target.isFinal()
                                + " AND "
                                + target.dialect().lacksKey(target.key(), target.keySql()));
        if (!left.equals("0")) {
            findings.doubts.add(
                    "due rows without a key: "
                            + left
                            + (isInferred && keySwitch == null
                                    ? ". They may have drawn their numbers already. When no numbering of a release before 0.9.0 runs any more, run this command with --switch"
                                    : ". Check their ids, and run the command again"));
        }
    }

    private void apply(String title, List<Step> steps) throws SQLException, InterruptedException {
        Migrator migrator = new Migrator(target, request.patience(), findings);
        if (!steps.isEmpty()) {
            report.detail("== " + title + report.suffix());
            for (Step step : steps) {
                report.detail((migrator.run(step) ? "done: " : "FAILED: ") + step.purpose());
            }
            report.detail("");
        }
    }

    private List<String> warnings(boolean withKey) throws SQLException {
        InvoiceTable table = target.described().withKey(withKey ? target.keySql() : null);
        SqlTable rows = TargetTable.rows(target.session(), table);
        rows.useZone(sequence.zone());
        return rows.warnings().stream()
                .filter(each -> !(findings.acceptsNoIndex && each.contains("unique constraint")))
                .toList();
    }

    /** Prints the table file, and what comes next or undoes the run. */
    void finish(boolean hasApplied) throws IOException {
        InvoiceTable table = target.described().withKey(target.keySql());
        String text = TableFileText.of(table, files.passwordFile(), isStrict);
        report.details("Table file", text.lines().toList());
        if (hasApplied) {
            write(files.tableFile(), text);
        }
        String url = table.database().url();
        if (!TableFileText.withoutPassword(url).equals(url)) {
            findings.notes.add(
                    "the table file lacks the URL's password. Put it into a file, and name that with database-password-file");
        }
        if (hasApplied && target.columns().key() == null && files.tableFile() == null) {
            findings.notes.add(
                    "add key-column = %s to the table file, or pass --write-table-file"
                            .formatted(target.keySql()));
        }
        if (beginsSwitch) {
            report.section(
                    "Steps of the switch",
                    KeySwitch.steps(target, hasApplied || target.hasKeyColumn()));
            findings.doubts.add(
                    "the table is being numbered without a key column, and its switch is not complete. Follow the steps above");
        } else if (request.showsSql() && !claimsOtherRows) {
            // With such a claim, its statements would drop the other sequence's guard.
            printWayBack();
        }
    }

    void printWayBack() {
        String advice =
                "-- First stop the numbering, once nextval number --once has nothing left to do.\n-- The numbers and the keys stay in their rows, and the sequence stays in the cluster.\n";
        report.section("The way back", (advice + migration.wayBack()).lines().toList());
    }

    void summarize() {
        report.section("Rows without a number", states);
        report.section("Summary", summary);
    }

    private static void write(@Nullable Path file, String text) throws IOException {
        if (file != null) {
            Files.writeString(file, text);
        }
    }
}
