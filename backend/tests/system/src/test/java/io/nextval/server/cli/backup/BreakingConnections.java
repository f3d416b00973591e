package io.nextval.server.cli.backup;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Opens connections to a cluster, on which chosen statements fail. */
final class BreakingConnections implements Supplier<Connection> {

    /** Runs around each statement. */
    interface Fault {
        /**
         * May throw in place of the cluster.
         *
         * @param executed whether the cluster has executed the statement
         */
        void at(String sql, boolean executed) throws SQLException;
    }

    private final String url;
    private final Fault fault;

    BreakingConnections(String url, Fault fault) {
        this.url = url;
        this.fault = fault;
    }

    /** Loses the cluster for good, just before or just after one of the statements that write. */
    static BreakingConnections lostAfter(String url, int halfStatements) {
        AtomicInteger left = new AtomicInteger(halfStatements);
        return new BreakingConnections(
                url,
                (sql, executed) -> {
                    if (left.decrementAndGet() < 0) {
                        throw new SQLException("the cluster is gone", "08006");
                    }
                });
    }

    @Override
    public Connection get() {
        try {
            Connection real = DriverManager.getConnection(url);
            return (Connection)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {Connection.class},
                            (proxy, method, args) ->
                                    method.getName().equals("createStatement")
                                            ? statement(real.createStatement())
                                            : call(real, method, args));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private Object statement(Statement real) {
        return Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Statement.class},
                (proxy, method, args) -> {
                    if (!method.getName().equals("execute")) {
                        return call(real, method, args);
                    }
                    fault.at((String) args[0], false);
                    Object result = call(real, method, args);
                    fault.at((String) args[0], true);
                    return result;
                });
    }

    private static Object call(Object real, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(real, args);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
