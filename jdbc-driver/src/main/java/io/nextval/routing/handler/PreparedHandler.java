package io.nextval.routing.handler;

import io.nextval.routing.text.NameResolver;
import io.nextval.routing.text.Named;
import io.nextval.routing.text.Route;
import io.nextval.routing.url.RoutingErrors;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.Method;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** A prepared statement that the database runs unchanged. */
class PreparedHandler extends StatementHandler {
    private final Route.Local local;
    private final String sql;

    PreparedHandler(
            ConnectionHandler connection,
            PreparedStatement real,
            Class<? extends PreparedStatement> type,
            Route.Local local,
            String sql) {
        super(connection, real, type);
        this.local = local;
        this.sql = sql;
    }

    @Override
    @Nullable Object handle(Object self, Method method, Object @Nullable [] args) throws Throwable {
        if (args == null && method.getName().startsWith("execute")) {
            connection.lastDraws().beforeLocal(local.lastValue());
            Object result = call(real(), method, null);
            ranLocally(local, sql);
            return ResultHandler.wrap(result, proxy());
        }
        if (!local.nameParameters().isEmpty() && isSetter(method, args)) {
            checkName(method, args);
        }
        return super.handle(self, method, args);
    }

    /** Rejects a bind parameter that may name a global sequence. */
    private void checkName(Method method, Object @Nullable [] args) throws SQLException {
        if (args == null
                || !local.nameParameters().contains((Integer) args[0])
                || args[1] == null
                || method.getName().equals("setNull")) {
            return;
        }
        boolean read = args[1] instanceof Reader || args[1] instanceof InputStream;
        String name = read ? "" : args[1].toString(); // also covers vendor string types
        Named named =
                NameResolver.of(
                        name,
                        connection.router().vendor(),
                        connection.router().naming(),
                        connection.listed());
        if (read || !named.equals(Named.LOCAL)) {
            throw RoutingErrors.refused(
                    "a bind parameter that may name a global sequence ("
                            + name
                            + ") is not supported; write the name in the statement");
        }
    }

    /** Returns whether the method sets a bind parameter by index. */
    static boolean isSetter(Method method, Object @Nullable [] args) {
        return args != null
                && args.length >= 2
                && args[0] instanceof Integer
                && method.getName().startsWith("set");
    }
}
