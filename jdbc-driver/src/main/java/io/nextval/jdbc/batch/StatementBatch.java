package io.nextval.jdbc.batch;

import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Statements;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The statements that are to be executed together, in order. Statements in a row that only draw
 * numbers are one request for each sequence, however many they are.
 *
 * <p>JDBC requires the update count of each statement of a batch and no rows. A statement that
 * draws has no update count, so its count is SUCCESS_NO_INFO; and its numbers are what the database
 * made for the caller, which in JDBC are generated keys. A batch thus lets plain JDBC code draw
 * many numbers in one round trip, with separate parameters for each statement.
 */
public final class StatementBatch {
    /** Statements of one batch. */
    static final int ENTRIES_MAX = 1_000_000;

    /** An SQL text or its compiled plan; neither for a text without a statement. */
    public static final class Entry {
        private final @Nullable String sql;
        private final @Nullable PreparedProgram program;
        private final @Nullable Object[] parameters;

        /** Whether the next entry is of the same text, and so of the same update count. */
        private final boolean followed;

        public Entry(
                @Nullable String sql,
                @Nullable PreparedProgram program,
                @Nullable Object[] parameters) {
            this(sql, program, parameters, false);
        }

        public Entry(
                @Nullable String sql,
                @Nullable PreparedProgram program,
                @Nullable Object[] parameters,
                boolean followed) {
            this.sql = sql;
            this.program = program;
            this.parameters = parameters;
            this.followed = followed;
        }

        public boolean isFollowed() {
            return followed;
        }

        public boolean isEmpty() {
            return sql == null && program == null;
        }

        /** Returns this entry with its compiled plan. */
        public Entry compiled(PreparedProgram meaning) {
            return new Entry(null, meaning, parameters, followed);
        }

        public @Nullable String sql() {
            return sql;
        }

        /** Null while it is only a text. */
        public @Nullable PreparedProgram program() {
            return program;
        }

        public @Nullable Object[] parameters() {
            return parameters;
        }
    }

    private List<Entry> entries = new ArrayList<>();

    public void add(Entry entry) throws SQLException {
        if (entries.size() >= ENTRIES_MAX) {
            throw Errors.batchTooLong(ENTRIES_MAX);
        }
        entries.add(entry);
    }

    /** Adds the statements of one text, with the parameters of all of them. */
    public void add(Statements text, @Nullable Object[] parameters) throws SQLException {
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
    public static long[] counts(List<Entry> entries, long[] counts) {
        long[] ofTexts = new long[counts.length];
        int texts = 0;
        long sum = 0;
        for (int i = 0; i < counts.length; i++) {
            // EXECUTE_FAILED is less than SUCCESS_NO_INFO, so it prevails.
            sum = sum < 0 || counts[i] < 0 ? Math.min(sum, counts[i]) : sum + counts[i];
            if (!entries.get(i).followed) {
                ofTexts[texts++] = sum;
                sum = 0;
            }
        }
        return Arrays.copyOf(ofTexts, texts);
    }

    /** All statements; the batch is empty then. */
    public List<Entry> take() {
        List<Entry> all = entries;
        entries = new ArrayList<>();
        return all;
    }

    public void clear() {
        entries.clear();
    }

    /** Whether all that the program does is to draw. */
    public static boolean onlyDraws(PreparedProgram program) {
        return program.firstWrite() != null
                && (program.shape() == PreparedProgram.Shape.ONE_VALUE
                        || program.shape() == PreparedProgram.Shape.GRANTS);
    }

    public static boolean draws(PreparedProgram program) {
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
    public static boolean onlyReturnsRows(PreparedProgram program) {
        ProgramKind kind = program.program().kind();
        return (kind == ProgramKind.QUERY || kind == ProgramKind.ROWS)
                && program.firstWrite() == null;
    }
}
