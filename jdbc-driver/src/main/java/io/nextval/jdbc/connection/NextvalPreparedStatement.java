package io.nextval.jdbc.connection;

import io.nextval.client.calls.KeyOutcome;
import io.nextval.client.calls.KeyedStatement;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.batch.StatementBatch;
import io.nextval.jdbc.results.NextvalResultSetMetaData;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Statements;
import io.nextval.wire.program.NameArgument;

import org.jspecify.annotations.Nullable;

import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * One SQL text with its parameters; its program is asked for at first use and then kept. A text
 * with several statements has no program of its own: each of them has one.
 */
public final class NextvalPreparedStatement extends ParameterSetters implements KeyedStatement {
    private static final int PARAMETERS_MAX = 65_535;

    /** The SQLSTATE class of syntax errors and access rule violations. */
    private static final String SYNTAX_OR_ACCESS = "42";

    private final String sql;
    private final ConnectionOwner listener;

    /** Null for a text of one statement, and before the first use. */
    private @Nullable Statements several;

    private @Nullable PreparedProgram program;
    private @Nullable PreparedProgram named;
    private @Nullable Object[] values = NO_PARAMETERS;
    private boolean[] given = {};

    /** Whether the text could not be compiled when a value was given. */
    private boolean unknown;

    /**
     * Not compiled yet.
     *
     * @param listener is told of the statement's errors and of its end
     */
    public NextvalPreparedStatement(
            NextvalConnection connection, String sql, ConnectionOwner listener) {
        super(connection);
        this.sql = sql;
        this.listener = listener;
    }

    @Override
    public ResultSet executeQuery() throws SQLException {
        boolean unused = execute(TextRun.Wanted.ROWS);
        return rows();
    }

    @Override
    public boolean execute() throws SQLException {
        return execute(TextRun.Wanted.ANYTHING);
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        boolean unused = execute(TextRun.Wanted.COUNTS);
        return updateCount;
    }

    private boolean execute(TextRun.Wanted wanted) throws SQLException {
        begin();
        try {
            Statements text = several();
            if (text != null) {
                checkAllGiven();
                return new TextRun(this, text, values, wanted).run();
            }
            PreparedProgram known = bound();
            return run(known, values, wanted);
        } finally {
            end();
        }
    }

    @Override
    public int executeUpdate() throws SQLException {
        return (int) Math.min(executeLargeUpdate(), Integer.MAX_VALUE);
    }

    /**
     * Describes the future result; null for a statement without rows, and while a parameter that
     * names a sequence has no value.
     */
    @Override
    public @Nullable ResultSetMetaData getMetaData() throws SQLException {
        checkOpen();
        Statements text = several();
        if (text != null) {
            return firstRows(text);
        }
        PreparedProgram known = program();
        for (int parameter : known.program().nameParameters()) {
            if (parameter > values.length
                    ? Arrays.asList(values).contains(null)
                    : values[parameter - 1] == null) {
                return null;
            }
        }
        known = named(known);
        return known.givesRows() ? new NextvalResultSetMetaData(known.columns()) : null;
    }

    private @Nullable ResultSetMetaData firstRows(Statements text) throws SQLException {
        for (Statements.Part part : text.parts()) {
            PreparedProgram known = compiler().compile(part.sql(), List.of());
            if (known.givesRows()) {
                return new NextvalResultSetMetaData(known.columns());
            }
        }
        return null;
    }

    @Override
    public ParameterMetaData getParameterMetaData() throws SQLException {
        checkOpen();
        Statements text = several();
        if (text != null) {
            List<String> types = new ArrayList<>();
            for (Statements.Part part : text.parts()) {
                types.addAll(compiler().compile(part.sql(), List.of()).program().parameterTypes());
            }
            return new NextvalParameterMetaData(types);
        }
        return new NextvalParameterMetaData(program().program().parameterTypes());
    }

    @Override
    public void clearParameters() throws SQLException {
        checkOpen();
        Arrays.fill(values, null);
        Arrays.fill(given, false);
    }

    @Override
    public ResultSet executeQuery(String other) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public boolean execute(String other) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public boolean execute(String other, int generatedKeys) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public int executeUpdate(String other) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public int executeUpdate(String other, int generatedKeys) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public long executeLargeUpdate(String other) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public long executeLargeUpdate(String other, int generatedKeys) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public boolean execute(String other, int[] keyColumns) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public boolean execute(String other, String[] keyColumns) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public int executeUpdate(String other, int[] keyColumns) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public int executeUpdate(String other, String[] keyColumns) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public long executeLargeUpdate(String other, int[] keyColumns) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public long executeLargeUpdate(String other, String[] keyColumns) throws SQLException {
        throw hasItsOwnText();
    }

