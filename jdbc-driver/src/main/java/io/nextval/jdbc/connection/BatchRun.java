package io.nextval.jdbc.connection;

import static java.sql.Statement.SUCCESS_NO_INFO;
import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.calls.KeyOutcome;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.batch.BatchDraws;
import io.nextval.jdbc.batch.BatchFailures;
import io.nextval.jdbc.batch.CreationRows;
import io.nextval.jdbc.batch.StatementBatch;
import io.nextval.jdbc.results.NextvalResultSet;
import io.nextval.jdbc.rows.KeyRows;
import io.nextval.jdbc.rows.ListedRows;
import io.nextval.jdbc.values.Errors;
import io.nextval.jdbc.values.Warnings;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.VarHandle;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One execution of a statement's batch, step by step. For the statement's thread; only {@link
 * #cancel} may come from another.
 *
 * <p>No step begins after a failure. But a step can consist of many statements, which the cluster
 * executes independently, so the batch reports the outcome of each statement of its last step.
 */
final class BatchRun {
    /** The maximum number of idempotency keys in flight. */
    private static final int KEYS_AT_ONCE = 256;

    private final StatementBase statement;
    private final NextvalConnection connection;
    private final List<StatementBatch.Entry> entries;
    private final long[] counts;
    private final KeyRows keyRows;
    private final CreationRows creations = new CreationRows();
    private final BatchFailures failures;
    private volatile boolean cancelled;
    private boolean connectionFailed;

    /**
     * @param keyRows gets the numbers that are drawn
     */
    BatchRun(StatementBase statement, List<StatementBatch.Entry> entries, KeyRows keyRows) {
        this.statement = statement;
        this.connection = statement.connection();
        this.entries = entries;
        this.counts = new long[entries.size()];
        this.keyRows = keyRows;
        this.failures = new BatchFailures(entries, counts);
    }

    /** Returns the update counts. */
    long[] run() throws SQLException {
        int done = 0;
        try {
            while (done < counts.length && failures.isEmpty()) {
                done = step(done);
            }
        } catch (SQLException e) {
            failures.add(done, e, false);
        }
        if (!failures.isEmpty()) {
            throw failures.exception(done);
        }
        return StatementBatch.counts(entries, counts);
    }

    /** No further step begins; the caller stops the one that runs. */
    void cancel() {
        cancelled = true;
        VarHandle.fullFence();
    }

    /**
     * Executes the next statement, or the next ones as far as they only draw or create sequences;
     * returns the index after them. Throws only if the first of them is the one to report.
     */
    private int step(int from) throws SQLException {
        statement.checkOpen();
        if (entries.get(from).isEmpty()) {
            return from + 1;
        }
        int created = createEach(creations.next(entries, from));
        if (created > 0) {
            return from + created; // their update counts are 0
        }
        StatementBatch.Entry entry = compiled(entries.get(from));
        PreparedProgram program = requireNonNull(entry.program());
        if (program.isNumberOfKey()) {
            return numbersOfKeys(from, entry);
        }
        if (!StatementBatch.onlyDraws(program)
                || connection.session().usesReserve(connection.client(), program)) {
            counts[from] = single(program, entry.parameters());
            return from + 1;
        }
        List<StatementBatch.Entry> draws = new ArrayList<>(List.of(entry));
        int next = from + 1;
        while (mayJoin(next) && addDraw(draws, entries.get(next))) {
            next++;
        }
        ProgramRunner.checkMayWrite(connection.session(), program);
        beginStep();
        try {
            BatchDraws requests =
                    new BatchDraws(
                            connection.client(), connection.session(), draws, statement.deadline);
            for (BatchDraws.Failure failure : requests.draw(counts, from, keyRows)) {
                fail(failure.entry(), failure.program(), failure.error());
            }
            requests.forwardNotices(statement::warn);
        } catch (ClientException e) {
            throw statement.translated(NamePositions.placed(e, program));
        } finally {
            statement.end();
        }
        return next;
    }

    /**
     * Whether an entry may be in the same step as the one before it. A text with several statements
     * ends its step. If it fails in part, its numbers are then the last of the generated keys, and
     * the others still line up with the update counts.
     */
    private boolean mayJoin(int entry) {
        boolean afterSeveral =
                entry >= 2
                        && entries.get(entry - 2).isFollowed()
                        && !entries.get(entry - 1).isFollowed();
        return entry < counts.length && !afterSeveral;
    }

    /** Records the error of one statement of a step. */
    private void fail(int entry, PreparedProgram program, ClientException e) {
        SQLException error = statement.errorOf(NamePositions.placed(e, program));
        connectionFailed = connectionFailed || statement.reportIfFatal(error);
        failures.add(entry, error, e.retry() == Retry.UNKNOWN);
    }

    /** Executes statements up to the first with a notice or an error; returns how many ran. */
    private int createEach(List<@Nullable Object> statements) throws SQLException {
        if (statements.isEmpty() || !statement.programs().mayCreateEach()) {
            return 0;
        }
        beginStep();
        try {
            int count = statement.programs().createEach(statements);
            creations.executed(statements.size(), count);
            return count;
        } catch (ClientException e) {
            throw statement.translated(e);
        } finally {
            statement.end();
        }
    }

    /**
     * Asks for the numbers of this key and of the next ones together; returns the index after those
     * that were attempted. The first key goes alone, since a server may have to read the text; what
     * follows is then served in its order.
     */
    private int numbersOfKeys(int from, StatementBatch.Entry first) throws SQLException {
        List<PreparedProgram> programs = new ArrayList<>();
        List<List<@Nullable Object>> parameters = new ArrayList<>();
        StatementBatch.Entry next = first;
        while (next != null) {
            programs.add(requireNonNull(next.program()));
            parameters.add(Arrays.asList(next.parameters()));
            int at = from + programs.size();
            boolean more = from > 0 && mayJoin(at) && programs.size() < KEYS_AT_ONCE;
            next = more ? ofKey(entries.get(at)) : null;
        }
        ProgramRunner.checkMayWrite(connection.session(), programs.get(0));
        beginStep();
        try {
            List<KeyOutcome> outcomes =
                    connection
                            .client()
                            .numbersOfKeys(
                                    programs,
                                    parameters,
                                    connection.session().zone(),
                                    statement.deadline);
            for (int i = 0; i < outcomes.size(); i++) {
                if (outcomes.get(i) instanceof KeyOutcome.Answered answered) {
                    keyRows.add(programs.get(i), new ListedRows(answered.result().rows()));
                    statement.warnOfKey(answered.result().notices());
                    counts[from + i] = SUCCESS_NO_INFO;
                } else if (outcomes.get(i) instanceof KeyOutcome.Failed failed) {
                    fail(from + i, programs.get(i), failed.error());
                }
            }
            return from + outcomes.size();
        } finally {
            statement.end();
        }
    }

    private StatementBatch.@Nullable Entry ofKey(StatementBatch.Entry following) {
        if (following.isEmpty()) {
            return null;
        }
        try {
            StatementBatch.Entry entry = compiled(following);
            return requireNonNull(entry.program()).isNumberOfKey() ? entry : null;
        } catch (SQLException e) {
            return null;
        }
    }

    /** A statement that cannot be compiled fails when it is its turn. */
    private boolean addDraw(List<StatementBatch.Entry> draws, StatementBatch.Entry following) {
        if (following.isEmpty()) {
            return false;
        }
        try {
            StatementBatch.Entry entry = compiled(following);
            return StatementBatch.onlyDraws(requireNonNull(entry.program())) && draws.add(entry);
        } catch (SQLException e) {
            return false;
        }
    }

    private StatementBatch.Entry compiled(StatementBatch.Entry entry) throws SQLException {
        String sql = entry.sql();
        if (sql == null) {
            return entry;
        }
        beginStep();
        try {
            PreparedProgram program = statement.compiler().compile(sql, List.of());
            StatementBase.checkGiven(program, entry.parameters());
            return entry.compiled(statement.compiler().named(program, entry.parameters()));
        } finally {
            statement.end();
        }
    }

    /**
     * Starts a step of the batch, which has its own timeout until {@link StatementBase#end}. A
     * cancelling thread sets the flag and then checks for a running step. This method does the
     * reverse, so one of them sees the other, and no cancellation is lost between two steps.
     */
    void beginStep() throws SQLException {
        statement.begin();
        VarHandle.fullFence();
        if (cancelled) {
            statement.end();
            throw connection.isClosed() ? Errors.connectionClosed() : Errors.cancelled();
        }
    }

    private long single(PreparedProgram program, @Nullable Object[] parameters)
            throws SQLException {
        if (StatementBatch.onlyReturnsRows(program)) {
            throw Errors.rowsInBatch(program.program().tag());
        }
        boolean rows;
        beginStep();
        Warnings earlier = statement.warnings;
        statement.warnings = null;
        try {
            rows = statement.run(program, parameters);
        } finally {
            statement.end();
            statement.warnings = Warnings.joined(earlier, statement.warnings);
        }
        if (!rows) {
            return Math.max(statement.updateCount, 0);
        }
        NextvalResultSet drawn = statement.result;
        if (drawn == null) {
            throw Errors.closed("statement");
        }
        List<List<@Nullable Object>> all = new ArrayList<>();
        try {
            while (drawn.next()) {
                all.add(drawn.cells());
            }
        } finally {
            if (StatementBatch.draws(program)) {
                keyRows.add(program, new ListedRows(all)); // also the rows before an error
            }
        }
        return SUCCESS_NO_INFO;
    }
}
