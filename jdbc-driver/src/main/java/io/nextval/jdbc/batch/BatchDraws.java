package io.nextval.jdbc.batch;

import static java.sql.Statement.EXECUTE_FAILED;
import static java.sql.Statement.SUCCESS_NO_INFO;
import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.jdbc.rows.ComputedRows;
import io.nextval.jdbc.rows.Evaluation;
import io.nextval.jdbc.rows.GrantedRows;
import io.nextval.jdbc.rows.KeyRows;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.values.Errors;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;

/**
 * Executes consecutive statements of a batch that only draw, with one request for each sequence.
 * Used once, by the statement's thread.
 *
 * <p>No request follows one that has failed. A statement succeeds if all its sequences were served
 * and its expressions can be computed, even if an earlier statement fails. The numbers that were
 * drawn for failed statements are listed in the error.
 */
public final class BatchDraws {
    /** The most ranges of lost numbers that an error lists for one sequence. */
    private static final int LISTED_RANGES_MAX = 20;

    /** An error, and the index in the batch of the first statement that it applies to. */
    public record Failure(int entry, PreparedProgram program, ClientException error) {}

    /** Positions in a grant; {@code end} is exclusive. */
    private record Range(long first, long end) {}

    private static final class Wanted {
        final SequenceHandle sequence;
        final List<Range> lost = new ArrayList<>();
        long count;
        @Nullable Granted granted;

        Wanted(SequenceHandle sequence) {
            this.sequence = sequence;
        }
    }

    /** One statement, or several that are the same. */
    private static final class Part {
        final Evaluation evaluation;
        final int statements;
        final long rows;

        /** Where its values begin among those that are wanted of each of its sequences. */
        final long[] firsts;

        Part(Evaluation evaluation, int statements, long rows, long[] firsts) {
            this.evaluation = evaluation;
            this.statements = statements;
            this.rows = rows;
            this.firsts = firsts;
        }
    }

    private final Client client;
    private final Session session;
    private final Deadline deadline;
    private final List<Part> parts = new ArrayList<>();
    private final Map<SequenceRef, Wanted> wanted = new LinkedHashMap<>();

    /** Checks the statements and counts their values; draws nothing. */
    public BatchDraws(
            Client client, Session session, List<StatementBatch.Entry> draws, Deadline deadline)
            throws SQLException, ClientException {
        this.client = client;
        this.session = session;
        this.deadline = deadline;
        Set<SequenceRef> found = new HashSet<>();
        for (int i = 0; i < draws.size(); i += parts.get(parts.size() - 1).statements) {
            StatementBatch.Entry draw = draws.get(i);
            PreparedProgram program = requireNonNull(draw.program());
            Evaluation evaluation = new Evaluation(client, session, program, draw.parameters());
            int statements = same(draws, i);
            long rows = evaluation.rowCount(0) * statements;
            if (rows > 0) {
                check(evaluation, found);
            }
            parts.add(new Part(evaluation, statements, rows, want(evaluation, rows)));
        }
    }

    /**
     * Draws, and sets the update count of each statement.
     *
     * @param from the index in {@code counts} of the first statement
     * @param keys receives the rows of the statements that succeed
     * @return the failure of a request and the first failure of an expression, in batch order
     */
    public List<Failure> draw(long[] counts, int from, KeyRows keys) {
        ClientException ofRequest = request();
        remember();
        List<Failure> failures = new ArrayList<>();
        boolean expressionFailed = false;
        int entry = from;
        for (Part part : parts) {
            boolean served = isServed(part);
            ClientException error = served ? addRows(part, keys) : ofRequest;
            if (error != null && !(served && expressionFailed)) {
                failures.add(new Failure(entry, part.evaluation.program(), error));
                expressionFailed |= served;
                ofRequest = served ? ofRequest : null;
            }
            boolean succeeded = served && error == null;
            if (!succeeded) {
                lose(part);
            }
            int end = entry + part.statements;
            Arrays.fill(counts, entry, end, succeeded ? SUCCESS_NO_INFO : EXECUTE_FAILED);
            entry = end;
        }
        String lost = lostNumbers();
        if (!lost.isEmpty()) {
            failures.replaceAll(f -> new Failure(f.entry, f.program, f.error.after(lost)));
        }
        return failures;
    }

    /** Passes on the warnings of each request that {@link #draw} has completed. */
    public void forwardNotices(Consumer<List<Notice>> receiver) {
        for (Wanted of : wanted.values()) {
            if (of.granted != null) {
                receiver.accept(of.granted.notices());
            }
        }
    }

    /**
     * Counts the consecutive statements that are the same parameterless draw of one value. A long
     * batch of them takes no more memory than one.
     */
    private static int same(List<StatementBatch.Entry> draws, int from) {
        PreparedProgram program = requireNonNull(draws.get(from).program());
        int end = from + 1;
        if (program.shape() == PreparedProgram.Shape.ONE_VALUE) {
            while (end < draws.size() && draws.get(end).program() == program) {
                end++;
            }
        }
        return end - from;
    }