    @Override
    public void addBatch(String other) throws SQLException {
        throw hasItsOwnText();
    }

    /** Adds the statement to the batch, with the current values of its parameters. */
    @Override
    public void addBatch() throws SQLException {
        checkOpen();
        Statements text = several();
        if (text != null) {
            checkAllGiven();
            batch().add(text, values);
            return;
        }
        PreparedProgram known = bound();
        @Nullable Object[] parameters = values.length == 0 ? NO_PARAMETERS : values.clone();
        batch().add(new StatementBatch.Entry(null, known, parameters));
    }

    @Override
    public List<KeyOutcome> drawEach(List<List<@Nullable Object>> parameters) throws SQLException {
        checkOpen();
        begin();
        try {
            PreparedProgram known = program();
            ProgramRunner.checkMayWrite(connection().session(), known);
            return Measured.run(
                    "batch",
                    () ->
                            connection()
                                    .client()
                                    .numbersOfKeys(
                                            Collections.nCopies(parameters.size(), known),
                                            parameters,
                                            connection().session().zone(),
                                            deadline));
        } finally {
            end();
        }
    }

    @Override
    public void close() {
        if (!isMarkedClosed()) {
            super.close();
            listener.closed(this);
        }
    }

    @Override
    void failed(SQLException error) {
        super.failed(error);
        listener.failed(this, error);
    }

    private static SQLException hasItsOwnText() {
        return Errors.badArgument(
                "methods that take an SQL string cannot be used on a PreparedStatement");
    }

    /**
     * Returns the statements of the text; null if it is a single statement. A text whose plan is
     * cached is a single statement, so it need not be split.
     */
    private @Nullable Statements several() throws SQLException {
        if (program != null || several != null) {
            return several;
        }
        PreparedProgram known = compiler().known(sql);
        if (known != null) {
            take(known);
            return null;
        }
        Statements text = Statements.of(sql);
        if (!text.isOne()) {
            several = text;
            resize(text.parameters());
        }
        return several;
    }

    /**
     * Returns the plan of the text, which must be one statement. Its parameters need no values yet.
     */
    public PreparedProgram program() throws SQLException {
        PreparedProgram known = program;
        if (known != null && compiler().isCurrent(known)) {
            return known;
        }
        known = compiler().compile(sql, List.of());
        take(known);
        return known;
    }

    private void take(PreparedProgram known) {
        program = known;
        named = known;
        unknown = false;
        resize(known.program().parameterTypes().size());
    }

    private void resize(int count) {
        if (given.length != count) {
            values = Arrays.copyOf(values, count);
            given = Arrays.copyOf(given, count);
        }
    }

    /** The program to run, with the names that parameters give. */
    private PreparedProgram bound() throws SQLException {
        PreparedProgram known = program();
        checkAllGiven();
        return named(known);
    }

    private void checkAllGiven() throws SQLException {
        for (int i = 0; i < given.length; i++) {
            if (!given[i]) {
                throw Errors.noParameter(i + 1);
            }
        }
    }

    private PreparedProgram named(PreparedProgram known) throws SQLException {
        if (known.program().nameParameters().isEmpty()) {
            return known;
        }
        List<NameArgument> names = compiler().names(known, values);
        PreparedProgram latest = named;
        if (latest == null || !latest.names().equals(names)) {
            latest = compiler().compile(sql, names);
            named = latest;
        }
        return latest;
    }

    @Override
    void set(int index, @Nullable Object value) throws SQLException {
        checkOpen();
        int count = parameterCount();
        if (index < 1 || index > (unknown ? PARAMETERS_MAX : count)) {
            throw Errors.badArgument(
                    unknown
                            ? "there is no parameter " + index
                            : "there is no parameter " + index + "; the statement has " + count);
        }
        if (index > given.length) {
            resize(index);
        }
        values[index - 1] = value;
        given[index - 1] = true;
    }

    @Override
    boolean isDate(int index) throws SQLException {
        checkOpen();
        return index >= 1
                && index <= parameterCount()
                && !unknown
                && getParameterMetaData().getParameterType(index) == Types.DATE;
    }

    /**
     * Returns the number of parameters. An invalid text accepts any number, and fails when it is
     * executed, because callers handle errors there and not in the setters.
     */
    private int parameterCount() throws SQLException {
        if (!unknown && several() == null) {
            try {
                return program().program().parameterTypes().size();
            } catch (SQLException e) {
                if (!String.valueOf(e.getSQLState()).startsWith(SYNTAX_OR_ACCESS)) {
                    throw e;
                }
                unknown = true;
            }
        }
        return given.length;
    }
}
