package io.nextval.routing.database;

import io.nextval.routing.RoutingUrl;
import io.nextval.routing.text.Router;
import io.nextval.routing.text.Vendor;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Warns about local sequences with listed names, because defaults, triggers and functions still
 * draw from them. The first connection for each URL in a JVM runs one catalog query. If that query
 * fails or times out, there is no warning.
 */
public final class LocalSequences {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final int URLS_MAX = 1_000;
    private static final int ROWS_MAX = 1_000;
    private static final int SHOWN_MAX = 5;
    private static final int PATTERNS_MAX = 50;
    private static final int TIMEOUT_SECONDS = 1;

    /** The URLs already checked, as hash codes because they may contain passwords. */
    private static final Set<Integer> LOOKED = ConcurrentHashMap.newKeySet();

    private LocalSequences() {}

    /** Returns a warning if the database has sequences with listed names, otherwise null. */
    public static @Nullable SQLWarning warning(Connection database, Router router, RoutingUrl url) {
        int key = 31 * url.realUrl().hashCode() + url.sequences().hashCode();
        if (LOOKED.size() >= URLS_MAX || !LOOKED.add(key)) {
            return null;
        }
        List<String> found = find(database, router);
        if (found.isEmpty()) {
            return null;
        }
        String more =
                found.size() > SHOWN_MAX ? " and " + (found.size() - SHOWN_MAX) + " more" : "";
        String text =
                "the database has local sequences whose names match nextval.sequences: "
                        + String.join(", ", found.subList(0, Math.min(found.size(), SHOWN_MAX)))
                        + more
                        + ". Column defaults, triggers and functions still draw from these"
                        + " sequences instead of the cluster. Once all applications use the"
                        + " cluster, remove those defaults and calls, then rename or drop the"
                        + " local sequences through the database's own URL";
        LOG.warning(text);
        return new SQLWarning(text, "01000");
    }

    private static List<String> find(Connection database, Router router) {
        try {
            return query(database, router);
        } catch (SQLException e) {
            LOG.log(Level.FINE, "cannot list the sequences of the database", e);
            return List.of();
        }
    }

    private static List<String> query(Connection database, Router router) throws SQLException {
        List<String> patterns = router.listed().likePatterns();
        if (patterns.size() > PATTERNS_MAX) {
            patterns = List.of("%");
        }
        Catalog catalog = Catalog.of(router.vendor());
        String like = "lower(" + catalog.name + ") LIKE ? ESCAPE '!'";
        String sql =
                catalog.query
                        + " AND ("
                        + String.join(" OR ", Collections.nCopies(patterns.size(), like))
                        + ')';
        List<String> found = new ArrayList<>();
        try (PreparedStatement query = database.prepareStatement(sql)) {
            query.setQueryTimeout(TIMEOUT_SECONDS);
            query.setMaxRows(ROWS_MAX);
            for (int i = 0; i < patterns.size(); i++) {
                query.setString(i + 1, patterns.get(i));
            }
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    String schema = rows.getString(1);
                    String name = rows.getString(2);
                    if (isListed(schema, name, router)) {
                        found.add(schema + '.' + name);
                    }
                }
            }
        } finally {
            if (!database.getAutoCommit()) {
                database.rollback();
            }
        }
        return found;
    }

    private static boolean isListed(String schema, String name, Router router) {
        Vendor vendor = router.vendor();
        return router.listed().find(vendor.fold(schema, true), vendor.fold(name, true)) != null;
    }

    /** A query for the schemas and names of sequences, and its name column. */
    private record Catalog(String query, String name) {
        static Catalog of(Vendor vendor) {
            return switch (vendor) {
                case POSTGRESQL ->
                        new Catalog(
                                "SELECT n.nspname, c.relname FROM pg_catalog.pg_class c"
                                        + " JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
                                        + " WHERE c.relkind = 'S' AND n.nspname NOT LIKE 'pg!_%'"
                                        + " ESCAPE '!'",
                                "c.relname");
                case MARIADB ->
                        new Catalog(
                                "SELECT table_schema, table_name FROM information_schema.tables"
                                        + " WHERE table_schema = database()"
                                        + " AND table_type = 'SEQUENCE'",
                                "table_name");
                case ORACLE ->
                        new Catalog(
                                "SELECT sequence_owner, sequence_name FROM all_sequences WHERE"
                                        + " sequence_owner = sys_context('USERENV', 'CURRENT_SCHEMA')",
                                "sequence_name");
                case SQLSERVER ->
                        new Catalog(
                                "SELECT schema_name(schema_id), name FROM sys.sequences WHERE 1 = 1",
                                "name");
                case H2, NEXTVAL, OTHER ->
                        new Catalog(
                                "SELECT sequence_schema, sequence_name"
                                        + " FROM information_schema.sequences WHERE 1 = 1",
                                "sequence_name");
            };
        }
    }
}
