package io.nextval.routing.handler;

import io.nextval.routing.text.NamedSequence;
import io.nextval.routing.text.NewSequence;
import io.nextval.routing.text.Route;
import io.nextval.routing.url.RoutingErrors;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.sql.BatchUpdateException;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Optional;

/** A prepared statement that the cluster runs. */
final class ClusterHandler extends Handler implements Interruptible {
    private final ConnectionHandler connection;
    private final PreparedStatement real;
    private final boolean draws;
    private final String sql;
    private final Route.ToCluster route;
    private volatile @Nullable PreparedStatement checking;

    private ClusterHandler(
            ConnectionHandler connection, PreparedStatement real, Route.ToCluster route) {
        this.connection = connection;
        this.real = real;
        this.draws = route.draws();
        this.sql = route.sql();
        this.route = route;
    }

    static PreparedStatement of(
            ConnectionHandler connection,
            Class<? extends PreparedStatement> type,
            Route.ToCluster route)
            throws SQLException {
        try {
            ClusterSession session = connection.cluster();
            Connection cluster =
                    route.draws() ? session.drawing(route.sql(), session::open) : session.open();
            PreparedStatement prepared = cluster.prepareStatement(route.sql());
            return proxy(type, new ClusterHandler(connection, prepared, route));
        } catch (SQLException e) {
            throw RoutingErrors.ofCluster(e);
        }
    }

    @Override
    Object real() {
        return real;
    }

    @Override
    @Nullable Object handle(Object proxy, Method method, Object @Nullable [] args)
            throws Throwable {
        String name = method.getName();
        if (name.equals("getConnection")) {
            return connection.proxy();
        }
        if (method.getDeclaringClass() == CallableStatement.class) {
            throw RoutingErrors.refused(
                    "CallableStatement."
                            + name
                            + " is not supported for a global sequence; use getResultSet");
        }
        PreparedStatement running = checking;
        if (name.equals("cancel") && running != null) {
            running.cancel();
        } else if (name.startsWith("execute")) {
            check();
        }
        try {
            // A setter may have to compile the text.
            Object result =
                    draws
                                    && (name.startsWith("execute")
                                            || name.startsWith("set")
                                            || name.equals("addBatch"))
                            ? connection
                                    .cluster()
                                    .drawing(
                                            sql,
                                            () -> Optional.ofNullable(call(real, method, args)))
                                    .orElse(null)
                            : call(real, method, args);
            if (draws && name.startsWith("execute")) {
                connection.lastDraws().drewGlobally(route.drawn());
            }
            if (name.startsWith("execute")) {
                route.drawn().forEach(connection.locals()::drew);
            }
            return ResultHandler.wrap(result, (PreparedStatement) proxy);
        } catch (SQLException e) {
            if (draws
                    && e instanceof BatchUpdateException batch
                    && Arrays.stream(batch.getUpdateCounts())
                            .anyMatch(count -> count != PreparedStatement.EXECUTE_FAILED)) {
                connection.lastDraws().drewGlobally(route.drawn());
            }
            throw RoutingErrors.ofCluster(e);
        }
    }

    /** Refuses a statement that would lead to repeated numbers, or return an outdated one. */
    private void check() throws SQLException {
        NewSequence created = route.created();
        if (created != null) {
            connection.locals().beforeCreate(created, this);
        }
        for (NamedSequence sequence : route.current()) {
            connection.lastDraws().beforeCurrent(sequence);
        }
        for (NamedSequence sequence : route.drawn()) {
            connection.locals().beforeDraw(sequence, this);
            connection.optimizers().beforeDraw(sql, sequence.global(), this);
        }
    }

    @Override
    public PreparedStatement started(PreparedStatement statement) throws SQLException {
        statement.setQueryTimeout(real.getQueryTimeout());
        checking = statement;
        return statement;
    }

    @Override
    public void ended() {
        checking = null;
    }
}
