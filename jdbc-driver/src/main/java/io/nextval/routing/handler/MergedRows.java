package io.nextval.routing.handler;

import io.nextval.routing.text.Router;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.RoutingErrors;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A forward-only result set with the database's catalog rows, followed by the cluster's rows for
 * listed sequences. It has the database's columns; those that the cluster lacks are NULL in the
 * cluster's rows.
 */
final class MergedRows extends Handler {
    /**
     * Determines how the cluster's rows are filtered and shown.
     *
     * @param catalog the database's catalog, which replaces the cluster's
     * @param schema the connection's current schema, which replaces {@code nextval.schema}
     * @param wanted the schemas whose cluster rows are included; empty for all
     */
    record View(
            Router router, @Nullable String catalog, @Nullable String schema, Set<String> wanted) {}

    private final @Nullable ResultSet local;
    private final ResultSet global;
    private final boolean hasGlobal;
    private final Router router;
    private final View view;
    private final Map<String, Integer> globalColumns;
    private boolean inGlobal;
    private boolean missing;
    private int row;

    private MergedRows(@Nullable ResultSet local, @Nullable ResultSet global, View view)
            throws SQLException {
        this.local = local;
        this.hasGlobal = global != null;
        this.global = global != null ? global : Objects.requireNonNull(local);
        this.view = view;
        this.router = view.router;
        this.globalColumns = labels(this.global);
    }

    /** Without rows of the cluster, the result has the database's rows of local sequences. */
    static ResultSet of(@Nullable ResultSet local, @Nullable ResultSet global, View view)
            throws SQLException {
        return proxy(ResultSet.class, new MergedRows(local, global, view));
    }

    @Override
    Object real() {
        return metaSource();
    }

    @Override
    @Nullable Object handle(Object proxy, Method method, Object @Nullable [] args)
            throws Throwable {
        String name = method.getName();
        switch (name) {
            case "next" -> {
                return next();
            }
            case "close" -> {
                global.close();
                if (local != null) {
                    local.close();
                }
                return null;
            }
            case "getRow" -> {
                return row;
            }
            case "isBeforeFirst" -> {
                return row == 0;
            }
            case "wasNull" -> {
                return inGlobal ? missing || global.wasNull() : current().wasNull();
            }
            case "getMetaData", "findColumn", "isClosed", "getType", "getConcurrency" -> {
                return call(metaSource(), method, args);
            }
            case "getHoldability",
                    "getFetchSize",
                    "setFetchSize",
                    "getWarnings",
                    "clearWarnings" -> {
                return call(metaSource(), method, args);
            }
            default -> {
                Object column = first(args);
                if (args == null || column == null || !name.startsWith("get")) {
                    throw RoutingErrors.unsupported("ResultSet." + name + " on a merged catalog");
                }
                return inGlobal && local != null
                        ? global(method, args, label(column))
                        : named(call(current(), method, args), label(column));
            }
        }
    }

    private boolean next() throws SQLException {
        if (!inGlobal && local != null) {
            while (local.next()) {
                if (!isReplaced(local)) {
                    row++;
                    return true;
                }
            }
        }
        inGlobal = true;
        while (hasGlobal && global.next()) {
            if (isListed()) {
                row++;
                return true;
            }
        }
        row = 0;
        return false;
    }

    /** Returns whether a database row describes a sequence that the cluster serves. */
    private boolean isReplaced(ResultSet rows) throws SQLException {
        Map<String, Integer> columns = labels(rows);
        Integer name = nameColumn(columns);
        if (name == null) {
            return false;
        }
        Integer type = columns.get("table_type");
        Integer schema = columns.get("sequence_schema");
        String text = rows.getString(name);
        boolean sequence = type == null || "SEQUENCE".equalsIgnoreCase(rows.getString(type));
        return sequence
                && text != null
                && listed(schema == null ? null : rows.getString(schema), text);
    }

