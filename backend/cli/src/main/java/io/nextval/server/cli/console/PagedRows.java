package io.nextval.server.cli.console;

import io.nextval.jdbc.queries.Jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a query with keyset pagination on its first two columns, a schema and a name. The first
 * rows arrive quickly, and the total number of rows is unlimited. Not thread-safe.
 */
final class PagedRows implements InvocationHandler, AutoCloseable {
    private static final int FIRST_ROWS = 1_000;
    private static final int MORE_ROWS = 20_000;

    private final Connection connection;
    private final String sql;
    private final List<String> parameters;
    private final String after;
    private final Consumer<PreparedStatement> running;
    private PreparedStatement statement;
    private ResultSet page;
    private int left = FIRST_ROWS;
    private String schema = "";
    private String name = "";

    /**
     * Fetches the first page.
     *
     * @param sql a query that ends with a WHERE condition
     * @param schemaColumn the name of the first column in the queried view
     * @param nameColumn the name of the second column in that view
     * @param running receives each statement before it runs
     */
    PagedRows(
            Connection connection,
            String sql,
            List<String> parameters,
            String schemaColumn,
            String nameColumn,
            Consumer<PreparedStatement> running)
            throws SQLException {
        this.connection = connection;
        this.sql = sql;
        this.parameters = parameters;
        this.running = running;
        this.after = " AND (%1$s > ? OR %1$s = ? AND %2$s > ?)".formatted(schemaColumn, nameColumn);
        this.statement = connection.prepareStatement(sql + " ORDER BY 1, 2 LIMIT " + FIRST_ROWS);
        this.page = ask(parameters);
    }

    PreparedStatement statement() {
        return statement;
    }

    ResultSet rows() {
        return (ResultSet)
                Proxy.newProxyInstance(
                        PagedRows.class.getClassLoader(), new Class<?>[] {ResultSet.class}, this);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("next")) {
            return next();
        }
        try {
            return method.invoke(page, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private boolean next() throws SQLException {
        if (!page.next()) {
            if (left > 0) {
                return false;
            }
            turn();
            if (!page.next()) {
                return false;
            }
        }
        left--;
        schema = page.getString(1);
        name = page.getString(2);
        return true;
    }

    private void turn() throws SQLException {
        List<String> values = new ArrayList<>(parameters);
        values.addAll(List.of(schema, schema, name));
        statement.close();
        statement = connection.prepareStatement(sql + after + " ORDER BY 1, 2 LIMIT " + MORE_ROWS);
        page = ask(values);
        left = MORE_ROWS;
    }

    private ResultSet ask(List<String> values) throws SQLException {
        running.accept(statement);
        Jdbc.bind(statement, values);
        return statement.executeQuery();
    }

    @Override
    public void close() throws SQLException {
        statement.close();
    }
}