    private void check(Evaluation evaluation, Set<SequenceRef> found)
            throws SQLException, ClientException {
        evaluation.checkValues();
        List<SequenceRef> sequences = evaluation.program().program().sequences();
        if (sequences.size() > 1 && found.addAll(sequences)) {
            evaluation.checkSequences(deadline);
        }
    }

    /**
     * Adds the draws of these rows to the number of values that the batch will request.
     *
     * @return for each sequence of the statement, the index of the rows' first value among all
     *     values that the batch draws from it
     */
    private long[] want(Evaluation evaluation, long rows) throws SQLException {
        PreparedProgram program = evaluation.program();
        long[] firsts = new long[program.sequences().size()];
        for (int i = 0; i < firsts.length; i++) {
            SequenceHandle sequence = evaluation.handle(i);
            Wanted of = wanted.computeIfAbsent(evaluation.ref(i), ref -> new Wanted(sequence));
            firsts[i] = of.count;
            long more = GrantedRows.product(rows, program.drawsPerRow(i));
            if (of.count > Long.MAX_VALUE - more) {
                throw Errors.outOfRange("the batch draws more than " + Long.MAX_VALUE + " values");
            }
            of.count += more;
        }
        return firsts;
    }

    /** Sends the requests in turn, and returns the error of the first that fails, or null. */
    private @Nullable ClientException request() {
        try {
            for (Wanted of : wanted.values()) {
                if (of.count > 0) {
                    of.granted = session.draw(client, of.sequence, of.count, deadline);
                }
            }
            return null;
        } catch (ClientException e) {
            return e;
        }
    }

    private Wanted wanted(Part part, int sequence) {
        return requireNonNull(wanted.get(part.evaluation.ref(sequence)));
    }

    private boolean isServed(Part part) {
        for (int i = 0; i < part.firsts.length && part.rows > 0; i++) {
            Wanted of = wanted(part, i);
            if (of.count > 0 && of.granted == null) {
                return false;
            }
        }
        return true;
    }

    /** Adds the rows of a served part to the keys; returns the error if they cannot be computed. */
    private @Nullable ClientException addRows(Part part, KeyRows keys) {
        @Nullable Granted[] grants = new Granted[part.firsts.length];
        for (int i = 0; i < grants.length; i++) {
            grants[i] = wanted(part, i).granted;
        }
        Evaluation evaluation = part.evaluation;
        try {
            GrantedRows steps = new GrantedRows(evaluation, grants, part.firsts, part.rows, false);
            keys.add(evaluation.program(), ComputedRows.of(evaluation, steps, deadline));
            return null;
        } catch (ClientException e) {
            return e;
        } catch (SQLException e) {
            return new ClientException(
                    String.valueOf(e.getSQLState()),
                    Retry.NEVER,
                    String.valueOf(e.getMessage()),
                    e);
        }
    }

    private void lose(Part part) {
        for (int i = 0; i < part.firsts.length; i++) {
            List<Range> lost = wanted(part, i).lost;
            long first = part.firsts[i];
            long end = first + part.rows * part.evaluation.program().drawsPerRow(i);
            if (!lost.isEmpty() && lost.get(lost.size() - 1).end == first) {
                first = lost.remove(lost.size() - 1).first;
            }
            if (end > first) {
                lost.add(new Range(first, end));
            }
        }
    }

    /** Describes the numbers that were drawn for failed statements; empty if there are none. */
    private String lostNumbers() {
        StringJoiner all =
                new StringJoiner(
                        "; ", "the batch had already drawn ", " for statements that failed");
        all.setEmptyValue("");
        for (Wanted of : wanted.values()) {
            Granted granted = of.granted;
            if (granted != null && !of.lost.isEmpty()) {
                all.add(values(granted, of.lost) + " of " + of.sequence);
            }
        }
        return all.toString();
    }

    private static String values(Granted granted, List<Range> ranges) {
        StringJoiner text = new StringJoiner(", ");
        int listed = Math.min(ranges.size(), LISTED_RANGES_MAX);
        for (Range range : ranges.subList(0, listed)) {
            String last = range.end - range.first == 1 ? "" : " to " + granted.value(range.end - 1);
            text.add(granted.value(range.first) + last);
        }
        long more = ranges.stream().skip(listed).mapToLong(range -> range.end - range.first).sum();
        return more == 0 ? text.toString() : text + " and " + more + " more numbers";
    }

    /** Sets the session's current values as if the statements had run one after the other. */
    private void remember() {
        wanted.forEach(this::remember);
        for (int i = parts.size() - 1; i >= 0; i--) {
            Part part = parts.get(i);
            List<ProgramColumn> columns = part.evaluation.program().steps();
            for (int c = columns.size() - 1; c >= 0 && part.rows > 0; c--) {
                if (columns.get(c).source() instanceof ColumnSource.NextOf next
                        && wanted(part, next.sequence()).granted != null) {
                    remember(part.evaluation.ref(next.sequence()), wanted(part, next.sequence()));
                    return;
                }
            }
        }
    }

    private void remember(SequenceRef sequence, Wanted of) {
        Granted granted = of.granted;
        if (granted != null) {
            session.numbers()
                    .drew(sequence, granted.sequenceId(), granted.value(granted.count() - 1));
        }
    }
}
