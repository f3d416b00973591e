package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Rehearses on a scratch copy of the table, with its triggers and a few of its rows, because MySQL
 * and MariaDB cannot roll DDL back. What the triggers write to other tables is rolled back.
 *
 * @param ids those of the rows to copy
 * @param skippedTriggers grows by the triggers that cannot be copied
 */
record ScratchStage(
        Subject subject,
        Migration migration,
        Migration.Aim aim,
        Samples samples,
        List<String> ids,
        Duration patience,
        Set<String> skippedTriggers)
        implements Stage {
    /** A running numbering would take a table with its own sequence's guard for a sibling. */
    private static final QualifiedName SEQUENCE = new QualifiedName("nextval", "rehearsal");

    private static final String TRIGGERS =
            "SELECT trigger_name, action_timing, event_manipulation, action_statement FROM information_schema.triggers WHERE event_object_schema = %s AND event_object_table = %s ORDER BY action_order";

    @Override
    public Writes play(boolean isMigrated, Scene scene) throws SQLException, InterruptedException {
        Session session = subject.session();
        String copy = name("");
        // It also shows the privilege to drop the copy, and removes one that a killed run has left.
        String drop = "DROP TABLE IF EXISTS " + copy;
        session.execute(drop);
        try {
            session.execute("CREATE TABLE " + copy + " LIKE " + subject.table());
            if (!ids.isEmpty()) {
                session.execute(
                        "INSERT INTO %1$s (%2$s) SELECT %2$s FROM %3$s WHERE %4$s"
                                .formatted(
                                        copy,
                                        samples.names(samples.writable()),
                                        subject.table(),
                                        samples.having(ids)));
            }
            copyTriggers(copy);
            List<Step> steps = isMigrated ? migrate(copy) : List.of();
            return Stage.rolledBack(subject, connection -> scene.play(copy, steps));
        } finally {
            session.execute(List.of(MySqlDialect.END_NUMBERING, drop));
        }
    }

    private String name(String suffix) {
        Relation relation = subject.catalog().relation();
        return subject.dialect()
                .qualified(relation, "nextval_rehearsal_" + Names.digest(relation.name()) + suffix);
    }

    private void copyTriggers(String copy) throws SQLException {
        Relation relation = subject.catalog().relation();
        MySqlDialect dialect = (MySqlDialect) subject.dialect();
        int count = 0;
        for (List<String> row :
                subject.session()
                        .rows(
                                TRIGGERS.formatted(
                                        dialect.schema(relation),
                                        dialect.literal(relation.name())))) {
            if (Guard.in(row.get(3)) == null
                    && !skippedTriggers.contains(row.get(0))
                    && !subject.session()
                            .accepts(
                                    "CREATE TRIGGER %s %s %s ON %s FOR EACH ROW %s"
                                            .formatted(
                                                    name("_" + ++count),
                                                    row.get(1),
                                                    row.get(2),
                                                    copy,
                                                    row.get(3)))) {
                skippedTriggers.add(row.get(0));
            }
        }
    }

    private List<Step> migrate(String copy) throws SQLException, InterruptedException {
        Subject stage;
        try {
            stage =
                    Subject.inspect(
                            subject.session(),
                            Subject.with(subject.described(), SEQUENCE, copy, subject.keySql()));
        } catch (StartupException e) {
            throw new SQLException("the description does not fit a copy of the table", e);
        }
        List<Step> steps = Migration.of(stage, aim, new Findings()).rehearsed();
        Migrator migrator = new Migrator(stage, patience, new Findings());
        for (Step step : steps) {
            try {
                if (!(step instanceof Step.Keys)) {
                    migrator.execute(step);
                }
            } catch (SQLException e) {
                // The user may have the privilege for the table alone.
                throw Stage.isDenied(subject, e) ? e : new StepFailure(step, e);
            }
        }
        return steps;
    }

    /**
     * Without a copy, it tries the privileges on the table, with statements that name a missing
     * column, and so fail in any case.
     */
    @Override
    public void tryRest(boolean hasPlayed) throws SQLException {
        for (Step step : hasPlayed ? List.<Step>of() : migration.rehearsed()) {
            String probe =
                    step.firstLine().contains(" TRIGGER ")
                            ? "CREATE TRIGGER %s BEFORE INSERT ON %s FOR EACH ROW SET NEW.nextval_missing = 1"
                                    .formatted(name(""), subject.table())
                            : step instanceof Step.Keys
                                    ? "UPDATE " + subject.table() + " SET nextval_missing = 1"
                                    : "ALTER TABLE "
                                            + subject.table()
                                            + " DROP COLUMN nextval_missing";
            try {
                subject.session().execute(subject.dialect().briefly(List.of(probe), " "));
            } catch (SQLException e) {
                subject.session().execute(MySqlDialect.DEFAULT_WAITS);
                if (Stage.isDenied(subject, e) || e.getErrorCode() == Stage.NEEDS_SUPER) {
                    throw new StepFailure(step, e);
                }
            }
        }
    }
}
