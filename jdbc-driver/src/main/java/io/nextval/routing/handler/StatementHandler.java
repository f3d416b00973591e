package io.nextval.routing.handler;

import io.nextval.routing.text.NamedSequence;
import io.nextval.routing.text.NumberedText;
import io.nextval.routing.text.Route;
import io.nextval.routing.url.RoutingErrors;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;

/**
 * The application's statement. Each SQL string is routed either to the database, with drawn numbers
 * inserted where needed, or to a cluster statement, which then supplies the results.
 */
class StatementHandler extends Handler implements DrawingStatement {
    final ConnectionHandler connection;
    private final Statement real;
    private final Statement proxy;
    private final DrawWarnings warnings = new DrawWarnings();
    private volatile @Nullable PreparedStatement instead;
    private volatile @Nullable Statement drawing;
    private long changedRows = -1;
    private @Nullable ResultSet returned;
    private boolean keysGuessed;
    private boolean batchDefinesColumns;

    StatementHandler(
            ConnectionHandler connection, Statement real, Class<? extends Statement> type) {
        this.connection = connection;
        this.real = real;
        this.proxy = proxy(type, this);
    }

    final Statement proxy() {
        return proxy;
    }

    @Override
    final Statement real() {
        return real;
    }

    @Override
    @Nullable Object handle(Object self, Method method, Object @Nullable [] args) throws Throwable {
        switch (method.getName()) {
            case "getConnection" -> {
                return connection.proxy();
            }
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" -> {
                return first(args) instanceof String sql && args != null
                        ? run(sql, method, args)
                        : call(real, method, args);
            }
            case "addBatch" -> {
                Object[] changed = args == null ? null : batched(args);
                return call(real, method, changed);
            }
            case "getUpdateCount", "getLargeUpdateCount" -> {
                if (changedRows >= 0) {
                    boolean large = method.getReturnType() == long.class;
                    return large ? (Object) changedRows : (Object) (int) changedRows;
                }
                return call(current(), method, args);
            }
            case "getMoreResults" -> {
                changedRows = -1;
                returned = null;
                return call(current(), method, args);
            }
            case "getGeneratedKeys" -> {
                if (keysGuessed) {
                    throw RoutingErrors.guessedKeys();
                }
                return ResultHandler.wrap(call(current(), method, args), proxy);
            }
            case "getResultSet" -> {
                ResultSet rows = returned;
                return ResultHandler.wrap(
                        rows == null ? call(current(), method, args) : rows, proxy);
            }
            case "executeBatch", "executeLargeBatch" -> {
                warnings.publish();
                connection.lastDraws().beforeStatement(List.of());
                Object counts = call(real, method, args);
                if (batchDefinesColumns) {
                    batchDefinesColumns = false;
                    connection.check().checkColumns();
                }
                return counts;
            }
            case "getWarnings" -> {
                return warnings.before((SQLWarning) call(current(), method, args));
            }
            case "clearWarnings" -> {
                warnings.clear();
                return call(current(), method, args);
            }
            case "cancel" -> {
                cancel();
                return null;
            }
            case "close" -> {
                closeInstead();
                return call(real, method, args);
            }
            default -> {
                return ResultHandler.wrap(call(real, method, args), proxy);
            }
        }
    }

    /** Executes an SQL string with the method that the application called. */
    private @Nullable Object run(String sql, Method method, Object[] args) throws Throwable {
        changedRows = -1;
        returned = null;
        keysGuessed = false;
        warnings.clear();
        closeInstead();
        Route route = connection.route(sql);
        if (route instanceof Route.Local local) {
            connection.lastDraws().beforeLocal(local.lastValue());
            Object result = call(real, method, args);
            ranLocally(local, sql);
            return ResultHandler.wrap(result, proxy);
        }
        if (route instanceof Route.WithNumbers numbered) {
            NumberedText text = numbered.text();
            Object[] changed = args.clone();
            changed[0] = text.literal(draw(text, 1)[0]);
            return guarded(text, () -> call(real, method, changed));
        }
        PreparedStatement other = connection.prepared(PreparedStatement.class, route);
        other.setQueryTimeout(real.getQueryTimeout());
        other.setMaxRows(Math.max(0, real.getMaxRows())); // ShardingSphere reports -1
        instead = other;
        Object result =
                switch (method.getName()) {
                    case "executeQuery" -> other.executeQuery();
                    case "executeUpdate" -> other.executeUpdate();
                    case "executeLargeUpdate" -> other.executeLargeUpdate();
                    default -> other.execute();
                };
        return ResultHandler.wrap(result, proxy);
    }

    /** Returns the arguments for {@code addBatch}, with drawn numbers in place of the calls. */
    private Object[] batched(Object[] args) throws SQLException {
        if (!(first(args) instanceof String sql)) {
            return args;
        }
        Route route = connection.route(sql);
        if (route instanceof Route.Local local) {
            batchDefinesColumns |= connection.check().isAffectedBy(sql);
            connection.lastDraws().batched(local.lastValue());
            return args;
        }
        if (route instanceof Route.WithNumbers numbered && !numbered.text().oneRow()) {
            NumberedText text = numbered.text();
            return new Object[] {text.literal(drawAhead(text, 1)[0])};
        }
        if (route instanceof Route.Refused refused) {
            throw RoutingErrors.refused(refused.reason());
        }
        throw RoutingErrors.refused(
                "a Statement batch does not support a statement that the cluster"
                        + " executes, or an UPDATE that uses a global sequence; execute that"
                        + " statement separately");
    }

    /** Draws the numbers for the current execution and publishes their warnings. */
    final long[][] draw(NumberedText text, int rows) throws SQLException {
        try {
            return drawAhead(text, rows);
        } finally {
            warnings.publish();
        }
    }

    /** Draws numbers whose warnings belong to a later execution. */
    private long[][] drawAhead(NumberedText text, int rows) throws SQLException {
        connection.functions().check(text, connection.real());
        for (NamedSequence sequence : text.drawn()) {
            connection.locals().beforeDraw(sequence, this);
        }
        LastDraws lastDraws = connection.lastDraws();
        long[][] numbers = Numbers.draw(text, rows, connection.cluster(), lastDraws, this);
        lastDraws.beforeStatement(text.drawn());
        text.drawn().forEach(connection.locals()::drew);
        return numbers;
    }

    /** Runs a statement, under a {@link RowGuard} if it must change at most one row. */
    final @Nullable Object guarded(NumberedText text, RowGuard.Action action) throws Throwable {
        if (!text.oneRow()) {
            Object result = action.run();
            keysGuessed = RowGuard.isOfSeveralRows(real, result) && connection.guessesKeys();
            return ResultHandler.wrap(result, proxy);
        }
        RowGuard guard = new RowGuard(connection.real(), real, connection.router().vendor());
        returned = null;
        Object result = guard.run(text, action);
        changedRows = Boolean.FALSE.equals(result) ? guard.rows() : -1;
        returned = guard.returned();
        return ResultHandler.wrap(result, proxy);
    }

    final void ranLocally(Route.Local local, String sql) throws SQLException {
        connection.lastDraws().afterLocal(local.lastValue());
        if (local.draws()) {
            connection.check().drewLocally();
        }
        if (connection.check().isAffectedBy(sql)) {
            connection.check().checkColumns();
        }
    }

    private Statement current() {
        PreparedStatement other = instead;
        return other == null ? real : other;
    }

    private void closeInstead() throws SQLException {
        PreparedStatement other = instead;
        instead = null;
        if (other != null) {
            other.close();
        }
    }

    private void cancel() throws SQLException {
        Statement draws = drawing;
        if (draws != null) {
            draws.cancel();
        }
        current().cancel();
    }

    @Override
    public final PreparedStatement started(PreparedStatement statement) throws SQLException {
        statement.setQueryTimeout(real.getQueryTimeout());
        drawing = statement;
        return statement;
    }

    @Override
    public final void warned(@Nullable SQLWarning first) {
        warnings.add(first);
    }

    @Override
    public final void ended() {
        drawing = null;
    }
}
