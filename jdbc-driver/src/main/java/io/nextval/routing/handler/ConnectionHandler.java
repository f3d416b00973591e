package io.nextval.routing.handler;

import io.nextval.routing.database.ListCheck;
import io.nextval.routing.database.PostgresTables;
import io.nextval.routing.database.RowFunctions;
import io.nextval.routing.text.Hints;
import io.nextval.routing.text.NameResolver;
import io.nextval.routing.text.Route;
import io.nextval.routing.text.Router;
import io.nextval.routing.text.Tables;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.GlobalSequences;
import io.nextval.routing.url.ListedNames;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * The application's connection: a database connection plus a cluster session. {@code isClosed} and
 * {@code isValid} consult only the database.
 */
public final class ConnectionHandler extends Handler implements GlobalSequences {
    private final Connection real;
    private final Router router;
    private final ClusterSession cluster;
    private final RowFunctions functions;
    private final Tables tables;
    private final Connection proxy;
    private final ListCheck check;
    private final UsageWarnings usage;
    private final @Nullable ListedNames unordered;
    private final LocalSequenceCheck locals;
    private final OptimizerCheck optimizers;
    private final LastDraws lastDraws;

    public ConnectionHandler(
            RoutingUrl url,
            Connection real,
            Router router,
            ClusterSession cluster,
            ListCheck check) {
        this.check = check;
        this.usage = new UsageWarnings(url);
        this.unordered = url.unordered();
        this.locals = new LocalSequenceCheck(this, url);
        this.optimizers = new OptimizerCheck(cluster, url.optimizer());
        this.lastDraws = new LastDraws(this);
        this.real = real;
        this.router = router;
        this.cluster = cluster;
        this.functions = new RowFunctions(router.vendor());
        this.tables = new PostgresTables(real, router.listed());
        this.proxy = proxy(Connection.class, this);
    }

    public Connection proxy() {
        return proxy;
    }

    @Override
    Connection real() {
        return real;
    }

    Router router() {
        return router;
    }

    ClusterSession cluster() {
        return cluster;
    }

    LocalSequenceCheck locals() {
        return locals;
    }

    OptimizerCheck optimizers() {
        return optimizers;
    }

    LastDraws lastDraws() {
        return lastDraws;
    }

    ListCheck check() {
        return check;
    }

    @Override
    public @Nullable GlobalName find(String name) throws SQLException {
        return NameResolver.of(name, router.vendor(), router.naming(), listed()).sequence();
    }

    @Override
    public Map<String, GlobalName> columnsFilledLocally() throws SQLException {
        Map<String, GlobalName> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        check.columns().forEach(each -> columns.put(each.name(), each.sequence()));
        return columns;
    }

    @Override
    public Set<String> namesWithRanges() {
        return check.namesWithRanges();
    }

    @Override
    public @Nullable String outage() {
        return cluster.outage();
    }

    @Override
    public Connection clusterConnection() throws SQLException {
        return cluster.open();
    }

    /** Routes a statement. Fetches the current schema only if the route depends on it. */
    Route route(String sql) throws SQLException {
        Route route = router.route(sql, tables);
        boolean depends =
                router.listed().hasSchemas()
                        && Hints.mayUseSequences(sql)
                        && !router.in("*").route(sql, tables).equals(route);
        Route chosen = depends ? router.in(schema()).route(sql, tables) : route;
        if (depends && chosen instanceof Route.Local local && local.draws() && missesEntry(sql)) {
            return new Route.Refused(
                    "behind another wrapper, an entry of nextval.sequences with a database's name matches only statements that name the database too, so this one would draw from the database's own sequence; name the database in the statement, or list the sequence without its database and set nextval.schema");
        }
        usage.inspect(sql, chosen, this::namesWithRanges);
        return chosen instanceof Route.WithNumbers numbered ? inOrder(numbered) : chosen;
    }

    /** Returns whether MariaDB's current database, which another wrapper hides, is listed. */
    private boolean missesEntry(String sql) throws SQLException {
        if (router.vendor() != Vendor.MARIADB || router.naming() == Vendor.MARIADB) {
            return false;
        }
        String database = Vendor.MARIADB.fold(String.valueOf(real.getCatalog()), true);
        return !(router.in(database).route(sql, tables) instanceof Route.Local);
    }

