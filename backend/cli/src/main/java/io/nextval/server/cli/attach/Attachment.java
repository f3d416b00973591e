package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.database.Database;
import io.nextval.server.cli.attach.CounterComparison.Advance;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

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
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** One run of {@code nextval attach}: it inspects, prints, and perhaps applies. One thread. */
public final class Attachment {
    private static final long POLL_MILLIS = 200;

    private final Request request;
    private final Session cluster;
    private final Subject subject;
    private final SequencePlan sequence;
    private final Counters counters;
    private final Streams streams;
    private final Findings findings = new Findings();

    private Attachment(Request request, Session cluster, Subject subject, Streams streams)
            throws SQLException {
        this.request = request;
        this.cluster = cluster;
        this.subject = subject;
        this.sequence = SequencePlan.of(cluster, subject, request.sequenceOptions());
        this.counters =
                new Counters(cluster, request.table().sequenceName(), sequence.definition());
        this.streams = streams;
    }

    /** Returns the exit code. */
    public static int run(Request request, Connection cluster, Streams streams)
            throws IOException, SQLException, InterruptedException {
        InvoiceTable table = request.table();
        try (Session database = Session.open(table.database())) {
            Subject subject;
            try {
                subject = Subject.inspect(database, table);
            } catch (SQLException e) {
                throw Database.isOfServer(e)
                        ? new StartupException(
                                StartupException.EXIT_ADDRESS, table.database().words(e), e)
                        : Subject.refusal(table, table.database().words(e));
            }
            return new Attachment(request, new Session(cluster), subject, streams).run();
        }
    }

