package io.nextval.jdbc.connection;

import io.nextval.client.CallMetrics;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.IdWait;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.batch.StatementBatch;
import io.nextval.jdbc.results.NextvalResultSet;
import io.nextval.jdbc.rows.KeyRows;
import io.nextval.jdbc.rows.Rows;
import io.nextval.jdbc.rows.SteppedRows;
import io.nextval.jdbc.values.Errors;
import io.nextval.jdbc.values.Warnings;
import io.nextval.jdbc.values.Wrappers;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Executes programs and holds their results, for plain and prepared statements. */
abstract class StatementBase extends StatementSettings {
    static final @Nullable Object[] NO_PARAMETERS = {};
    private static final KeyRows NO_KEYS = new KeyRows();

    private final NextvalConnection connection;
    private final ProgramCompiler compiler;
    private final ProgramRunner programs;
    final Deadline deadline = Deadline.ofCaller();
    @Nullable Warnings warnings;
    @Nullable NextvalResultSet result;
    long updateCount = -1;

    /** Null for the usual text of one statement. */
    private @Nullable OtherResults others;

    private @Nullable TextRun text;
    private final StatementBatch batch = new StatementBatch();
    private volatile @Nullable BatchRun batchRun;
    private KeyRows keyRows = NO_KEYS;
    private @Nullable NextvalResultSet keys;

    StatementBase(NextvalConnection connection) {
        this.connection = connection;
        this.compiler = new ProgramCompiler(this, connection, deadline);
        this.programs = new ProgramRunner(this, connection, deadline);
    }

    final ProgramCompiler compiler() {
        return compiler;
    }

    final ProgramRunner programs() {
        return programs;
    }

    final NextvalConnection connection() {
        return connection;
    }

    /** Runs the program, if it returns the expected kind of result. */
    final boolean run(PreparedProgram program, @Nullable Object[] parameters, TextRun.Wanted wanted)
            throws SQLException {
        wanted.check(program);
        return run(program, parameters);
    }

    /** Sets the statement's result to rows that do not come from an execution. */
    public final ResultSet show(List<ResultColumn> columns, Rows rows) {
        NextvalResultSet shown = new NextvalResultSet(this, columns, rows);
        result = shown;
        return shown;
    }

    /** The result of the query that was just run. */
    final NextvalResultSet rows() throws SQLException {
        NextvalResultSet rows = result;
        if (rows == null) {
            throw Errors.noRows();
        }
        return rows;
    }

    /** True if the result is rows. */
    final boolean run(PreparedProgram program, @Nullable Object[] parameters) throws SQLException {
        startOver();
        return runNext(program, parameters);
    }

    /** Discards the results and warnings of the last execution. */
    final void startOver() throws SQLException {
        checkOpen();
        dropResult();
        if (warnings != null) {
            warnings.clear();
        }
    }

