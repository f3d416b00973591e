package io.nextval.client.calls;

import io.nextval.client.sequences.SequenceHandle;
import io.nextval.routing.text.StatementShape;
import io.nextval.wire.Program;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.NameArgument;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** A SQL text, its compiled plan, and the handles of its sequences in the plan's order. */
public final class PreparedProgram {
    /** How the driver produces the rows of a ROWS program. */
    public enum Shape {
        /** One row with one value of one sequence, the plain {@code SELECT NEXTVAL('s')}. */
        ONE_VALUE,
        /** One grant for each sequence holds the values of all rows. */
        GRANTS,
        /** Row by row, because a column may depend on an earlier step. */
        STEPS,
        /** Not a ROWS program. */
        NONE
    }

    private final String schema;
    private final String sql;
    private final boolean mayChangeSequences;
    private final List<NameArgument> names;
    private final Program program;
    private final List<SequenceHandle> sequences;
    private final List<ResultColumn> columns;
    private final List<ProgramColumn> steps;
    private final int[] drawsPerRow;
    private final int[] ranks;
    private final boolean aggregates;
    private final Shape shape;
    private final @Nullable String firstWrite;
    private final @Nullable ColumnSource keySource;

    /** Null unless the plan is that of the text's shape. */
    private final @Nullable StatementShape lifted;

    PreparedProgram(
            String schema,
            String sql,
            List<NameArgument> names,
            Program program,
            List<SequenceHandle> sequences) {
        this.schema = schema;
        this.sql = sql;
        // The program does not name its function, and a false alarm only discards a reserve.
        this.mayChangeSequences =
                program.kind() == ProgramKind.COMMAND
                        && (List.of("ALTER SEQUENCE", "DROP SEQUENCE").contains(program.tag())
                                || (!program.columns().isEmpty()
                                        && sql.toLowerCase(Locale.ROOT).contains("advance")));
        this.names = List.copyOf(names);
        this.program = program;
        this.sequences = List.copyOf(sequences);
        this.columns = program.columns().stream().map(PreparedProgram::column).toList();
        this.drawsPerRow = new int[sequences.size()];
        this.steps =
                isComputed()
                        ? program.rows().inputs().stream()
                                .map(input -> new ProgramColumn("", "int8", input))
                                .toList()
                        : program.columns();
        this.aggregates = program.columns().stream().anyMatch(c -> hasAggregate(c.source()));
        this.ranks = new int[steps.size()];
        String write = null;
        for (int i = 0; i < ranks.length; i++) {
            ColumnSource source = steps.get(i).source();
            if (source instanceof ColumnSource.NextOf next) {
                ranks[i] = drawsPerRow[next.sequence()]++;
                write = write == null ? "nextval()" : write;
            } else if (source instanceof ColumnSource.SetTo) {
                write = write == null ? "setval()" : write;
            }
        }
        this.firstWrite = isDrawnByServer() ? serverFunction() : write;
        this.shape = findShape();
        this.keySource = findKeySource();
        this.lifted = null;
    }

    /** The plan of a text that has literals where {@code plan} has its parameters. */
    private PreparedProgram(PreparedProgram plan, String sql, StatementShape lifted) {
        this.schema = plan.schema;
        this.sql = sql;
        this.mayChangeSequences = plan.mayChangeSequences;
        this.names = plan.names;
        this.program = plan.program.withoutParameters();
        this.sequences = plan.sequences;
        this.columns = plan.columns;
        this.steps = plan.steps;
        this.drawsPerRow = plan.drawsPerRow;
        this.ranks = plan.ranks;
        this.aggregates = plan.aggregates;
        this.shape = plan.shape;
        this.firstWrite = plan.firstWrite;
        this.keySource = plan.keySource;
        this.lifted = lifted;
    }

    /**
     * Returns this plan of a shape as the plan of a text with that shape; null unless a server
     * executes it, with one parameter for each literal.
     */
    @Nullable PreparedProgram of(String text, StatementShape ofText) {
        boolean byServer =
                program.kind() == ProgramKind.COMMAND || program.kind() == ProgramKind.QUERY;
        return byServer
                        && program.nameParameters().isEmpty()
                        && program.parameterTypes().size() == ofText.literals().size()
                ? new PreparedProgram(this, text, ofText)
                : null;
    }

    /** The text that a server executes. */
    String sentSql() {
        return lifted == null ? sql : lifted.sql();
    }

    /** The parameters of {@link #sentSql}, for those of {@link #sql}. */
    List<@Nullable Object> sentParameters(List<@Nullable Object> parameters) {
        return lifted == null ? parameters : Collections.unmodifiableList(lifted.literals());
    }

    public String schema() {
        return schema;
    }

    public String sql() {
        return sql;
    }

    /** The sequence names that are bound to parameters; empty until they are bound. */
    public List<NameArgument> names() {
        return names;
    }