    /** Whether an earlier run has written this file. */
    public static boolean isMigration(Path file) throws IOException {
        byte[] header = Migration.HEADER.getBytes(StandardCharsets.UTF_8);
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(header.length), header);
        }
    }

    private int run() throws IOException, SQLException, InterruptedException {
        if (request.notifies() && !(subject.dialect() instanceof PostgresDialect)) {
            throw refusal("only PostgreSQL has notifications. Leave out --notify");
        } else if (request.switches() && !subject.hasKeyColumn()) {
            throw refusal(
                    "it has no column "
                            + subject.keySql()
                            + " yet, so no instance can use it. Run the command without --switch first");
        }
        try (CounterComparison comparison =
                CounterComparison.withHistory(counters, sequence.exists(), subject.rows())) {
            checkOldNumbers(comparison);
            boolean isInferred =
                    request.switches() || comparison.hasInferredKeys() || hasOpenInferredNumber();
            if (isInferred && !request.switches() && !isGuardedWithKey()) {
                beginSwitch();
            } else {
                attach(comparison, isInferred);
            }
        }
        section("Notes", findings.notes.stream().map(note -> "- " + note).toList());
        section("Findings", findings.doubts.stream().map(doubt -> "WARNING: " + doubt).toList());
        streams.report(
                (request.applies()
                                ? ""
                                : "Nothing was changed. Add --apply, or run the statements yourself. ")
                        + (!findings.doubts.isEmpty()
                                ? (request.applies() ? "The changes above were made. " : "")
                                        + "The findings need your attention."
                                : request.applies()
                                        ? "The " + request.table() + " is attached."
                                        : "Nothing is in doubt."));
        return findings.doubts.isEmpty() ? StartupException.EXIT_OK : StartupException.EXIT_FAILURE;
    }

    private boolean isGuardedWithKey() {
        return subject.guard() != null && subject.guard().hasKey(subject.keySql());
    }

    private StartupException refusal(String problem) {
        return Subject.refusal(request.table(), problem);
    }

    private void checkOldNumbers(CounterComparison comparison) throws SQLException {
        TableNumbers numbers = comparison.numbers();
        Document blank = numbers.blank();
        if (blank != null) {
            throw refusal(
                    "the row with the id %s has '%s' for a number. If that stands for no number, name it with placeholder, or set such rows to NULL"
                            .formatted(blank.id(), Objects.toString(blank.number(), "")));
        }
        if (numbers.hasWrongDates() && !request.acceptsOldNumbers()) {
            throw refusal(
                    "most old numbers are of another period than their rows' dates, or these cannot be read. Check date-column. If it is right, add --accept-old-numbers");
        }
        List<String> faults = new ArrayList<>(comparison.oldFaults());
        faults.addAll(States.leftOut(subject));
        if (request.acceptsOldNumbers()) {
            findings.notes.addAll(faults);
        } else if (request.applies() && numbers.fitting() == 0 && numbers.unfit().count() > 0) {
            throw refusal(
                    faults.get(0)
                            + ". If the new numbers are meant to differ from all old ones, add --accept-old-numbers");
        } else {
            faults.forEach(
                    fault ->
                            findings.doubts.add(
                                    fault + ". To accept this, add --accept-old-numbers"));
        }
    }

    /** Finds a table whose only numbers were drawn, but have not been stored yet. */
    private boolean hasOpenInferredNumber() throws SQLException {
        String name = subject.catalog().relation().name().toLowerCase(Locale.ROOT);
        for (RowKey key : sequence.exists() ? counters.openInferredKeys() : List.<RowKey>of()) {
            Object id =
                    key.name().toLowerCase(Locale.ROOT).contains(name)
                            ? subject.rows().id(key.id())
                            : null;
            if (id != null
                    && subject
                            .rows()
                            .read(List.of(id), DocumentTable.Freshness.ANY)
                            .values()
                            .stream()
                            .anyMatch(Document::isDue)) {
                return true;
            }
        }
        return false;
    }

    /**
     * An instance without the key column must find every row as it was, so only a column is added.
     */
    private void beginSwitch() throws IOException, SQLException, InterruptedException {
        String key = subject.keySql();
        if (subject.hasKeyColumn()
                && (subject.key().hasDefault()
                        || !subject.key().isNullable()
                        || subject.hasRow(key + " IS NOT NULL"))) {
            throw refusal(
                    "it is being numbered without a key column, and can switch only to a new one, but %1$s is in use. Name a key-column that does not exist yet. If every instance already has key-column = %1$s, add --switch"
                            .formatted(key));
        }
        Migration migration = Migration.ofColumn(subject);
        section("Rows without a number", States.of(subject, findings));
        showMigration(migration);
        if (request.applies()) {
            apply(migration);
        }
        showTableFile();
        section(
                "Steps of the switch",
                List.of(
                        "1. Add the column %s, without a default.%s"
                                .formatted(
                                        key,
                                        request.applies() || subject.hasKeyColumn()
                                                ? " This is done."
                                                : ""),
                        "2. Give every instance that numbers this table release 0.6.0 or later, and key-column = "
                                + key
                                + ".",
                        "3. When no other instance runs any more, run this command again with --apply --switch."));
        showWayBack(migration);
        findings.doubts.add(
                "the table is being numbered without a key column, and its switch is not complete. Follow the steps above");
    }

    private void attach(CounterComparison comparison, boolean isInferred)
            throws IOException, SQLException, InterruptedException {
        Numbering numbering = sequence.definition().numbering();
        Migration migration =
                Migration.of(subject, numbering, isInferred, request.notifies(), findings);
        noteLimits();
        section("Rows without a number", States.of(subject, findings));
        showMigration(migration);
        // The counters come first, because a numbering may start as soon as the key column exists.
        streams.report("== Statements for the cluster");
        takeOver(comparison, isInferred, sequence.statements());
        if (request.applies()) {
            apply(migration);
            verify(comparison, isInferred, !migration.steps().isEmpty());
        } else {
            findings.doubts.addAll(comparison.ahead());
            List<String> warnings = warnings(subject.hasKeyColumn());
            section(
                    "Checks of the table as it is",
                    warnings.stream()
                            .map(
                                    each ->
                                            migration.steps().isEmpty()
                                                    ? each
                                                    : each.replace(
                                                            ". Run nextval attach",
                                                            ". The migration above corrects that"))
                            .toList());
            // The migration remedies only the warnings that name this command.
            warnings.stream()
                    .filter(each -> migration.steps().isEmpty() || !each.contains("nextval attach"))
                    .forEach(findings.doubts::add);
        }
        showTableFile();
        showWayBack(migration);
    }

    private void noteLimits() {
        if (subject.guard() != null && !isGuardedWithKey()) {
            findings.notes.add(
                    "the key column changes. Stop the numbering first, once nextval number --once has nothing left to do, because a row draws again under a new key");
        }
        if (request.notifies()) {
            findings.notes.add(
                    "PostgreSQL commits the transactions that notify one at a time, so the commits of due rows wait for each other. With a commit time of 5 ms, that allows fewer than 200 a second. See docs/reference/attach.md#notifications");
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

    /**
     * Prints the statements for the cluster, and runs them if the user wants that.
     *
     * @param isInferred whether the rows' numbers may be the cluster's own. A row that is then
     *     beyond its counter may have got another series or date
     */
    private void takeOver(CounterComparison comparison, boolean isInferred, List<String> creation)
            throws SQLException {
        for (String statement : creation) {
            streams.report(statement + ';');
            if (request.applies()) {
                cluster.execute(statement);
            }
        }
        long withheld = 0;
        for (Advance advance : comparison.advances()) {
            if (isInferred && (advance.exists() || comparison.isDrawn(advance))) {
                streams.report(
                        "-- Check this row first: id "
                                + advance.id()
                                + ". "
                                + counters.statement(advance)
                                + ';');
                withheld++;
            } else {
                streams.report(counters.statement(advance) + ';');
                if (request.applies()) {
                    counters.run(advance);
                }
            }
        }
        if (withheld > 0) {
            findings.doubts.addAll(
                    comparison.behind(
                            "The numbering already runs on this table, so "
                                    + withheld
                                    + " of them were not moved. Correct a row that has got another series or date, and otherwise run its statement above"));
        } else if (creation.isEmpty() && comparison.countersBehind() == 0) {
            streams.report("-- The sequence exists, and no counter is behind the table.");
        }
        streams.report("");
    }

    private void apply(Migration migration) throws SQLException, InterruptedException {
        Migrator migrator = new Migrator(subject, request.patience(), findings);
        if (!migration.steps().isEmpty()) {
            streams.report("== Applying the migration");
            for (Step step : migration.steps()) {
                streams.report((migrator.run(step) ? "done: " : "FAILED: ") + step.purpose());
            }
            for (String statement : subject.dialect().defaultLocks()) {
                subject.session().execute(statement);
            }
            streams.report("");
        }
    }

    /** A migration may take long, during which the application's own counter may have gone on. */
    private void verify(CounterComparison before, boolean isInferred, boolean hasMigrated)
            throws SQLException, InterruptedException {
        findings.doubts.addAll(before.ahead());
        findings.doubts.addAll(warnings(true));
        awaitRowsWithoutKey(isInferred);
        if (hasMigrated && !isInferred) {
            try (CounterComparison now =
                    CounterComparison.withHistory(counters, true, subject.rows())) {
                findings.doubts.addAll(
                        now.behind(
                                "The application still gives numbers itself. Stop that, and run the command again before you start the numbering"));
            }
        }
    }

    private void awaitRowsWithoutKey(boolean isInferred) throws SQLException, InterruptedException {
        String sql =
                "SELECT count(*) FROM %s WHERE %s AND %s AND %s"
                        .formatted(
                                subject.table(),
                                subject.description().lacksNumber(),
                                subject.isFinal(),
                                subject.dialect().lacksKey(subject.key(), subject.keySql()));
        long begin = System.nanoTime();
        String left = subject.session().rows(sql).get(0).get(0);
        while (isInferred
                && !left.equals("0")
                && System.nanoTime() - begin < request.patience().toNanos()) {
            Thread.sleep(POLL_MILLIS);
            left = subject.session().rows(sql).get(0).get(0);
        }
        if (!left.equals("0")) {
            findings.doubts.add(
                    "due rows without a key: "
                            + left
                            + (isInferred
                                    ? ". Do not give them one, because they may have drawn their numbers already. Let the numbering finish them, see nextval number --held, and run this command again"
                                    : ". Check their ids, and run the command again"));
        }
    }

    private List<String> warnings(boolean withKey) throws SQLException {
        SqlTable rows =
                Subject.rows(
                        subject.session(),
                        Subject.withKey(request.table(), withKey ? subject.keySql() : null));
        rows.useZone(sequence.zone());
        return rows.warnings();
    }

    private void showMigration(Migration migration) throws IOException {
        String script = migration.script();
        section(
                "Migration",
                script.isEmpty()
                        ? List.of("-- The table lacks nothing.")
                        : script.lines().toList());
        // A repeated run must not empty the file of the first.
        if (!script.isEmpty()) {
            write(request.migrationFile(), script);
        }
    }

    private void showTableFile() throws IOException {
        InvoiceTable table = Subject.withKey(request.table(), subject.keySql());
        String text = TableFileText.of(table, request.passwordFile());
        section("Table file", text.lines().toList());
        write(request.tableFile(), text);
        String url = table.database().url();
        if (!TableFileText.withoutPassword(url).equals(url)) {
            findings.notes.add(
                    "the table file lacks the URL's password. Put it into a file, and name that with database-password-file");
        }
        if (request.table().columns().key() == null && request.tableFile() == null) {
            findings.notes.add(
                    "add key-column = "
                            + subject.keySql()
                            + " to the table file, or pass --write-table-file");
        }
    }

    private void showWayBack(Migration migration) {
        String advice =
                "-- First stop the numbering, once nextval number --once has nothing left to do.\n-- The numbers stay in their rows, and the sequence stays in the cluster.\n";
        section("The way back", (advice + migration.wayBack()).lines().toList());
    }

    private static void write(@Nullable Path file, String text) throws IOException {
        if (file != null) {
            Files.writeString(file, text);
        }
    }

    private void section(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            streams.report("== " + title);
            lines.forEach(streams::report);
            streams.report("");
        }
    }
}
