package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TakeoverRecord;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The steps that a table still lacks, and the statements that undo all steps. One thread. */
final class Migration {
    static final String HEADER =
            "-- Written by nextval attach. Run these statements outside a transaction.\n";

    private final TargetTable target;
    private final Dialect dialect;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> strictGuard = new ArrayList<>();
    private final List<Step> record = new ArrayList<>();

    /** The part of the way back that locks the table. */
    private final List<String> briefWayBack = new ArrayList<>();

    private final List<String> onlineWayBack = new ArrayList<>();
    private boolean changesScope;

    /**
     * What a table is to have.
     *
     * @param hasInferredKeys whether a due row without a key may have drawn its number already
     * @param getsKey the condition under which a row without a number gets a key; null if none does
     * @param takeover null to record none
     */
    record Aim(
            Numbering numbering,
            boolean hasInferredKeys,
            @Nullable String getsKey,
            boolean notifies,
            boolean isStrict,
            @Nullable TakeoverRecord takeover) {}

    private Migration(TargetTable target) {
        this.target = target;
        this.dialect = target.dialect();
    }

    /** The first step of a running table's switch: a column that nothing fills yet. */
    static Migration ofColumn(TargetTable target) {
        Migration migration = new Migration(target);
        migration.addColumn();
        return migration;
    }

    /** Plans all steps. The guard comes first, so that every later row has a key, and keeps it. */
    static Migration of(TargetTable target, Aim aim, Request.Accepted accepted, Findings findings)
            throws SQLException {
        Migration migration = new Migration(target);
        migration.plan(aim, accepted, findings);
        return migration;
    }

    private void plan(Aim aim, Request.Accepted accepted, Findings findings) throws SQLException {
        NameAllocator names = new NameAllocator(target);
        OwnTriggers triggers = new OwnTriggers(target, names, aim.hasInferredKeys);
        List<Guard> others = triggers.others();
        boolean sharesKey = others.stream().anyMatch(guard -> guard.hasKey(target.keySql()));
        addColumn();
        changesScope = steps.addAll(triggers.guard()) && !triggers.keepScope();
        if (triggers.has(Guard.Role.GUARD) && dialect instanceof SqliteDialect sqlite) {
            steps.addAll(0, sqlite.restoreCorrections(target));
        }
        if (target.described().isEventLog()) {
            steps.addAll(triggers.deleteChecks());
        }
        steps.addAll(triggers.notifier(aim.notifies));
        addDefault(sharesKey);
        if (aim.getsKey != null) {
            addKeys(aim.getsKey);
        }

        Indexes indexes = new Indexes(target, names, findings);
        indexes.ofForeignKeys();
        indexes.ofKey(sharesKey);
        IndexDefinition checked =
                indexes.ofNumber(
                        new UniqueNumbers(target, aim.numbering, aim.isStrict, findings), accepted);
        indexes.ofDueRows();
        steps.addAll(indexes.steps());

        boolean hasUniqueCheck = checked != null && !aim.isStrict;
        strictGuard.addAll(triggers.strictGuard(aim.isStrict));
        // A strict guard makes the check needless, once it exists.
        (aim.isStrict ? strictGuard : steps).addAll(triggers.uniqueCheck(checked, hasUniqueCheck));
        if (hasUniqueCheck) {
            findings.notes.add(
                    "a trigger keeps the numbers unique, because an index would need a virtual column that harms this table. It cannot see a number that another transaction is writing. See docs/reference/attach.md#the-migration");
            if (target.session().holds("@@log_bin AND @@global.binlog_format = 'MIXED'")) {
                (triggers.has(Guard.Role.UNIQUE) ? findings.notes : findings.harms)
                        .add(
                                "with binlog_format = MIXED, the trigger that keeps the numbers unique locks other invoices, and can deadlock with the application. Add --strict-guard, which needs no such trigger, or set binlog_format to ROW");
            }
        }
        record.addAll(triggers.takeover(aim.takeover));
        briefWayBack.addAll(0, triggers.wayBack());
        if (others.isEmpty() && dialect instanceof SqliteDialect sqlite) {
            briefWayBack.addAll(sqlite.dropCorrections(target));
        }
        (dialect instanceof PostgresDialect ? onlineWayBack : briefWayBack)
                .addAll(
                        dialect instanceof MySqlDialect mySql
                                ? mySql.repeatable(target, indexes.wayBack())
                                : indexes.wayBack());
    }

