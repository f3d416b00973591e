package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.server.cli.attach.Dialect.Creation;
import io.nextval.server.cli.attach.Dialect.Trigger;
import io.nextval.sql.model.Numbering;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The steps that a table still lacks, and the statements that undo all steps. One thread. */
final class Migration {
    static final String HEADER =
            "-- Written by nextval attach. Run these statements outside a transaction.\n";

    private static final long SCRIPT_PATIENCE_SECONDS = 600;

    private final Subject subject;
    private final Dialect dialect;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> wayBack = new ArrayList<>();

    private interface Source {
        Creation create(String name, String mark) throws SQLException;
    }

    private Migration(Subject subject) {
        this.subject = subject;
        this.dialect = subject.dialect();
    }

    /** The first step of a running table's switch: a column that nothing fills yet. */
    static Migration ofColumn(Subject subject) {
        Migration migration = new Migration(subject);
        migration.addColumn();
        migration.dropColumn();
        return migration;
    }

    /**
     * Plans all steps. The guard comes first, so that every later row has a key, and keeps it.
     *
     * @param hasInferredKeys whether a due row without a key may have drawn its number already
     */
    static Migration of(
            Subject subject,
            Numbering numbering,
            boolean hasInferredKeys,
            boolean notifies,
            Findings findings)
            throws SQLException {
        Migration migration = new Migration(subject);
        Names names = new Names(subject);
        List<Trigger> triggers = subject.dialect().triggers(subject);
        List<Guard> others =
                triggers.stream()
                        .filter(trigger -> !migration.isOwn(trigger))
                        .map(trigger -> Guard.in(trigger.source()))
                        .filter(Objects::nonNull)
                        .toList();
        boolean sharesKey = others.stream().anyMatch(guard -> guard.hasKey(subject.keySql()));
        migration.addColumn();
        migration.addTriggers(triggers, names, notifies);
        migration.addDefault(sharesKey);
        migration.addKeys(hasInferredKeys, sharesKey);
        Indexes indexes = new Indexes(subject, names, findings);
        indexes.ofKey(sharesKey);
        indexes.ofNumber(numbering);
        indexes.ofDueRows();
        migration.steps.addAll(indexes.steps());
        migration.wayBack.addAll(indexes.wayBack());
        if (!sharesKey) {
            migration.dropColumn();
        }
        if (others.isEmpty() && subject.dialect() instanceof SqliteDialect sqlite) {
            migration.wayBack.addAll(sqlite.dropCorrections(subject));
        }
        return migration;
    }

    List<Step> steps() {
        return steps;
    }

    private void addColumn() {
        if (!subject.hasKeyColumn()) {
            steps.add(
                    dialect.addColumn(
                            "The key says which document a row is. Without a default, adding it rewrites no row.",
                            subject.table(),
                            subject.keySql() + ' ' + dialect.keyType()));
        }
    }

    /** A column with another name may be the application's. */
    private boolean ownsColumn() {
        return !subject.hasKeyColumn() || subject.key().name().equals(Subject.DEFAULT_KEY);
    }

    private void dropColumn() {
        if (ownsColumn()) {
            wayBack.add("ALTER TABLE " + subject.table() + " DROP COLUMN " + subject.keySql());
        }
    }

    private void addDefault(boolean sharesKey) {
        List<String> set = dialect.setDefault(subject.table(), subject.keySql(), subject.newKey());
        if (!subject.key().hasDefault() && !set.isEmpty()) {
            steps.add(new Step.Brief("Every new row gets a key.", set));
            if (!ownsColumn() && !sharesKey && subject.key().isNullable()) {
                wayBack.addAll(dialect.setDefault(subject.table(), subject.keySql(), null));
            }
        }
    }

    private void addKeys(boolean hasInferredKeys, boolean sharesKey) throws SQLException {
        String condition = subject.description().lacksNumber();
        if (subject.hasScope() && (hasInferredKeys || sharesKey)) {
            condition += " AND (" + subject.columns().where() + ")";
        }
        if (hasInferredKeys) {
            condition += " AND CASE WHEN " + subject.columns().when() + " THEN 1 ELSE 0 END = 0";
        }
        condition += " AND " + dialect.lacksKey(subject.key(), subject.keySql());
        // Until the guard exists, the application can add such rows.
        if (subject.guard() == null || !subject.hasKeyColumn() || subject.hasRow(condition)) {
            steps.add(
                    new Step.Keys(
                            (hasInferredKeys ? "Only the drafts" : "Only the rows without a number")
                                    + " get keys. With --apply, the command updates them in small batches.",
                            "UPDATE "
                                    + subject.table()
                                    + " SET "
                                    + subject.keySql()
                                    + " = "
                                    + subject.newKey(),
                            condition));
        }
    }

