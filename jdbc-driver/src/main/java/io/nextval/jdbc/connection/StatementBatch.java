package io.nextval.jdbc.connection;

import static java.util.Objects.requireNonNull;

import io.nextval.client.Client;
import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.PreparedProgram;
import io.nextval.client.SequenceHandle;
import io.nextval.jdbc.rows.ComputedRows;
import io.nextval.jdbc.rows.Evaluation;
import io.nextval.jdbc.rows.GrantedRows;
import io.nextval.jdbc.rows.KeyRows;
import io.nextval.jdbc.rows.Progress;
import io.nextval.jdbc.rows.Session;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Statements;
import io.nextval.wire.Granted;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The statements that are to be executed together, in order. Statements in a row that only draw
 * numbers are one request for each sequence, however many they are.
 *
 * <p>JDBC wants the update count of each statement of a batch and no rows. A statement that draws
 * has no update count, so its count is SUCCESS_NO_INFO; and its numbers are what the database made
 * for the caller, which in JDBC are generated keys. So a batch is how many numbers are had in one
 * round trip, with the parameters of each statement, by callers who know nothing but JDBC.
 */
final class StatementBatch {
    /** Statements of one batch. */
    static final int ENTRIES_MAX = 1_000_000;

    /** Either a text, or what it means already; neither for a text without a statement. */
    static final class Entry {
        private final @Nullable String sql;
        private final @Nullable PreparedProgram program;
        private final @Nullable Object[] parameters;

        /** Whether the next entry is of the same text, and so of the same update count. */
        private final boolean followed;

        Entry(
                @Nullable String sql,
                @Nullable PreparedProgram program,
                @Nullable Object[] parameters) {
            this(sql, program, parameters, false);
        }

        Entry(
                @Nullable String sql,
                @Nullable PreparedProgram program,
                @Nullable Object[] parameters,
                boolean followed) {
            this.sql = sql;
            this.program = program;
            this.parameters = parameters;
            this.followed = followed;
        }

        boolean isFollowed() {
            return followed;
        }

        boolean isEmpty() {
            return sql == null && program == null;
        }

        /** The same, with what its text means. */
        Entry compiled(PreparedProgram meaning) {
            return new Entry(null, meaning, parameters, followed);
        }

        @Nullable String sql() {
            return sql;
        }

        /** Null while it is only a text. */
        @Nullable PreparedProgram program() {
            return program;
        }

        @Nullable Object[] parameters() {
            return parameters;
        }
    }

    private static final class Wanted {
        final SequenceHandle sequence;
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

    private List<Entry> entries = new ArrayList<>();

    void add(Entry entry) throws SQLException {
        if (entries.size() >= ENTRIES_MAX) {
            throw Errors.batchTooLong(ENTRIES_MAX);
        }
        entries.add(entry);
    }

    /** Adds the statements of one text, with the parameters of all of them. */
    void add(Statements text, @Nullable Object[] parameters) throws SQLException {
        List<Statements.Part> parts = text.parts();
        if (parts.isEmpty()) {
            add(new Entry(null, null, parameters));
        }
        int from = 0;
        for (int i = 0; i < parts.size(); i++) {
            int to = from + parts.get(i).parameters();
            boolean followed = i < parts.size() - 1;
            @Nullable Object[] own = Arrays.copyOfRange(parameters, from, to);
            add(new Entry(parts.get(i).sql(), null, own, followed));
            from = to;
        }
    }

    /** The update counts of the texts that are complete, by those of the first entries. */
    static long[] counts(List<Entry> entries, long[] counts) {
        long[] ofTexts = new long[counts.length];
        int texts = 0;
        long sum = 0;
        for (int i = 0; i < counts.length; i++) {
            boolean unknown = sum < 0 || counts[i] < 0;
            sum = unknown ? Statement.SUCCESS_NO_INFO : sum + counts[i];
            if (!entries.get(i).followed) {
                ofTexts[texts++] = sum;
                sum = 0;
            }
        }
        return Arrays.copyOf(ofTexts, texts);
    }

    /** All statements; the batch is empty then. */
    List<Entry> take() {
        List<Entry> all = entries;
        entries = new ArrayList<>();
        return all;
    }

    void clear() {
        entries.clear();
    }

    /** Whether all that the program does is to draw. */
    static boolean onlyDraws(PreparedProgram program) {
        return program.firstWrite() != null
                && (program.shape() == PreparedProgram.Shape.ONE_VALUE
                        || program.shape() == PreparedProgram.Shape.GRANTS);
    }

    static boolean draws(PreparedProgram program) {
        if (program.isDrawnByServer()) {
            return true;
        }
        for (ProgramColumn column : program.steps()) {
            if (column.source() instanceof ColumnSource.NextOf) {
                return true;
            }
        }
        return false;
    }