    /** The steps that may run while the application still gives its own numbers. */
    List<Step> steps() {
        return steps;
    }

    /** The steps that end the application's own numbers, or allow them again. */
    List<Step> strictGuard() {
        return strictGuard;
    }

    /** The steps that record the takeover, after the counters have moved. */
    List<Step> record() {
        return record;
    }

    /** The steps that can affect the application's writes. */
    List<Step> effective() {
        return Stream.concat(steps.stream(), strictGuard.stream()).toList();
    }

    /** Whether a new guard may protect other rows than the present one. */
    boolean changesScope() {
        return changesScope;
    }

    private void addColumn() {
        if (!target.hasKeyColumn()) {
            String purpose =
                    "The key says which document a row is. Without a default, adding it rewrites no row.";
            steps.add(
                    dialect.addColumn(
                            purpose, target.table(), target.keySql() + ' ' + dialect.keyType()));
        }
    }

    /** A column with another name may be the application's, and so may its default. */
    private void addDefault(boolean sharesKey) {
        List<String> set = dialect.setDefault(target.table(), target.keySql(), target.newKey());
        boolean adds = !target.key().hasDefault() && !set.isEmpty();
        if (adds) {
            steps.add(new Step.Brief("Every new row gets a key.", set));
        }
        if ((adds || target.key().name().equals(TargetTable.DEFAULT_KEY))
                && !sharesKey
                && target.key().isNullable()) {
            briefWayBack.addAll(dialect.setDefault(target.table(), target.keySql(), null));
        }
    }

    private void addKeys(String getsKey) throws SQLException {
        String condition = target.description().lacksNumber();
        if (target.hasScope()) {
            condition += " AND (" + target.columns().where() + ")";
        }
        if (!getsKey.equals(TableDescription.ALL)) {
            condition += " AND " + getsKey;
        }
        String lacksKey = dialect.lacksKey(target.key(), target.keySql());
        // Until the guard exists, the application can add such rows.
        if (target.guard() != null
                && target.hasKeyColumn()
                && !target.hasRow(condition + " AND " + lacksKey)) {
            return;
        }
        StringBuilder update = new StringBuilder("UPDATE " + target.table());
        update.append(" SET ").append(target.keySql()).append(" = ").append(target.newKey());
        if (dialect instanceof MySqlDialect mySql) {
            for (Field kept : mySql.updatedColumns(target)) {
                update.append(", %1$s = %1$s".formatted(dialect.quoted(kept.name())));
            }
        }
        String purpose =
                "Only the rows without a number get keys. With --apply, the command updates them in small batches.";
        steps.add(new Step.Keys(purpose, update.toString(), condition, lacksKey));
    }

    /** The steps as SQL. An empty line separates two statements, and none is inside one. */
    String script(List<Step> some) {
        List<String> blocks = new ArrayList<>();
        for (Step step : some) {
            // CREATE INDEX CONCURRENTLY blocks no writer while it waits.
            boolean isPatient = step instanceof Step.Online && dialect instanceof PostgresDialect;
            String comment = "-- " + step.purpose() + '\n';
            for (String statement :
                    isPatient ? step.statements() : dialect.briefly(step.statements(), "\n")) {
                blocks.add(dialect.terminated(comment + statement));
                comment = "";
            }
        }
        return String.join("\n\n", blocks);
    }

    /** The way back as SQL, in the form of {@link #script}. It keeps the keys. */
    String wayBack() {
        List<String> all = new ArrayList<>(dialect.briefly(briefWayBack, " "));
        all.addAll(onlineWayBack);
        return String.join("\n\n", all.stream().map(dialect::terminated).toList());
    }
}