    private Guard guard() {
        return new Guard(
                subject.described().sequenceName().readable(),
                subject.keySql(),
                subject.columns().number());
    }

    /** A description without {@code where} claims all rows, even from another sequence's guard. */
    private boolean isOwn(Trigger trigger) {
        Guard found = Guard.in(trigger.source());
        return found != null
                && (found.sequence().equals(guard().sequence())
                        || (!subject.hasScope() && found.protects(guard().number())));
    }

    private void addTriggers(List<Trigger> all, Names names, boolean notifies) throws SQLException {
        GuardRules rules = new GuardRules(subject);
        List<Trigger> own = all.stream().filter(this::isOwn).toList();
        List<Trigger> notifiers =
                own.stream().filter(each -> each.source().contains(Guard.NOTIFIER)).toList();
        addTrigger(
                "The guard fills the key of a new row, and protects the key, number, series and date.",
                own.stream().filter(each -> !notifiers.contains(each)).toList(),
                dialect.guardTriggers(),
                names,
                "guard",
                (name, mark) -> dialect.guard(rules, name, mark));
        if (notifies && dialect instanceof PostgresDialect postgres) {
            addTrigger(
                    "This trigger tells nextval number of each row that becomes due.",
                    notifiers,
                    1,
                    names,
                    "notify",
                    (name, mark) -> postgres.notifier(rules, name, Guard.NOTIFIER + mark));
        } else if (!notifiers.isEmpty()) {
            steps.add(new Step.Brief("Without --notify, the notifications end.", drops(notifiers)));
        }
    }

    /** New triggers are created before the old ones are dropped, so the table is never without. */
    private void addTrigger(
            String purpose, List<Trigger> own, int count, Names names, String role, Source source)
            throws SQLException {
        String mark = guard().mark();
        // A trigger stays current when its table is renamed.
        String text = String.join("\n", source.create("", mark).create());
        String version =
                Names.digest(
                        text.replace(subject.alias(), "").replaceAll(" ON .* FOR EACH ROW", ""));
        String versioned = mark + ", version " + version;
        List<Trigger> current =
                own.stream()
                        .filter(each -> each.isEnabled() && each.source().contains(versioned))
                        .toList();
        if (current.size() == count) {
            List<Trigger> outdated = own.stream().filter(each -> !current.contains(each)).toList();
            if (!outdated.isEmpty()) {
                steps.add(new Step.Brief("These triggers are outdated.", drops(outdated)));
            }
            wayBack.addAll(drops(current));
            return;
        }
        Creation creation =
                source.create(
                        names.free(subject.catalog().relation(), '_' + role + '_' + version),
                        versioned);
        steps.add(
                new Step.Brief(
                        purpose,
                        Stream.concat(creation.create().stream(), drops(own).stream()).toList()));
        wayBack.addAll(creation.drop());
    }

    private static List<String> drops(List<Trigger> triggers) {
        return triggers.stream().flatMap(trigger -> trigger.drop().stream()).toList();
    }

    /** The steps as SQL. An empty line separates two statements, and none is inside one. */
    String script() {
        if (steps.isEmpty()) {
            return "";
        }
        List<String> blocks = new ArrayList<>();
        List<String> locks = List.of();
        for (Step step : steps) {
            List<String> wanted =
                    step instanceof Step.Online
                            ? dialect.patientLocks(SCRIPT_PATIENCE_SECONDS)
                            : dialect.briefLocks();
            if (!wanted.equals(locks)) {
                wanted.forEach(statement -> blocks.add(dialect.terminated(statement)));
                locks = wanted;
            }
            String comment = "-- " + step.purpose() + '\n';
            for (String statement : step.statements()) {
                blocks.add(dialect.terminated(comment + statement));
                comment = "";
            }
        }
        dialect.defaultLocks().forEach(statement -> blocks.add(dialect.terminated(statement)));
        return HEADER + String.join("\n\n", blocks) + '\n';
    }

    /** The way back as SQL, in the form of {@link #script}. */
    String wayBack() {
        return String.join("\n\n", wayBack.stream().map(dialect::terminated).toList());
    }
}
