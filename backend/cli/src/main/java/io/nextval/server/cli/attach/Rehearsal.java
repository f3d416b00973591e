package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.database.Database;
import io.nextval.server.cli.attach.Dialect.Trigger;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries a table's migration and the writes that follow it, before anything lasts. One thread.
 *
 * <p>The invoices are made up, so the table may refuse them for a reason of their own. A failed
 * write therefore counts as harm only if the table as it is accepts the same invoices with numbers.
 * Otherwise the report says that the write could not be tried.
 */
final class Rehearsal {

    /** An inspection must not keep disturbing a busy table. */
    private static final Duration INSPECTION_PATIENCE = Duration.ofSeconds(3);

    private static final Pattern WHOLE_ROW = Pattern.compile("(?i)\\b(NEW|OLD)\\s*\\.\\s*\\*");

    private final Subject subject;
    private final Migration migration;
    private final Findings findings;
    private final boolean applies;
    private final Migrator migrator;
    private final List<Trigger> triggers;
    private final List<String> lines = new ArrayList<>();
    private boolean isComplete = true;

    Rehearsal(Subject subject, Migration migration, Request request, Findings findings)
            throws SQLException {
        this.subject = subject;
        this.migration = migration;
        this.findings = findings;
        this.applies = request.applies();
        this.migrator =
                new Migrator(subject, applies ? request.patience() : INSPECTION_PATIENCE, findings);
        this.triggers =
                subject.dialect().triggers(subject).stream()
                        .filter(trigger -> trigger.role() == null && trigger.isEnabled())
                        .toList();
    }

    /** What was tried, what could not be, and what the application's triggers will change. */
    List<String> lines() {
        return lines;
    }

    boolean isComplete() {
        return isComplete;
    }

    /**
     * Adds each harm to the findings.
     *
     * @param numbers unused numbers of the sequence, as the table stores them
     */
    void run(Migration.Aim aim, List<String> numbers) throws SQLException, InterruptedException {
        Field id = subject.catalog().field(subject.columns().id());
        if (id == null) {
            untried("the migration and the writes", "the id is not a column");
            return;
        }
        Samples samples = new Samples(subject, id, numbers);
        List<String> keyless = keyless(samples);
        Stage stage = stage(aim, samples, keyless);
        boolean hasPlayed = false;
        boolean hasInserted = false;
        try {
            hasInserted = play(stage, samples, keyless);
            hasPlayed = true;
        } catch (SQLException e) {
            failed("the migration and the writes", e);
        }
        try {
            if (findings.harms.isEmpty()
                    && (hasPlayed || applies || stage instanceof RolledBackStage)) {
                stage.tryRest(hasPlayed);
            }
        } catch (SQLException e) {
            failed("the indexes", e);
        }
        for (Trigger trigger : triggers) {
            boolean isSkipped = stage.skippedTriggers().contains(trigger.name());
            if (isSkipped) {
                untried(
                        "the trigger " + trigger.name(),
                        "it may have effects that no rollback undoes, or cannot be copied");
            }
            if ((isSkipped || !hasInserted) && findings.harms.isEmpty()) {
                checkSource(trigger, aim.isStrict());
            }
        }
    }

    /** The ids of some of the final rows and drafts that get keys. */
    private List<String> keyless(Samples samples) throws SQLException {
        List<String> ids = new ArrayList<>();
        for (Step step : migration.steps()) {
            if (step instanceof Step.Keys keys) {
                String condition = subject.hasKeyColumn() ? keys.condition() : keys.rows();
                for (int isFinal = 0; isFinal <= 1; isFinal++) {
                    ids.addAll(
                            samples.oldestAndNewest(
                                    "%s AND CASE WHEN %s THEN 1 ELSE 0 END = %s"
                                            .formatted(
                                                    condition, subject.columns().when(), isFinal)));
                }
                if (!ids.isEmpty() && !triggers.isEmpty()) {
                    lines.add(
                            "Giving keys to %s rows runs the table's UPDATE triggers for each of them."
                                    .formatted(
                                            subject.session()
                                                    .values(
                                                            "SELECT count(*) FROM "
                                                                    + subject.table()
                                                                    + " WHERE "
                                                                    + condition)
                                                    .get(0)));
                }
            }
        }
        return ids;
    }

    private Stage stage(Migration.Aim aim, Samples samples, List<String> keyless)
            throws SQLException {
        Set<String> skipped = LastingEffects.of(subject, triggers);
        if (!(subject.dialect() instanceof MySqlDialect)) {
            return new RolledBackStage(subject, migration.rehearsed(), migrator, skipped);
        }
        List<String> ids =
                Stream.concat(keyless.stream(), Stream.ofNullable(samples.template())).toList();
        return new ScratchStage(
                subject, migration, aim, samples, ids, migrator.patience(), skipped);
    }

    /** Returns whether the table has accepted the samples. */
    private boolean play(Stage stage, Samples samples, List<String> keyless)
            throws SQLException, InterruptedException {
        Writes after =
                stage.play(
                        true,
                        (table, steps) -> {
                            Writes writes = new Writes(subject, samples, table);
                            writes.runWithMigration(steps, keyless);
                            return writes;
                        });
        checkChanges(after);
        if (after.failures.isEmpty()) {
            lines.add(
                    "The table accepts the migration, two waiting invoices, an update and a number. Nothing of that was kept.");
            return true;
        }
        Writes before =
                stage.play(
                        false,
                        (table, steps) -> {
                            Writes writes = new Writes(subject, samples, table);
                            writes.runWithoutMigration();
                            return writes;
                        });
        after.failures.forEach(
                (kind, failure) -> {
                    boolean failsAnyway =
                            before.failures.containsKey(
                                    kind == Writes.Kind.NUMBERING ? Writes.Kind.INSERT : kind);
                    if (failsAnyway) {
                        untried(
                                kind.words,
                                "the table refuses a made-up one anyway: " + words(failure));
                    } else if (findings.harms.isEmpty()) {
                        findings.harms.add(
                                "after the migration, %s fails: %s. %s%s"
                                        .formatted(
                                                kind.words,
                                                words(failure),
                                                ofTriggers(),
                                                remedy(kind, failure)));
                    }
                });
        return !after.failures.containsKey(Writes.Kind.INSERT);
    }

