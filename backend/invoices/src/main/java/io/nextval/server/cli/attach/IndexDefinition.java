package io.nextval.server.cli.attach;

import java.util.List;

/**
 * An index that the numbering needs.
 *
 * @param parts columns and expressions, as SQL
 * @param predicate selects its rows; empty for all
 * @param isPlain whether its parts are columns, and it could do without its predicate
 */
record IndexDefinition(boolean isUnique, List<String> parts, String predicate, boolean isPlain) {
    /** The statement in the syntax of PostgreSQL and SQLite. */
    String create(String name, String table) {
        String create = isUnique ? "CREATE UNIQUE INDEX " : "CREATE INDEX ";
        String where = predicate.isEmpty() ? "" : " WHERE " + predicate;
        return create + name + " ON " + table + " (" + String.join(", ", parts) + ')' + where;
    }
}