    private boolean listed(@Nullable String schema, String name) {
        Vendor naming = router.naming();
        String qualifier = schema == null ? null : naming.fold(schema, true);
        return router.listed().find(qualifier, naming.fold(name, true)) != null;
    }

    private boolean isListed() throws SQLException {
        Integer name = nameColumn(globalColumns);
        if (name == null) {
            return true;
        }
        String text = global.getString(name);
        Integer schema = globalColumns.get("sequence_schema");
        schema = schema == null ? globalColumns.get("schemaname") : schema;
        schema = schema == null ? globalColumns.get("table_schem") : schema;
        if (schema == null) {
            return text != null && router.listed().find(null, text) != null;
        }
        String found = global.getString(schema);
        return text != null
                && found != null
                && (view.wanted.isEmpty() || view.wanted.contains(schema(found)))
                && router.listed().contains(new GlobalName(found, text));
    }

    private static @Nullable Integer nameColumn(Map<String, Integer> columns) {
        for (String label : new String[] {"sequence_name", "sequencename", "table_name", "name"}) {
            Integer column = columns.get(label);
            if (column != null) {
                return column;
            }
        }
        return null;
    }

    /** Reads the cluster's value for a column of the database's result. */
    private @Nullable Object global(Method method, Object[] args, String label) throws Throwable {
        Integer column = globalColumns.get(label);
        missing = column == null;
        if (column == null) {
            return nothing(method.getReturnType());
        }
        Object[] moved = args.clone();
        moved[0] = global.getMetaData().getColumnLabel(column);
        Method byLabel =
                ResultSet.class.getMethod(method.getName(), labelled(method.getParameterTypes()));
        return named(call(global, byLabel, moved), label);
    }

    private static Class<?>[] labelled(Class<?>[] types) {
        Class<?>[] changed = types.clone();
        changed[0] = String.class;
        return changed;
    }

    /** Returns the cluster's label for a column. */
    private String label(Object column) throws SQLException {
        String label =
                column instanceof Integer index
                        ? metaSource().getMetaData().getColumnLabel(index)
                        : column.toString();
        String lower = label.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "sequence_owner" -> "sequence_schema";
            case "min_value" -> "minimum_value";
            case "max_value" -> "maximum_value";
            case "increment_by" -> globalColumns.containsKey(lower) ? lower : "increment";
            default -> lower;
        };
    }

    /** Translates a catalog, schema or sequence name in a cluster row to the database's form. */
    private @Nullable Object named(@Nullable Object value, String label) {
        if (!inGlobal || !(value instanceof String text)) {
            return value;
        }
        return switch (label) {
            case "sequence_catalog", "table_cat" -> view.catalog == null ? text : view.catalog;
            case "sequence_schema", "schemaname", "table_schem" -> schema(text);
            case "sequence_name", "sequencename", "table_name", "name" ->
                    router.naming().stored(text);
            default -> text;
        };
    }

    private String schema(String global) {
        return view.schema != null && global.equals(router.listed().clusterSchema())
                ? view.schema
                : router.naming().stored(global);
    }

    private static @Nullable Object nothing(Class<?> type) {
        if (!type.isPrimitive()) {
            return null;
        }
        if (type == boolean.class) {
            return false;
        }
        if (type == long.class) {
            return 0L;
        }
        if (type == double.class) {
            return 0.0;
        }
        if (type == float.class) {
            return 0.0f;
        }
        if (type == short.class) {
            return (short) 0;
        }
        return type == byte.class ? (Object) (byte) 0 : (Object) 0;
    }

    private ResultSet current() {
        return inGlobal || local == null ? global : local;
    }

    private ResultSet metaSource() {
        return local == null ? global : local;
    }

    private static Map<String, Integer> labels(ResultSet rows) throws SQLException {
        ResultSetMetaData metaData = rows.getMetaData();
        Map<String, Integer> labels = new HashMap<>();
        for (int i = metaData.getColumnCount(); i >= 1; i--) {
            labels.put(metaData.getColumnLabel(i).toLowerCase(Locale.ROOT), i);
        }
        return labels;
    }
}
