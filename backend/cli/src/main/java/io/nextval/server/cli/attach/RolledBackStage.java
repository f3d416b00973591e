package io.nextval.server.cli.attach;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Rehearses on the table itself, in PostgreSQL and SQLite. Writers queue meanwhile, so it builds
 * the indexes on an empty copy.
 *
 * @param steps the migration
 */
record RolledBackStage(
        Subject subject, List<Step> steps, Migrator migrator, Set<String> skippedTriggers)
        implements Stage {

    @Override
    public Writes play(boolean isMigrated, Scene scene) throws SQLException, InterruptedException {
        List<String> preparation =
                subject.dialect() instanceof PostgresDialect ? preparation() : List.of();
        List<Writes> result = new ArrayList<>();
        migrator.retry(
                () ->
                        result.add(
                                Stage.rolledBack(
                                        subject,
                                        connection -> {
                                            lock();
                                            if (isMigrated) {
                                                migrate();
                                            }
                                            subject.session().execute(preparation);
                                            return scene.play(subject.table(), steps);
                                        })));
        return result.get(0);
    }

    private void lock() throws SQLException {
        try {
            migrator.runLocking(List.of());
        } catch (SQLException e) {
            throw new StepFailure(steps.get(0), e);
        }
    }

    private void migrate() throws SQLException {
        for (Step step : steps) {
            if (step instanceof Step.Brief) {
                run(step, step.statements());
            }
        }
    }

    /**
     * Defers the foreign keys, which the samples may violate, and makes all other checks immediate.
     */
    private List<String> preparation() throws SQLException {
        Dialect dialect = subject.dialect();
        String alter = "ALTER TABLE " + subject.table();
        List<String> statements = new ArrayList<>();
        skippedTriggers.forEach(
                name -> statements.add(alter + " DISABLE TRIGGER " + dialect.quoted(name)));
        List<String> deferred = new ArrayList<>(List.of("SET CONSTRAINTS ALL IMMEDIATE"));
        String foreignKeys =
                "SELECT conname FROM pg_constraint WHERE contype = 'f' AND conparentid = 0 AND conrelid = to_regclass(%s)"
                        .formatted(dialect.literal(subject.table()));
        for (Object name : subject.session().values(foreignKeys)) {
            statements.add(
                    alter + " ALTER CONSTRAINT " + dialect.quoted(name.toString()) + " DEFERRABLE");
            deferred.add(
                    "SET CONSTRAINTS %s DEFERRED"
                            .formatted(
                                    dialect.qualified(
                                            subject.catalog().relation(), name.toString())));
        }
        statements.addAll(deferred);
        return statements;
    }

    /** The copy is temporary, and has the table's name, which a condition may contain. */
    @Override
    public void tryRest(boolean hasPlayed) throws SQLException {
        if (steps.stream().noneMatch(Step.Online.class::isInstance)) {
            return;
        }
        boolean isPostgres = subject.dialect() instanceof PostgresDialect;
        String copy = (isPostgres ? "pg_temp." : "temp.") + subject.alias();
        List<String> create = new ArrayList<>();
        create.add(
                (isPostgres
                                ? "CREATE TABLE %s (LIKE %s INCLUDING GENERATED)"
                                : "CREATE TABLE %s AS SELECT * FROM %s WHERE 1 = 0")
                        .formatted(copy, subject.table()));
        if (!subject.hasKeyColumn()) {
            create.add(
                    "ALTER TABLE %s ADD COLUMN %s %s"
                            .formatted(copy, subject.keySql(), subject.key().type()));
        }
        boolean unused =
                Stage.rolledBack(
                        subject,
                        connection -> {
                            subject.session().execute(create);
                            for (int i = 0; i < steps.size(); i++) {
                                if (steps.get(i) instanceof Step.Online online
                                        && online.index() != null) {
                                    String name =
                                            (isPostgres ? "" : "temp.") + "nextval_rehearsal_" + i;
                                    run(
                                            online,
                                            List.of(
                                                    online.index()
                                                            .create(
                                                                    name,
                                                                    isPostgres
                                                                            ? copy
                                                                            : subject.alias())));
                                }
                            }
                            return true;
                        });
    }

    private void run(Step step, List<String> statements) throws StepFailure {
        try {
            subject.session().execute(statements);
        } catch (SQLException e) {
            throw new StepFailure(step, e);
        }
    }
}