    private void checkChanges(Writes writes) {
        if (writes.numbersItself) {
            reportOwnNumbers(false);
        }
        writes.changes.forEach(
                (kind, changed) -> {
                    for (Field field : changed) {
                        boolean isNumber =
                                field.equals(subject.catalog().field(subject.columns().number()));
                        if (subject.counterFields().contains(field)
                                || (isNumber && kind == Writes.Kind.KEYS)) {
                            findings.harms.add(
                                    "%s changes the row's %s, on which its number depends. %sChange the trigger so that it leaves that column alone, or describe another column"
                                            .formatted(kind.words, field.name(), ofTriggers()));
                        } else if (kind == Writes.Kind.KEYS) {
                            lines.add(
                                    "A trigger will change the column %s of the rows that get keys, and later of those that get numbers. Check that this does no harm."
                                            .formatted(field.name()));
                        }
                    }
                });
    }

    private String remedy(Writes.Kind kind, SQLException failure) {
        if (kind == Writes.Kind.INSERT && words(failure).matches("(?is).*(unique|duplicate).*")) {
            return "Several rows must be able to wait at once. Let %s be NULL, and leave out placeholder, or replace the constraint by a unique index that leaves out the rows without a number"
                    .formatted(subject.columns().number());
        }
        return "Change that trigger or constraint, so that a final row can wait without a number, and can be updated"
                + (subject.hasKeyColumn()
                        ? ""
                        : ". If a trigger copies whole rows, first add the column %s %s to the table that gets them"
                                .formatted(subject.keySql(), subject.key().type()));
    }

    /** A strict guard would refuse each such row. */
    private void reportOwnNumbers(boolean isStrict) {
        (isStrict ? findings.harms : findings.doubts)
                .add(
                        "the database itself gives a row its number. %sDrop the trigger that does so, and run the command again before you start the numbering"
                                .formatted(ofTriggers()));
    }

    /** The catalog must stand in for the trigger that has not run. */
    private void checkSource(Trigger trigger, boolean isStrict) {
        String number = "NEW\\s*\\.\\s*" + Pattern.quote(subject.columns().number());
        if (Pattern.compile(
                        "(?i)(;|\\b(BEGIN|THEN|ELSE|SET))\\s*%1$s\\s*:?=|\\bINTO\\s+%1$s(?!\\w)"
                                .formatted(number))
                .matcher(trigger.source())
                .find()) {
            reportOwnNumbers(isStrict);
        }
        if (!subject.hasKeyColumn() && WHOLE_ROW.matcher(trigger.source()).find()) {
            (applies ? findings.harms : findings.doubts)
                    .add(
                            "the trigger %s copies whole rows, so a new column may break it, and it could not be tried. Add the column %s %s to the table that gets the rows and to this one yourself, and run the command again"
                                    .formatted(
                                            trigger.name(),
                                            subject.keySql(),
                                            subject.key().type()));
        }
    }

    private void failed(String what, SQLException e) throws SQLException {
        boolean isDenied = Stage.isDenied(subject, e);
        if (subject.dialect().isBusy(e) && applies) {
            findings.harms.add(migrator.blocked());
        } else if (subject.dialect().isBusy(e)) {
            untried(what, "another transaction uses the table");
        } else if (!isDenied && Database.isOfServer(e)) {
            throw e;
        } else if (e instanceof Stage.StepFailure failure && (applies || !isDenied)) {
            findings.harms.add(
                    "the database refuses the step \"%s\": %s. %s"
                            .formatted(
                                    failure.step.purpose().replaceFirst("\\..*", ""),
                                    words(e),
                                    remedy(failure, isDenied)));
        } else {
            untried(what, words(e));
        }
    }

    private String remedy(Stage.StepFailure failure, boolean isDenied) {
        if (failure.getErrorCode() == Stage.NEEDS_SUPER) {
            return "Set log_bin_trust_function_creators = 1 on the server, or connect as a user with SUPER";
        } else if (isDenied) {
            return "Connect to the primary as the table's owner, or let the owner run the migration";
        } else if (subject.dialect() instanceof MySqlDialect
                && Migrator.OTHER_ALGORITHM.contains(failure.getErrorCode())) {
            return "This table cannot be changed beside its writers. It must be an InnoDB table. In a maintenance window, run the migration yourself without its ALGORITHM and LOCK clauses, and then this command again";
        } else if (failure.step instanceof Step.Online) {
            return "Create an index for this purpose yourself, or give the columns of the description plain types and NOT NULL";
        }
        return "Remove that cause, and run the command again";
    }

    private void untried(String what, String reason) {
        isComplete = false;
        lines.add("Not tried: %s, because %s.".formatted(what, reason));
    }

    private String ofTriggers() {
        return triggers.isEmpty()
                ? ""
                : triggers.stream()
                        .map(Trigger::name)
                        .collect(Collectors.joining(", ", "The table has the triggers ", ". "));
    }

    private String words(SQLException e) {
        return subject.described().database().words(e).replaceFirst("\\.$", "");
    }
}
