package io.nextval.jdbc.connection;

import io.nextval.client.calls.PreparedProgram;
import io.nextval.jdbc.batch.StatementBatch;
import io.nextval.jdbc.values.Errors;
import io.nextval.routing.Statements;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Runs SQL texts. Compiled plans are cached by text, so a repeated one is not parsed again. */
public final class NextvalStatement extends StatementBase {
    public NextvalStatement(NextvalConnection connection) {
        super(connection);
    }

    @Override
    public ResultSet executeQuery(String sql) throws SQLException {
        boolean unused = execute(sql, TextRun.Wanted.ROWS);
        return rows();
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return execute(sql, TextRun.Wanted.ANYTHING);
    }

    @Override
    public int executeUpdate(String sql) throws SQLException {
        return (int) Math.min(executeLargeUpdate(sql), Integer.MAX_VALUE);
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        boolean unused = execute(sql, TextRun.Wanted.COUNTS);
        return updateCount;
    }

    /** A cached text is a single statement, so it needs no scan for semicolons. */
    private boolean execute(String sql, TextRun.Wanted wanted) throws SQLException {
        begin();
        try {
            PreparedProgram program = compiler().known(sql);
            if (program == null) {
                Statements text = Statements.of(sql);
                if (!text.isOne()) {
                    return new TextRun(this, text, NO_PARAMETERS, wanted).run();
                }
                program = compiler().compile(sql, List.of());
            }
            return run(compiler().named(program, NO_PARAMETERS), NO_PARAMETERS, wanted);
        } finally {
            end();
        }
    }

    @Override
    public boolean execute(String sql, int generatedKeys) throws SQLException {
        checkKeys(generatedKeys);
        return execute(sql);
    }

    @Override
    public boolean execute(String sql, int[] keyColumns) throws SQLException {
        return execute(sql);
    }

    @Override
    public boolean execute(String sql, String[] keyColumns) throws SQLException {
        return execute(sql);
    }

    @Override
    public int executeUpdate(String sql, int generatedKeys) throws SQLException {
        checkKeys(generatedKeys);
        return executeUpdate(sql);
    }

    @Override
    public int executeUpdate(String sql, int[] keyColumns) throws SQLException {
        return executeUpdate(sql);
    }

    @Override
    public int executeUpdate(String sql, String[] keyColumns) throws SQLException {
        return executeUpdate(sql);
    }

    @Override
    public long executeLargeUpdate(String sql, int generatedKeys) throws SQLException {
        checkKeys(generatedKeys);
        return executeLargeUpdate(sql);
    }

    @Override
    public long executeLargeUpdate(String sql, int[] keyColumns) throws SQLException {
        return executeLargeUpdate(sql);
    }

    @Override
    public long executeLargeUpdate(String sql, String[] keyColumns) throws SQLException {
        return executeLargeUpdate(sql);
    }

    /** The text is compiled when the batch is executed. */
    @Override
    public void addBatch(String sql) throws SQLException {
        Statements text = compiler().known(sql) == null ? Statements.of(sql) : null;
        if (text == null || text.isOne()) {
            batch().add(new StatementBatch.Entry(sql, null, NO_PARAMETERS));
        } else if (text.parameters() > 0) {
            throw Errors.noParameter(1);
        } else {
            batch().add(text, NO_PARAMETERS);
        }
    }
}
