package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.columns.ColumnType;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.Database;
import io.nextval.numbering.sql.database.QuestionMarks;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the steps of a migration beside the application. While a statement waits for a lock, the
 * application's writes queue after it. So it waits only for a moment, and is then tried again. One
 * thread.
 *
 * @param patience how long one step may be blocked
 */
record Migrator(TargetTable target, Duration patience, Findings findings) {
    private static final int BATCH_ROWS = 500;
    private static final long PAUSE_MILLIS = 1_000;

    /** MySQL's errors for an ALGORITHM that a table does not allow, or no longer allows. */
    private static final List<Integer> OTHER_ALGORITHM = List.of(1845, 1846, 4092);

    private interface Attempt {
        void run() throws SQLException;
    }

    /** Returns whether the step is complete. Only an index can fail without an exception. */
    boolean run(Step step) throws SQLException, InterruptedException {
        try {
            execute(step);
            return true;
        } catch (SQLException e) {
            if (!(step instanceof Step.Online) || Database.isOfServer(e)) {
                throw new StartupException(StartupException.EXIT_FAILURE, failure(step, e), e);
            }
            findings.doubts.add(failure(step, e));
            return false;
        }
    }

    /** Leaves no setting on the connection, which a pooler may give to the application next. */
    void execute(Step step) throws SQLException, InterruptedException {
        Session session = target.session();
        String reset = null;
        if (target.dialect() instanceof MySqlDialect) {
            session.execute(MySqlDialect.BRIEF_WAITS);
            reset = MySqlDialect.DEFAULT_WAITS;
        } else if (step instanceof Step.Online && hasOwnPostgresSession()) {
            session.execute("SET lock_timeout = '" + patience.toSeconds() + "s'");
            reset = "RESET lock_timeout";
        }
        try {
            if (step instanceof Step.Online online) {
                run(online);
            } else if (step instanceof Step.Brief brief) {
                run(brief);
            } else if (step instanceof Step.Keys keys) {
                run(keys);
            }
        } finally {
            boolean unused = reset == null || session.accepts(reset); // else the session is gone
        }
    }

    /** At the login, a pooler names a process that it has made up. */
    private boolean hasOwnPostgresSession() throws SQLException {
        Connection connection = target.session().connection();
        return connection.isWrapperFor(PGConnection.class)
                && target.session()
                        .values("SELECT pg_backend_pid()")
                        .contains(connection.unwrap(PGConnection.class).getBackendPID());
    }

    private String failure(Step step, SQLException e) {
        return target.dialect().isBusy(e)
                ? "another transaction has blocked %s for %s seconds. Run the command again when it has ended, or raise --timeout"
                        .formatted(target.table(), patience.toSeconds())
                : "the step that begins with %s has failed: %s. Remove the cause, and run the command again"
                        .formatted(step.firstLine(), target.described().database().words(e));
    }

    private void run(Step.Brief step) throws SQLException, InterruptedException {
        if (!(target.dialect() instanceof MySqlDialect)) {
            List<String> all = new ArrayList<>(step.statements());
            if (target.dialect() instanceof PostgresDialect postgres) {
                all.addAll(0, postgres.beginRetried(target.table()));
            }
            retry(() -> inTransaction(() -> target.session().execute(all)));
            return;
        }
        try {
            retryEach(step.statements());
        } catch (SQLException e) {
            if (step.fallback().isEmpty() || !OTHER_ALGORITHM.contains(e.getErrorCode())) {
                throw e;
            }
            retryEach(step.fallback());
        }
    }

    private void inTransaction(Attempt work) throws SQLException {
        Connections.Work<Boolean> all =
                connection -> {
                    work.run();
                    return true;
                };
        boolean unused = target.rows().database().transaction(true, all);
    }

    private void run(Step.Online step) throws SQLException, InterruptedException {
        boolean isBuilt = false;
        try {
            for (String statement : step.statements()) {
                retry(() -> target.session().execute(statement));
                isBuilt |= statement.matches("(?s).*(CREATE|ADD) (UNIQUE )?INDEX .*");
            }
        } catch (SQLException e) {
            if (!isBuilt && !target.dialect().isBusy(e)) {
                cleanUp(step);
            }
            throw e;
        }
    }

