package io.nextval.server.cli.console;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.console.result.Display;
import io.nextval.server.cli.console.result.OutputFormat;
import io.nextval.server.cli.console.result.ResultPrinter;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs statements on one JDBC connection and prints their results. One thread at a time runs
 * statements; another thread may call {@link #cancel} and {@link #abandon}.
 */
public final class SqlSession implements AutoCloseable {
    private static final String CANCELLED = "canceling statement due to user request";

    private final Target target;
    private final Output output;
    private final Display display;
    private volatile @Nullable Connection connection;
    private volatile @Nullable Charset encoding;
    private volatile Run current = new Run();

    /** The cancellation state of the statements and pauses between two resets. */
    private static final class Run {
        final CountDownLatch cancelled = new CountDownLatch(1);
        volatile boolean abandoned;
        volatile @Nullable Statement statement;

        boolean isCancelled() {
            return cancelled.getCount() == 0;
        }
    }

    private SqlSession(Target target, Output output, Display display) {
        this.target = target;
        this.output = output;
        this.display = display;
    }

    /** Connects to the target and returns the session. */
    public static SqlSession open(Target target, Output output, Display display)
            throws SQLException {
        SqlSession session = new SqlSession(target, output, display);
        session.connection();
        return session;
    }

    /** Sets an action to run before any output. */
    public void beforePrinting(Runnable action) {
        output.beforePrinting(action);
    }

    /** Sets the encoding of script files; null to detect it for each file. */
    public void encoding(@Nullable Charset charset) {
        encoding = charset;
    }

    public @Nullable Charset encoding() {
        return encoding;
    }

    public Target target() {
        return target;
    }

    public Output output() {
        return output;
    }

    Display display() {
        return display;
    }

    /** Returns the connection, and reconnects if the previous one was abandoned. */
    public Connection connection() throws SQLException {
        Connection open = connection;
        if (open == null) {
            open = target.connect();
            connection = open;
        }
        return open;
    }

    /** Runs one statement and prints its result; returns false if it fails. */
    boolean run(String sql) {
        return run(sql, List.of(), "", "");
    }

    /**
     * Runs one statement and prints its result.
     *
     * @param parameters the values of its placeholders
     * @param title printed above a table, may be empty; a statement with one is the console's own,
     *     and is not shown when it fails
     * @param where printed before an error, may be empty
     * @return false if it failed
     */
    boolean run(String sql, List<String> parameters, String title, String where) {
        return run(title.isEmpty() ? sql : "", where, run -> execute(run, sql, parameters, title));
    }

    /** Runs a statement without rows, and prints its warnings, but not its notices. */
    boolean runWithoutNotices(String sql, String where) {
        return run(sql, where, run -> executeWithoutNotices(run, sql));
    }

    private void executeWithoutNotices(Run run, String sql) throws SQLException {
        try (Statement statement = connection().createStatement()) {
            run.statement = statement;
            checkNotCancelled(run);
            statement.execute(sql);
            printTag(CommandTag.of(sql));
            SQLWarning warning = statement.getWarnings();
            for (; warning != null; warning = warning.getNextWarning()) {
                if (!SqlState.SUCCESSFUL_COMPLETION.equals(warning.getSQLState())) {
                    output.printError(SqlErrors.describe(warning));
                }
            }
        }
        run.statement = null;
    }

    /**
     * Runs an internal query whose first columns are a schema and a name, and prints all rows in
     * that order, however many there are.
     *
     * @param sql a query that ends with a WHERE condition
     * @param columns the names of those two columns in the queried view
     */
    boolean list(String sql, List<String> parameters, List<String> columns, String title) {
        return run("", "", run -> list(run, sql, parameters, columns, title));
    }

    private void list(
            Run run, String sql, List<String> parameters, List<String> columns, String title)
            throws SQLException {
        try (PagedRows pages =
                new PagedRows(
                        connection(),
                        sql,
                        parameters,
                        columns.get(0),
                        columns.get(1),
                        statement -> run.statement = statement)) {
            checkNotCancelled(run);
            printWarnings(pages.statement());
            print(run, pages.rows(), title);
        }
        run.statement = null;
    }

    /** A unit of work that is timed and can be cancelled. */
    private interface Work {
        void run(Run run) throws SQLException;
    }

    /**
     * Runs the work, and prints any error and the timing.
     *
     * @param shown the statement to show if it fails; empty for none
     */
    private boolean run(String shown, String where, Work work) {
        Run run = current;
        long started = System.nanoTime();
        boolean done = true;
        try {
            work.run(run);
        } catch (SQLException e) {
            done = false;
            if (!run.abandoned) {
                output.printError(where + SqlErrors.describe(e, shown.isEmpty() ? null : shown));
            }
        }
        if (display.timing() && !run.abandoned) {
            double millis = (System.nanoTime() - started) / 1e6;
            output.out().println(String.format(Locale.ROOT, "Time: %.3f ms", millis));
        }
        output.flush();
        return done;
    }

    /**
     * Runs CREATE SEQUENCE statements as one batch, up to the first failure, and prints their
     * command tags. Returns the number of statements that succeeded.
     */
    int runRow(List<ScriptRun.Placed> statements) {
        Run run = current;
        int done = 0;
        SQLException problem = null;
        try (Statement batch = connection().createStatement()) {
            run.statement = batch;
            checkNotCancelled(run);
            for (ScriptRun.Placed statement : statements) {
                batch.addBatch(statement.sql());
            }
            try {
                done = batch.executeBatch().length;
            } catch (BatchUpdateException e) {
                done = e.getUpdateCounts().length;
                problem = e.getCause() instanceof SQLException cause ? cause : e;
            }
            for (int i = 0; i < done; i++) {
                printTag("CREATE SEQUENCE");
            }
            printWarnings(batch);
        } catch (SQLException e) {
            problem = e;
        }
        run.statement = null;
        if (problem != null && !run.abandoned) {
            ScriptRun.Placed failed = statements.get(Math.min(done, statements.size() - 1));
            output.printError(failed.where() + SqlErrors.describe(problem, failed.sql()));
        }
        output.flush();
        return done;
    }

    private void printTag(String tag) {
        if (!display.quiet() && display.format() == OutputFormat.TABLE) {
            output.results().println(tag);
        }
    }

    private void execute(Run run, String sql, List<String> parameters, String title)
            throws SQLException {
        Connection own = connection();
        ShowSequences all = ShowSequences.of(sql);
        if (all != null) {
            String query;
            try (Statement statement = own.createStatement()) {
                run.statement = statement;
                checkNotCancelled(run);
                query = all.query(statement);
            }
            String schema = all.schema() == null ? own.getSchema() : all.schema();
            list(run, query, List.of(schema), List.of("schema", "name"), title);
        } else if (parameters.isEmpty()) {
            try (Statement statement = own.createStatement()) {
                run.statement = statement;
                checkNotCancelled(run);
                try {
                    print(run, statement, statement.execute(sql), CommandTag.of(sql), title);
                } finally {
                    printWarnings(statement);
                }
            }
        } else {
            try (var statement = own.prepareStatement(sql)) {
                run.statement = statement;
                Jdbc.bind(statement, parameters);
                checkNotCancelled(run);
                try {
                    print(run, statement, statement.execute(), CommandTag.of(sql), title);
                } finally {
                    printWarnings(statement);
                }
            }
        }
        run.statement = null;
    }

    private void print(Run run, Statement statement, boolean rows, String tag, String title)
            throws SQLException {
        checkNotCancelled(run);
        printWarnings(statement);
        if (rows) {
            try (ResultSet result = statement.getResultSet()) {
                print(run, result, title);
            }
        } else {
            printTag(tag);
        }
    }

    /**
     * Prints the warnings that have come since the last call. A statement can add some while its
     * rows are read, and before it fails.
     */
    private void printWarnings(Statement statement) throws SQLException {
        if (statement.isClosed()) {
            return;
        }
        SQLWarning warning = statement.getWarnings();
        for (; warning != null; warning = warning.getNextWarning()) {
            output.printError(SqlErrors.describe(warning));
        }
        statement.clearWarnings();
    }

    private void print(Run run, ResultSet result, String title) throws SQLException {
        PrintWriter out = output.results();
        if (!title.isEmpty() && display.format() == OutputFormat.TABLE) {
            out.println(title);
        }
        try (PrintWriter stoppable = new PrintWriter(new StoppableWriter(out, run::isCancelled))) {
            ResultPrinter.of(display, stoppable, output.width()).print(result);
        } catch (StoppableWriter.StoppedException e) {
            if (run.isCancelled()) {
                throw new SQLException(CANCELLED, SqlState.QUERY_CANCELED, e);
            }
        }
    }

    private static void checkNotCancelled(Run run) throws SQLException {
        if (run.isCancelled()) {
            throw new SQLException(CANCELLED, SqlState.QUERY_CANCELED);
        }
    }

    /** Clears any earlier cancellation. Call it before running new input. */
    public void reset() {
        current = new Run();
    }

    /** Cancels the running statement, if the driver can. Thread-safe; returns immediately. */
    public void cancel() {
        Run run = current;
        run.cancelled.countDown();
        Statement statement = run.statement;
        if (statement != null) {
            try {
                statement.cancel();
            } catch (SQLException e) {
                // The cancel failed: the caller waits for the statement, or abandons it.
            }
        }
    }

    /** Waits for a cancellation; returns false on timeout. */
    boolean awaitCancel(long millis) throws InterruptedException {
        return current.cancelled.await(millis, TimeUnit.MILLISECONDS);
    }

    public boolean isCancelled() {
        return current.isCancelled();
    }

    /**
     * Abandons an unresponsive statement and its connection. The statement prints nothing more, and
     * the next statement gets a new connection.
     */
    public void abandon() {
        current.abandoned = true;
        current.cancelled.countDown();
        Connection left = connection;
        connection = null;
        if (left != null) {
            DaemonThreads.unstarted("nextval-sql-close", () -> closeQuietly(left)).start();
        }
    }

    private static void closeQuietly(Connection left) {
        try {
            left.close();
        } catch (SQLException e) {
            // The connection is already abandoned.
        }
    }

    @Override
    public void close() throws SQLException {
        output.close();
        Connection open = connection;
        if (open != null) {
            open.close();
        }
    }
}
