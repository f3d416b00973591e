package io.nextval.server.query.value;

import io.nextval.jdbc.functions.value.Texts;
import io.nextval.jdbc.functions.value.ValueException;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

/** Carries an SQL error through Calcite's and our own call chains, which declare none. */
public final class QueryException extends ValueException {
    private static final long serialVersionUID = 1;

    private final transient int line;
    private final transient int column;
    private final transient @Nullable QualifiedName missing;

    public QueryException(String sqlState, String message) {
        this(sqlState, message, "", 0, 0);
    }

    public QueryException(String sqlState, String message, String hint) {
        this(sqlState, message, hint, 0, 0);
    }

    /**
     * @param line of the place in the statement, 1-based; 0 for none
     * @param column of the place in the statement, 1-based
     */
    public QueryException(String sqlState, String message, String hint, int line, int column) {
        this(sqlState, message, hint, line, column, null);
    }

    private QueryException(
            String sqlState,
            String message,
            String hint,
            int line,
            int column,
            @Nullable QualifiedName missing) {
        super(sqlState, message, hint);
        this.line = line;
        this.column = column;
        this.missing = missing;
    }

    /** Returns the error of a function as one of the query. */
    public static QueryException of(ValueException e) {
        return e instanceof QueryException known
                ? known
                : new QueryException(e.sqlState(), String.valueOf(e.getMessage()), e.hint());
    }

    /** Returns the error for a PostgreSQL feature that the query engine lacks. */
    public static QueryException notSupported(String what) {
        return new QueryException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported");
    }

    /** Returns the error for an interrupted thread. Another node can run the query. */
    public static QueryException shuttingDown() {
        return new QueryException(SqlState.CANNOT_CONNECT_NOW, "the node is shutting down");
    }

    /** A relation that a value of the query names, and that does not exist. */
    public static QueryException missing(QualifiedName name) {
        String message = "relation \"" + Texts.shorten(name.toSql()) + "\" does not exist";
        return new QueryException(SqlState.UNDEFINED_TABLE, message, "", 0, 0, name);
    }

    /** Returns the relation that does not exist, if this is why. */
    public @Nullable QualifiedName missing() {
        return missing;
    }

    /** Returns the line of the error's position, or 0 for none. */
    public int line() {
        return line;
    }

    /** Returns the column of the error's position. */
    public int column() {
        return column;
    }

    /** Returns the same error at another position. */
    public QueryException at(int newLine, int newColumn) {
        QueryException moved =
                new QueryException(
                        sqlState(), String.valueOf(getMessage()), hint(), newLine, newColumn);
        moved.addSuppressed(this);
        return moved;
    }

    /** Returns the error as the user gets it. */
    public SqlException toSqlException(String text) {
        return new SqlException(
                sqlState(),
                String.valueOf(getMessage()),
                "",
                hint(),
                line == 0 ? 0 : Offsets.of(text, line, column) + 1);
    }
}