    /** An invalid index still slows the writes, and a unique one may refuse some. */
    private void cleanUp(Step.Online step) {
        for (String statement : step.cleanup()) {
            boolean unused = target.session().accepts(statement); // else the next run removes it
        }
    }

    /** The UPDATE repeats the condition, because a draft may have become due since it was read. */
    private void run(Step.Keys step) throws SQLException, InterruptedException {
        String condition =
                target.dialect() instanceof PostgresDialect
                        ? QuestionMarks.escaped(step.condition())
                        : step.condition();
        for (List<Object> ids = ids(condition, null);
                !ids.isEmpty();
                ids = ids(condition, ids.get(ids.size() - 1))) {
            List<Object> batch = ids;
            String sql = step.update() + " WHERE " + having(ids) + " AND " + condition;
            retry(() -> inTransaction(() -> update(sql, batch)));
        }
    }

    private String having(List<Object> ids) {
        return target.columns().id() + " IN (?" + ", ?".repeat(ids.size() - 1) + ')';
    }

    private void update(String sql, List<Object> ids) throws SQLException {
        if (target.dialect() instanceof PostgresDialect) {
            target.session().execute(PostgresDialect.BRIEF_WAIT); // it holds its other rows
        }
        List<List<String>> before = numbersAndCounters(ids);
        try (PreparedStatement update = prepare(sql, ids)) {
            int unused = update.executeUpdate();
        }
        if (!numbersAndCounters(ids).equals(before)) {
            throw new SQLException(
                    "a trigger changes the number, the series or the date of a row that only gets its key, so these rows were left as they were",
                    "27000");
        }
    }

    /** Locks the rows, so that only a trigger can change them until the transaction ends. */
    private List<List<String>> numbersAndCounters(List<Object> ids) throws SQLException {
        Dialect dialect = target.dialect();
        String sql = "SELECT " + target.columns().number();
        for (Field field : target.counterFields()) {
            sql += ", " + dialect.quoted(field.name());
        }
        sql +=
                " FROM "
                        + target.table()
                        + " WHERE "
                        + having(ids)
                        + " ORDER BY "
                        + target.columns().id();
        if (!(dialect instanceof SqliteDialect)) {
            sql += dialect instanceof PostgresDialect ? " FOR NO KEY UPDATE" : " FOR UPDATE";
        }
        try (PreparedStatement query = prepare(sql, ids);
                ResultSet rows = query.executeQuery()) {
            return Session.texts(rows);
        }
    }

    private List<Object> ids(String condition, @Nullable Object after) throws SQLException {
        String id = target.columns().id();
        String sql =
                "SELECT " + id + " FROM " + target.table() + " WHERE " + condition + " AND " + id;
        sql +=
                (after == null ? " IS NOT NULL" : " > ?")
                        + " ORDER BY "
                        + id
                        + " LIMIT "
                        + BATCH_ROWS;
        List<Object> ids = new ArrayList<>();
        try (PreparedStatement query = prepare(sql, after == null ? List.of() : List.of(after));
                ResultSet row = query.executeQuery()) {
            while (row.next()) {
                Object value = target.description().id().type().read(row, 1);
                if (value != null) {
                    ids.add(value);
                }
            }
        }
        return ids;
    }

    private PreparedStatement prepare(String sql, List<Object> ids) throws SQLException {
        Connection connection = target.session().connection();
        ColumnType type = target.description().id().type();
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < ids.size(); i++) {
            type.bind(statement, i + 1, ids.get(i));
        }
        return statement;
    }

    private void retryEach(List<String> statements) throws SQLException, InterruptedException {
        for (String statement : statements) {
            retry(() -> target.session().execute(statement));
        }
    }

    /** Repeats an attempt while other transactions block it. */
    private void retry(Attempt attempt) throws SQLException, InterruptedException {
        long begin = System.nanoTime();
        while (true) {
            try {
                attempt.run();
                return;
            } catch (SQLException e) {
                if (!target.dialect().isBusy(e)
                        || System.nanoTime() - begin >= patience.toNanos()) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
