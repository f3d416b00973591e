package io.nextval.routing.database;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.routing.text.NumberedText;
import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.RoutingErrors;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects set-returning functions such as {@code unnest}, which would copy a drawn number into
 * several rows. Each connection looks up a function in PostgreSQL's catalog when it first appears
 * next to a sequence call.
 */
public final class RowFunctions {
    private static final int KNOWN_MAX = 1_000;

    /** Common set-returning functions, for databases whose catalog is not queried. */
    private static final Set<String> USUAL =
            Set.of("unnest", "generate_series", "explode", "posexplode", "flatten");

    private final Vendor vendor;
    private final Set<String> ofOneRow = ConcurrentHashMap.newKeySet();

    public RowFunctions(Vendor vendor) {
        this.vendor = vendor;
    }

    /** Rejects a statement in which a set-returning function would repeat a number. */
    public void check(NumberedText text, Connection database) throws SQLException {
        if (ofOneRow.containsAll(text.beside())) {
            return;
        }
        List<String> names = List.copyOf(text.beside());
        if (vendor == Vendor.POSTGRESQL) {
            ask(text, names, database);
        }
        for (String name : names) {
            if (vendor != Vendor.POSTGRESQL && USUAL.contains(name)) {
                throw RoutingErrors.repeated(text.firstSequence(), name);
            }
        }
        if (ofOneRow.size() + names.size() > KNOWN_MAX) {
            ofOneRow.clear();
        }
        ofOneRow.addAll(names);
    }

    private static void ask(NumberedText text, List<String> names, Connection database)
            throws SQLException {
        String sql =
                "SELECT proname FROM pg_catalog.pg_proc WHERE proretset AND proname IN ("
                        + String.join(", ", Collections.nCopies(names.size(), "?"))
                        + ')';
        String function = Jdbc.first(database, sql, row -> row.getString(1), names.toArray());
        if (function != null) {
            throw RoutingErrors.repeated(text.firstSequence(), function);
        }
    }
}
