package io.nextval.routing.handler;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A result set that the driver advanced to check for a second row. To the application, its cursor
 * is still before the first row.
 */
final class CountedRows extends Handler {
    private final ResultSet real;
    private final boolean first;
    private boolean started;

    private CountedRows(ResultSet real, boolean first) {
        this.real = real;
        this.first = first;
    }

    /** Returns the result set positioned before its first row, or null if it has several rows. */
    static @Nullable ResultSet ofOne(ResultSet rows) throws SQLException {
        boolean first = rows.next();
        if (first && !rows.isLast()) {
            return null;
        }
        if (rows.getType() != ResultSet.TYPE_FORWARD_ONLY) {
            rows.beforeFirst();
            return rows;
        }
        return proxy(ResultSet.class, new CountedRows(rows, first));
    }

    @Override
    Object real() {
        return real;
    }

    @Override
    @Nullable Object handle(Object proxy, Method method, Object @Nullable [] args)
            throws Throwable {
        if (!started) {
            switch (method.getName()) {
                case "next" -> {
                    started = true;
                    return first;
                }
                case "isBeforeFirst" -> {
                    return first;
                }
                case "isFirst", "isLast", "isAfterLast" -> {
                    return false;
                }
                case "getRow" -> {
                    return 0;
                }
                default -> {}
            }
        }
        return call(real, method, args);
    }
}
