package io.nextval.routing.it;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Records the results of a statement's methods as lines, to compare two drivers. */
final class Transcript {
    /** More results than any statement in the tests returns. */
    private static final int RESULTS_MAX = 20;

    @FunctionalInterface
    interface Call<S extends Statement> {
        Object run(S statement) throws SQLException;
    }

    private final List<String> lines = new ArrayList<>();

    private Transcript() {}

    /** Records an execution and then each result; {@code way} is passed to getMoreResults. */
    static <S extends Statement> List<String> of(S statement, Call<S> execution, int way)
            throws SQLException {
        Transcript transcript = new Transcript();
        if (transcript.call("executed", execution, statement)) {
            for (int i = 0; i < RESULTS_MAX && transcript.result(statement, way); i++) {
                transcript.lines.add("--");
            }
        }
        return transcript.lines;
    }

    /** Records the current result and returns whether another follows. */
    private boolean result(Statement statement, int way) throws SQLException {
        ResultSet current = statement.getResultSet();
        boolean unused = call("rows", Statement::getResultSet, statement);
        unused = call("count", Statement::getUpdateCount, statement);
        boolean rows = statement.getMoreResults(way);
        lines.add("more: " + rows);
        if (current != null) {
            lines.add("closed: " + current.isClosed());
        }
        return rows || statement.getUpdateCount() != -1;
    }

    /** Records a call; returns false if it throws. */
    private <S extends Statement> boolean call(String name, Call<S> call, S statement) {
        try {
            Object value = call.run(statement);
            lines.add(name + ": " + (value instanceof ResultSet rows ? cells(rows) : value));
            return true;
        } catch (SQLException e) {
            lines.add(name + ": error " + e.getSQLState());
            return false;
        }
    }

    private static List<String> cells(ResultSet rows) throws SQLException {
        List<String> cells = new ArrayList<>();
        while (rows.next()) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                cells.add(rows.getString(i));
            }
        }
        return cells;
    }
}