    /** Whether the program has no place in a batch, as it only returns rows. */
    static boolean onlyReturnsRows(PreparedProgram program) {
        ProgramKind kind = program.program().kind();
        return (kind == ProgramKind.QUERY || kind == ProgramKind.ROWS)
                && program.firstWrite() == null;
    }

    /** Draws for all of these, which only draw; one request for each sequence. */
    static void draw(
            Client client, Session session, List<Entry> draws, KeyRows keys, Deadline deadline)
            throws SQLException, ClientException {
        List<Part> parts = new ArrayList<>();
        Map<SequenceRef, Wanted> wanted = new LinkedHashMap<>();
        Set<SequenceRef> found = new HashSet<>();
        for (int i = 0; i < draws.size(); i += parts.get(parts.size() - 1).statements) {
            Entry draw = draws.get(i);
            PreparedProgram program = requireNonNull(draw.program);
            Evaluation evaluation = new Evaluation(client, session, program, draw.parameters);
            int statements = same(draws, i);
            long rows = evaluation.rowCount(0) * statements;
            if (rows > 0) {
                check(evaluation, found, deadline);
            }
            long[] firsts = want(evaluation, rows, wanted);
            parts.add(new Part(evaluation, statements, rows, firsts));
        }
        draw(wanted, deadline);
        remember(session, parts, wanted);
        for (Part part : parts) {
            keys.add(
                    part.evaluation.program(),
                    ComputedRows.of(part.evaluation, rows(part, wanted), deadline));
        }
    }

    /**
     * How many statements from here on are the same draw of one value, in which no parameter has a
     * say: a long batch of them takes no more memory than one.
     */
    private static int same(List<Entry> draws, int from) {
        PreparedProgram program = requireNonNull(draws.get(from).program);
        int end = from + 1;
        if (program.shape() == PreparedProgram.Shape.ONE_VALUE) {
            while (end < draws.size() && draws.get(end).program == program) {
                end++;
            }
        }
        return end - from;
    }

    private static void check(Evaluation evaluation, Set<SequenceRef> found, Deadline deadline)
            throws SQLException, ClientException {
        evaluation.checkValues();
        List<SequenceRef> sequences = evaluation.program().program().sequences();
        if (sequences.size() > 1 && found.addAll(sequences)) {
            evaluation.checkSequences(deadline);
        }
    }

    /** Adds what some rows want; where their values begin among those of each sequence. */
    private static long[] want(Evaluation evaluation, long rows, Map<SequenceRef, Wanted> wanted)
            throws SQLException {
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

    private static GrantedRows rows(Part part, Map<SequenceRef, Wanted> wanted)
            throws SQLException {
        @Nullable Granted[] grants = new Granted[part.firsts.length];
        for (int i = 0; i < grants.length; i++) {
            grants[i] = requireNonNull(wanted.get(part.evaluation.ref(i))).granted;
        }
        return new GrantedRows(part.evaluation, grants, part.firsts, part.rows, false);
    }

    private static void draw(Map<SequenceRef, Wanted> wanted, Deadline deadline)
            throws ClientException {
        Progress progress = new Progress();
        for (Map.Entry<SequenceRef, Wanted> each : wanted.entrySet()) {
            Wanted of = each.getValue();
            if (of.count > 0) {
                try {
                    of.granted = granted(of, deadline);
                } catch (ClientException e) {
                    throw progress.explain(e);
                }
                progress.drew(each.getKey(), of.count);
            }
        }
    }

    private static Granted granted(Wanted wanted, Deadline deadline) throws ClientException {
        return wanted.count == 1
                ? new Granted(0, wanted.sequence.next(deadline), 1, 0, null)
                : wanted.sequence.next(wanted.count, deadline);
    }

    /** As if the statements had been executed one after the other. */
    private static void remember(
            Session session, List<Part> parts, Map<SequenceRef, Wanted> wanted) {
        wanted.forEach((sequence, of) -> remember(session, sequence, of));
        for (int i = parts.size() - 1; i >= 0; i--) {
            Evaluation evaluation = parts.get(i).evaluation;
            List<ProgramColumn> columns = evaluation.program().steps();
            for (int c = columns.size() - 1; c >= 0 && parts.get(i).rows > 0; c--) {
                if (columns.get(c).source() instanceof ColumnSource.NextOf next) {
                    SequenceRef last = evaluation.ref(next.sequence());
                    remember(session, last, requireNonNull(wanted.get(last)));
                    return;
                }
            }
        }
    }

    private static void remember(Session session, SequenceRef sequence, Wanted of) {
        Granted granted = of.granted;
        if (granted != null) {
            session.numbers().drew(sequence, granted.value(granted.count() - 1));
        }
    }
}
