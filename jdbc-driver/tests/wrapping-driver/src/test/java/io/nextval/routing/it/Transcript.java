package io.nextval.routing.it;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** What a statement's methods give one after the other, as lines to compare drivers by. */
final class Transcript {
    /** More than any text of the tests gives. */
    private static final int RESULTS_MAX = 20;

    @FunctionalInterface
    interface Call<S extends Statement> {
        Object run(S statement) throws SQLException;
    }

    private final List<String> lines = new ArrayList<>();

    private Transcript() {}

    /** Of an execution, and then of all results as JDBC says to go through them. */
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

    /** The current result, and whether there is another one. */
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

    /** False if it throws. */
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