    public Program program() {
        return program;
    }

    public List<SequenceHandle> sequences() {
        return sequences;
    }

    /** The labels and types of the rows. */
    public List<ResultColumn> columns() {
        return columns;
    }

    /** Whether the columns are expressions over the {@link #steps}. */
    public boolean isComputed() {
        return !program.rows().inputs().isEmpty() && !program.computesNames();
    }

    /** What each row evaluates in order: the inputs of a computed program, or else the columns. */
    public List<ProgramColumn> steps() {
        return steps;
    }

    /** Whether all rows are aggregated into one. */
    public boolean aggregates() {
        return aggregates;
    }

    /** Whether running it gives rows and not an update count. */
    public boolean givesRows() {
        return switch (program.kind()) {
            case ROWS, QUERY -> true;
            case SESSION, COMMAND -> !program.columns().isEmpty();
        };
    }

    public Shape shape() {
        return shape;
    }

    /**
     * Whether it returns the number of an idempotency key, which is the same on every execution.
     */
    public boolean isNumberOfKey() {
        return program.kind() == ProgramKind.QUERY && !program.sequences().isEmpty();
    }

    /**
     * Returns the idempotency key if the program is a plain {@code number_for} and the key is a
     * string or an integer. Otherwise returns null, and a server must evaluate the text.
     */
    @Nullable String plainKey(List<@Nullable Object> parameters) {
        Object key = null;
        if (keySource instanceof ColumnSource.Constant constant) {
            key = constant.value();
        } else if (keySource instanceof ColumnSource.Argument argument
                && argument.parameter() <= parameters.size()) {
            key = parameters.get(argument.parameter() - 1);
        }
        return key instanceof String || key instanceof Long ? key.toString() : null;
    }

    /** Whether a server executes it and returns one row with a drawn number or its text. */
    public boolean isDrawnByServer() {
        return isNumberOfKey()
                || (program.kind() == ProgramKind.COMMAND
                        && givesRows()
                        && !program.sequences().isEmpty());
    }

    /**
     * Whether a group's leader answers it with at most one row and the session needs no update, as
     * for a draw by a server or a settlement. {@link Client#start} runs such a program.
     */
    public boolean isServerCall() {
        return isNumberOfKey()
                || (program.kind() == ProgramKind.COMMAND && givesRows() && !mayChangeSequences);
    }

    /** Whether it is a command that may alter, move or drop its sequences. */
    public boolean mayChangeSequences() {
        return mayChangeSequences;
    }

    /** For messages only: the program does not name the function. */
    private String serverFunction() {
        if (sql.toLowerCase(Locale.ROOT).contains("nextcode")) {
            return "nextcode()";
        }
        return isNumberOfKey() ? "number_for()" : "nextval()";
    }

    /** The first function of the statement that changes a sequence; null if it only reads. */
    public @Nullable String firstWrite() {
        return firstWrite;
    }

    /** How many values of the sequence each row takes. */
    public int drawsPerRow(int sequence) {
        return drawsPerRow[sequence];
    }

    /** The step's index among the draws from its sequence in one row, from left to right. */
    public int rank(int step) {
        return ranks[step];
    }

    private static boolean hasAggregate(ColumnSource source) {
        return source instanceof ColumnSource.Call call
                ? call.arguments().stream().anyMatch(PreparedProgram::hasAggregate)
                : source instanceof ColumnSource.Aggregate;
    }

    private static ResultColumn column(ProgramColumn column) {
        String type = column.typeName();
        return new ResultColumn(column.label(), type.equals(ProgramColumn.UNTYPED) ? "text" : type);
    }

    /** A name in backticks may mean another sequence next time, so a server must resolve it. */
    private @Nullable ColumnSource findKeySource() {
        return isNumberOfKey()
                        && program.columns().size() == 1
                        && program.columns().get(0).source()
                                instanceof ColumnSource.NumberOfKey number
                        && sql.indexOf('`') < 0
                ? number.key()
                : null;
    }

    private Shape findShape() {
        if (program.kind() != ProgramKind.ROWS) {
            return Shape.NONE;
        }
        for (ProgramColumn column : steps) {
            if (column.source() instanceof ColumnSource.CurrentOf
                    || column.source() instanceof ColumnSource.Last
                    || column.source() instanceof ColumnSource.SetTo) {
                return Shape.STEPS;
            }
        }
        return ranks.length == 1
                        && drawsPerRow.length == 1
                        && drawsPerRow[0] == 1
                        && !program.rows().series()
                        && !isComputed()
                        && program.columns().get(0).typeName().equals("int8")
                ? Shape.ONE_VALUE
                : Shape.GRANTS;
    }

    /** Whether this is RENAME TO or SET SCHEMA; its two sequences are the old and the new name. */
    public boolean isRename() {
        return program.tag().equals("ALTER SEQUENCE") && program.sequences().size() == 2;
    }
}