    /** Refuses a draw in a SET clause, unless the URL gives up the order of its sequence. */
    private Route inOrder(Route.WithNumbers numbered) {
        for (GlobalName sequence : numbered.text().updating()) {
            if (unordered == null || unordered.find(sequence.schema(), sequence.name()) == null) {
                return new Route.Refused(
                        "the global sequence %s is not supported in a SET clause, because the driver draws before the database locks the row, so a later update could store a lower number; lock the row with SELECT … FOR UPDATE, draw the number, and bind it. If its order does not matter, name the sequence in nextval.reserveSequences"
                                .formatted(sequence));
            }
        }
        return numbered;
    }

    /** Returns the listed names for this session's current schema. */
    ListedNames listed() throws SQLException {
        return router.listed().hasSchemas() ? router.in(schema()).listed() : router.listed();
    }

    private String schema() throws SQLException {
        String schema = router.naming() == Vendor.MARIADB ? real.getCatalog() : real.getSchema();
        return schema == null ? "" : router.naming().fold(schema, true);
    }

    RowFunctions functions() {
        return functions;
    }

    /**
     * Returns whether the database's driver guesses the generated keys of several rows. MySQL's
     * driver counts up from the one key that the server reports, which is correct only for
     * AUTO_INCREMENT values.
     */
    boolean guessesKeys() throws SQLException {
        return router.vendor() == Vendor.MARIADB
                && real.getMetaData().getDriverName().startsWith("MySQL");
    }

    @Override
    @Nullable Object handle(Object self, Method method, Object @Nullable [] args) throws Throwable {
        switch (method.getName()) {
            case "createStatement" -> {
                Statement statement = made(Statement.class, real, method, args);
                return new StatementHandler(this, statement, Statement.class).proxy();
            }
            case "prepareStatement" -> {
                return prepare(PreparedStatement.class, method, args);
            }
            case "prepareCall" -> {
                return prepare(CallableStatement.class, method, args);
            }
            case "getMetaData" -> {
                return new MetaDataHandler(this, made(DatabaseMetaData.class, real, method, args))
                        .proxy();
            }
            case "getWarnings" -> {
                return check.before((SQLWarning) call(real, method, args));
            }
            case "clearWarnings" -> {
                check.clearWarnings();
                return call(real, method, args);
            }
            case "close" -> {
                try {
                    cluster.close();
                } finally {
                    real.close();
                }
                return null;
            }
            case "abort" -> {
                call(real, method, args);
                if (first(args) instanceof Executor executor) {
                    cluster.abort(executor);
                }
                return null;
            }
            case "setReadOnly" -> {
                call(real, method, args);
                if (router.naming() == Vendor.POSTGRESQL) {
                    cluster.setReadOnly(Boolean.TRUE.equals(first(args)));
                }
                return null;
            }
            case "setSchema", "setCatalog" -> {
                call(real, method, args);
                locals.entered(String.valueOf(first(args)));
                return null;
            }
            case "setNetworkTimeout" -> {
                call(real, method, args);
                if (args != null && args[1] instanceof Integer millis) {
                    cluster.setNetworkTimeout(millis);
                }
                return null;
            }
            default -> {
                return call(real, method, args);
            }
        }
    }

    private @Nullable Object prepare(
            Class<? extends PreparedStatement> type, Method method, Object @Nullable [] args)
            throws Throwable {
        if (!(first(args) instanceof String sql) || args == null) {
            return call(real, method, args);
        }
        Route route = route(sql);
        if (route instanceof Route.Local local) {
            PreparedStatement prepared = made(PreparedStatement.class, real, method, args);
            return new PreparedHandler(this, prepared, type, local, sql).proxy();
        }
        if (route instanceof Route.WithNumbers numbered) {
            Object[] changed = args.clone();
            changed[0] = numbered.text().prepared();
            PreparedStatement prepared = made(PreparedStatement.class, real, method, changed);
            return new NumberedHandler(this, prepared, type, numbered.text()).proxy();
        }
        return prepared(type, route);
    }

    /** Prepares a statement that runs wholly or partly on the cluster. */
    PreparedStatement prepared(Class<? extends PreparedStatement> type, Route route)
            throws SQLException {
        if (route instanceof Route.ToCluster to) {
            return ClusterHandler.of(this, type, to);
        }
        if (route instanceof Route.Refused refused) {
            throw RoutingErrors.refused(refused.reason());
        }
        return ChosenHandler.of(this, type, route);
    }

    /** Returns the catalog and schema under which a merged result shows global sequences. */
    MergedRows.View view(Set<String> schemas) throws SQLException {
        return new MergedRows.View(router, real.getCatalog(), real.getSchema(), schemas);
    }
}
