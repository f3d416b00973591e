package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.database.Database;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The writes of a rehearsal, and how they ended. The caller rolls them back. One thread.
 *
 * <p>With the migration, they are those of the command, the application and the numbering. Without
 * it, they are those that the application makes today, whose invoices have their numbers at once.
 */
final class Writes {
    /** In the order in which they run. */
    enum Kind {
        KEYS("giving a row its key"),
        INSERT("inserting two invoices that wait for their numbers"),
        UPDATE("updating an invoice"),
        NUMBERING("storing a number");

        final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    final Map<Kind, SQLException> failures = new EnumMap<>(Kind.class);

    /** The columns that a write has changed although it did not assign them. */
    final Map<Kind, Set<Field>> changes = new EnumMap<>(Kind.class);

    /** Whether the database has put a number into a row that was inserted without one. */
    boolean numbersItself;

    private final Subject subject;
    private final Session session;
    private final Samples samples;
    private final String table;

    private interface Write {
        void run() throws SQLException;
    }

    /**
     * Prepares the writes.
     *
     * @param table the subject's table or its copy, as SQL
     */
    Writes(Subject subject, Samples samples, String table) {
        this.subject = subject;
        this.session = subject.session();
        this.samples = samples;
        this.table = table;
    }

    void runWithoutMigration() throws SQLException {
        attempt(Kind.INSERT, () -> insert(true));
        attempt(Kind.UPDATE, this::update);
    }

    /**
     * Runs the writes after the migration.
     *
     * @param keyless the ids of some rows that the migration gives keys
     */
    void runWithMigration(List<Step> steps, List<String> keyless) throws SQLException {
        for (Step step : steps) {
            if (step instanceof Step.Keys keys && !keyless.isEmpty()) {
                attempt(
                        Kind.KEYS,
                        () -> watch(Kind.KEYS, keyless, List.of(keys.update() + where(keyless))));
            }
        }
        numberBackdated();
        attempt(Kind.INSERT, () -> insert(false));
        attempt(Kind.UPDATE, this::update);
        if (!failures.containsKey(Kind.INSERT) && !numbersItself) {
            attempt(Kind.NUMBERING, this::number);
        }
    }

    /**
     * A trigger that sets today's date does not show in a row that is of today, or was just
     * updated.
     */
    private void numberBackdated() throws SQLException {
        String insert = samples.insertBackdated(table);
        if (insert == null) {
            return;
        }
        Savepoint before = session.connection().setSavepoint();
        attempt(
                Kind.NUMBERING,
                () -> {
                    session.execute(insert);
                    number();
                });
        // The table may refuse that date, and the ordinary samples show any other failure.
        failures.remove(Kind.NUMBERING);
        session.connection().rollback(before);
    }

    private void attempt(Kind kind, Write write) throws SQLException {
        Savepoint before = session.connection().setSavepoint();
        try {
            write.run();
        } catch (SQLException e) {
            if (subject.dialect().isBusy(e) || Database.isOfServer(e)) {
                throw e;
            }
            failures.put(kind, e);
            session.connection().rollback(before);
        }
    }

    private void insert(boolean hasNumber) throws SQLException {
        for (int i = 0; i < Samples.COUNT; i++) {
            session.execute(samples.insert(table, i, hasNumber));
        }
        String query = "SELECT 1 FROM " + table + where(samples.ids());
        if (session.rows(query).size() != Samples.COUNT) {
            throw new SQLException("the table does not have the rows that were inserted");
        }
        numbersItself =
                !hasNumber
                        && !session.rows(query + " AND " + subject.description().hasNumber())
                                .isEmpty();
    }

    /** Assigns every column, as an ORM does. Without a sample, it updates a row of the table. */
    private void update() throws SQLException {
        String id = failures.containsKey(Kind.INSERT) ? samples.template() : samples.ids().get(0);
        Field ofId = subject.catalog().field(subject.columns().id());
        String assignments =
                samples.writable().stream()
                        .filter(field -> !field.equals(ofId))
                        .map(
                                field ->
                                        "%1$s = %1$s"
                                                .formatted(subject.dialect().quoted(field.name())))
                        .collect(Collectors.joining(", "));
        if (id != null) {
            session.execute("UPDATE " + table + " SET " + assignments + where(List.of(id)));
        }
    }

    private void number() throws SQLException {
        String assignment = subject.columns().number() + " = " + samples.number(0);
        List<String> row = samples.ids().subList(0, 1);
        watch(
                Kind.NUMBERING,
                row,
                subject.dialect()
                        .asNumbering("UPDATE " + table + " SET " + assignment + where(row)));
        if (session.rows("SELECT 1 FROM " + table + where(row) + " AND " + assignment).isEmpty()) {
            throw new SQLException("the row has another value after the UPDATE");
        }
    }

    private void watch(Kind kind, List<String> ids, List<String> statements) throws SQLException {
        List<Field> fields = new ArrayList<>(samples.writable());
        fields.remove(subject.key());
        String query =
                "SELECT %s FROM %s%s ORDER BY %s"
                        .formatted(
                                samples.names(fields), table, where(ids), subject.columns().id());
        List<List<String>> before = session.rows(query);
        session.execute(statements);
        List<List<String>> after = session.rows(query);
        Set<Field> changed = new LinkedHashSet<>();
        for (int row = 0; row < Math.min(before.size(), after.size()); row++) {
            for (int i = 0; i < fields.size(); i++) {
                if (!before.get(row).get(i).equals(after.get(row).get(i))) {
                    changed.add(fields.get(i));
                }
            }
        }
        changes.computeIfAbsent(kind, first -> new LinkedHashSet<>()).addAll(changed);
    }

    private String where(List<String> ids) {
        return " WHERE " + samples.having(ids);
    }
}