    /** Runs a program, and keeps the earlier results and warnings. */
    final boolean runNext(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException {
        return (CallMetrics.OF_JVM == null || batchRun != null)
                ? runOnPath(program, parameters)
                : Measured.run(
                        StatementBatch.draws(program) ? "draw" : "other",
                        () -> runOnPath(program, parameters));
    }

    private boolean runOnPath(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException {
        checkGiven(program, parameters);
        deadline.start(timeoutNanos());
        try {
            if (deadline.isCancelled()) {
                throw notExecuted();
            }
            programs.run(program, parameters);
        } catch (ClientException e) {
            PreparedProgram next = PathSearch.next(this, program, e);
            if (next != null) {
                return runOnPath(next, parameters);
            }
            throw translated(NamePositions.placed(e, program));
        } finally {
            deadline.end();
        }
        warn(program.program().notices());
        return result != null;
    }

    /** A text without a prepared statement cannot have parameters, as nothing gives them. */
    static void checkGiven(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException {
        if (parameters.length < program.program().parameterTypes().size()) {
            throw Errors.noParameter(parameters.length + 1);
        }
    }

    /** The error for a timeout or cancellation between compilation and execution. */
    static ClientException notExecuted() {
        return new ClientException(
                ClientException.NO_ANSWER,
                Retry.SAFE,
                "stopped after the statement was parsed; nothing was executed");
    }

    /** From here to {@link #end} there is one timeout and one cancellation for all steps. */
    final void begin() {
        deadline.start(timeoutNanos());
    }

    final void end() {
        deadline.end();
    }

    /** The text that is executed, if it is not just one statement. */
    final void runsText(@Nullable TextRun run) {
        text = run;
    }

    /**
     * Starts the next statement of a text. The connection's timeout applies to each statement, but
     * the caller's query timeout applies to everything since {@code startedNanos}.
     */
    final void nextStep(long startedNanos) throws SQLException {
        long own = ownTimeoutNanos();
        long most = connection.timeoutNanos();
        deadline.renew(own == 0 ? most : Math.min(most, own - (System.nanoTime() - startedNanos)));
        if (deadline.isOver()) {
            throw translated(
                    new ClientException(
                            ClientException.NO_ANSWER,
                            Retry.SAFE,
                            "stopped before the next statement"));
        }
    }

    /** The result that has just come; its rows are all made before another statement follows. */
    final OtherResults.Result takeResult(boolean followed) throws SQLException {
        NextvalResultSet rows = result;
        if (rows != null && followed) {
            rows = rows.complete();
        }
        OtherResults.Result taken = new OtherResults.Result(rows, updateCount);
        result = null;
        updateCount = -1;
        return taken;
    }

    /** Makes the first result current; true if it has rows. Without any, the update count is 0. */
    final boolean show(OtherResults results) {
        OtherResults.Result first = results.next();
        others = results;
        result = first == null ? null : first.rows();
        updateCount = first == null ? 0 : first.count();
        return result != null;
    }

    /** Within a batch, this is a step. */
    @Override
    public final void load(SteppedRows rows, int fetchSize) throws SQLException {
        connection.client();
        BatchRun running = batchRun;
        if (running == null) {
            begin();
        } else {
            running.beginStep();
        }
        try {
            rows.load(fetchSize, deadline);
        } catch (ClientException e) {
            throw translated(e);
        } finally {
            warn(rows.takeNotices());
            deadline.end();
        }
    }

    /** The pending batch. */
    final StatementBatch batch() {
        return batch;
    }

    @Override
    public void clearBatch() throws SQLException {
        checkOpen();
        batch.clear();
    }

    @Override
    public int[] executeBatch() throws SQLException {
        long[] counts = executeLargeBatch();
        int[] ints = new int[counts.length];
        for (int i = 0; i < ints.length; i++) {
            ints[i] = (int) Math.min(counts[i], Integer.MAX_VALUE);
        }
        return ints;
    }

    /**
     * Executes the batch and empties it. Sends nothing more after a statement has failed, or would
     * only return rows; see {@code BatchFailures}. The query timeout holds for each request.
     */
    @Override
    public long[] executeLargeBatch() throws SQLException {
        checkOpen();
        Client unused = connection.client();
        startOver();
        keyRows = new KeyRows();
        BatchRun run = new BatchRun(this, batch.take(), keyRows);
        batchRun = run;
        try {
            return Measured.run("batch", run::run);
        } finally {
            batchRun = null;
            updateCount = -1;
            result = null;
        }
    }

    /** The numbers that the last batch drew, in order; none after anything else. */
    @Override
    public ResultSet getGeneratedKeys() throws SQLException {
        checkOpen();
        NextvalResultSet open = keys;
        if (open == null || open.isClosed()) {
            open = new NextvalResultSet(this, keyRows.columns(), keyRows);
            keys = open;
        }
        return open;
    }

    final void warn(List<Notice> notices) {
        if (!notices.isEmpty()) {
            warnings().add(notices);
            connection.warn(notices);
        }
    }

    /** Keeps the warnings of every key of a batch: the caller must learn of each void number. */
    final void warnOfKey(List<Notice> notices) {
        if (!notices.isEmpty()) {
            warnings().addAll(notices);
            connection.warn(notices);
        }
    }

    private Warnings warnings() {
        if (warnings == null) {
            warnings = new Warnings();
        }
        return warnings;
    }

    final long timeoutNanos() {
        if (connection.settings().setsFailFast()) {
            IdWait.exempt();
        }
        long own = ownTimeoutNanos();
        return own == 0 ? connection.timeoutNanos() : Math.min(own, connection.timeoutNanos());
    }

    /** What the caller allows, by the statement's or the session's timeout; 0 for no limit. */
    private long ownTimeoutNanos() {
        long session = connection.session().statementTimeoutNanos();
        if (queryTimeoutSeconds() == 0) {
            return session;
        }
        long query = TimeUnit.SECONDS.toNanos(queryTimeoutSeconds());
        return session == 0 ? query : Math.min(session, query);
    }

    final SQLException translated(ClientException e) {
        TextRun run = text;
        SQLException error = errorOf(run == null ? e : e.within(run.start(), run.done()));
        boolean unused = reportIfFatal(error);
        return error;
    }

    /** Notifies the connection's owner, and returns true, if the error ends the connection. */
    final boolean reportIfFatal(SQLException error) {
        boolean fatal =
                String.valueOf(error.getSQLState()).startsWith("08") && !connection.isClosed();
        if (fatal) {
            failed(error);
        }
        return fatal;
    }

    /** Reports that the connection is broken. */
    void failed(SQLException error) {
        connection.owner().failed(error);
    }

    final SQLException errorOf(ClientException e) {
        if (e.retry() != Retry.NEVER) {
            ClientException refusal = IdWait.refusal(e);
            if (refusal != null) {
                return Errors.of(refusal);
            } else if (deadline.isCancelled()) {
                return connection.isClosed() ? Errors.aborted(e) : Errors.cancelled(e);
            }
            long own = ownTimeoutNanos();
            if (own > 0 && own <= connection.timeoutNanos() && deadline.isOver()) {
                return Errors.timeout(e);
            }
        }
        List<String> ofUrl = connection.settings().path();
        return e.sqlState().equals(ClientException.NO_ANSWER) && !connection.isConnected()
                ? Errors.lost(e)
                : Errors.of(e, connection.session().path().equals(ofUrl) ? ofUrl : List.of());
    }

    /**
     * Stops the statement that another thread executes, which then fails with 57014; without one
     * there is no effect. The outcome of a request in flight is unknown: a number may be lost, and
     * a command may have been executed. Statements of other connections are not affected.
     */
    @Override
    public void cancel() throws SQLException {
        checkOpen();
        stop();
    }

    private void stop() {
        BatchRun running = batchRun;
        if (running != null) {
            running.cancel();
        }
        deadline.cancel();
    }

    /** Closes the results after the connection has closed. An abort also stops a running call. */
    void connectionClosed(boolean aborted) {
        if (aborted) {
            stop();
        }
        closeRows(result);
        closeRows(keys);
        OtherResults more = others;
        if (more != null) {
            more.closeAll();
        }
    }

    /** Before the next execution. */
    void dropResult() {
        closeRows(result);
        result = null;
        updateCount = -1;
        if (batchRun == null) {
            closeRows(keys);
            keys = null;
            keyRows = NO_KEYS;
        }
        OtherResults more = others;
        if (more != null) {
            others = null;
            more.closeAll();
        }
    }

    private static void closeRows(@Nullable NextvalResultSet rows) {
        if (rows != null) {
            rows.markClosed();
        }
    }

    @Override
    public final ZoneId zone() {
        return connection.session().zone();
    }

    @Override
    public final void resultClosed() {
        if (isToCloseOnCompletion() && !hasOpenResult()) {
            close();
        }
    }

    private boolean hasOpenResult() {
        OtherResults more = others;
        return isOpen(result) || isOpen(keys) || (more != null && more.hasOpen());
    }

    static boolean isOpen(@Nullable NextvalResultSet rows) {
        return rows != null && !rows.isClosed();
    }

    @Override
    public void close() {
        if (!isMarkedClosed()) {
            markClosed();
            dropResult();
            batch.clear();
            connection.closed(this);
        }
    }

    @Override
    public boolean isClosed() {
        return isMarkedClosed() || connection.isClosed();
    }

    @Override
    public Connection getConnection() throws SQLException {
        checkOpen();
        return connection;
    }

    @Override
    public @Nullable ResultSet getResultSet() throws SQLException {
        checkOpen();
        return result;
    }

    @Override
    public int getUpdateCount() throws SQLException {
        checkOpen();
        return (int) Math.min(updateCount, Integer.MAX_VALUE);
    }

    @Override
    public long getLargeUpdateCount() throws SQLException {
        checkOpen();
        return updateCount;
    }

    @Override
    public boolean getMoreResults() throws SQLException {
        return getMoreResults(CLOSE_CURRENT_RESULT);
    }

    /** The next result of a text with several statements; those that are kept stay readable. */
    @Override
    public boolean getMoreResults(int current) throws SQLException {
        checkOpen();
        if (current < CLOSE_CURRENT_RESULT || current > CLOSE_ALL_RESULTS) {
            throw Errors.badArgument("unknown getMoreResults option " + current);
        }
        OtherResults more = others == null ? new OtherResults() : others;
        NextvalResultSet old = result;
        if (old != null && current == KEEP_CURRENT_RESULT) {
            others = more;
            more.keep(old);
        } else if (old != null) {
            old.markClosed();
        }
        if (current == CLOSE_ALL_RESULTS) {
            more.closeKept();
        }
        OtherResults.Result next = more.next();
        result = next == null ? null : next.rows();
        updateCount = next == null ? -1 : next.count();
        return result != null;
    }

    @Override
    public @Nullable SQLWarning getWarnings() throws SQLException {
        checkOpen();
        return warnings == null ? null : warnings.first();
    }

    @Override
    public void clearWarnings() throws SQLException {
        checkOpen();
        warnings = null;
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return Wrappers.unwrap(this, type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return Wrappers.isWrapper(this, type);
    }
}
