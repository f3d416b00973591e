package io.nextval.numbering;

import static java.util.Objects.requireNonNullElse;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.rules.SearchPath;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * A sequence's name as an application gives it, folded as SQL does, perhaps with places for the
 * tenant. An empty schema is the connection's own.
 */
public record SequenceName(String schema, String name) {
    private static final String TENANT = "{tenant}";

    /**
     * Reads a schema and a name. The message of an IllegalArgumentException begins with {@code
     * where}.
     */
    public static SequenceName of(String schema, String name, String where) {
        if (name.isBlank()) {
            throw new IllegalArgumentException(where + ": the sequence's name is empty");
        }
        return new SequenceName(
                schema.isBlank() ? "" : folded(schema, "schema", where),
                folded(name, "name", where));
    }

    /** Whether the tenant is part of it. */
    public boolean hasTenant() {
        return schema.contains(TENANT) || name.contains(TENANT);
    }

    /** With this tenant's identifier, exactly as it is, in the places for it. */
    public SequenceName withTenant(String tenant) {
        return new SequenceName(schema.replace(TENANT, tenant), name.replace(TENANT, tenant));
    }

    /**
     * The tenant whose sequence has that name; null if there is none. Any schema fits an empty one.
     */
    public @Nullable String tenantOf(SequenceName actual) {
        String pattern = schema + '\0' + name;
        String text = (schema.isEmpty() ? "" : actual.schema) + '\0' + actual.name;
        int start = pattern.indexOf(TENANT);
        for (int end = start + 1; end <= text.length(); end++) {
            if (pattern.replace(TENANT, text.substring(start, end)).equals(text)) {
                return text.substring(start, end);
            }
        }
        return null;
    }

    /** Returns the name as a statement has it. */
    public String sql() {
        return schema.isEmpty()
                ? SqlQuotes.identifier(name)
                : SqlQuotes.identifier(schema) + '.' + SqlQuotes.identifier(name);
    }

    /** Returns the name for display, quoted only where necessary. */
    public String readable() {
        return schema.isEmpty() ? plain(name) : plain(schema) + '.' + plain(name);
    }

    /** Returns the name as the text that {@code nextval} takes. */
    public String literal() {
        return SqlQuotes.literal(sql());
    }

    /** Returns the schemas in which a draw on this connection looks for the sequence, in order. */
    public List<String> schemas(Connection connection) throws SQLException {
        if (!schema.isEmpty()) {
            return List.of(schema);
        }
        String path = Jdbc.one(connection, "SHOW search_path", row -> row.getString(1));
        return requireNonNullElse(SearchPath.of(path), List.of(connection.getSchema()));
    }

    public String schemaSql() {
        return SqlQuotes.identifier(schema);
    }

    @Override
    public String toString() {
        return schema.isEmpty() ? name : schema + '.' + name;
    }

    private static String folded(String text, String what, String where) {
        String trimmed = text.strip();
        if (trimmed.length() > 2 && trimmed.startsWith("\"") && trimmed.endsWith("\"")) {
            return SqlQuotes.unquoted(trimmed);
        }
        if (trimmed.indexOf('.') >= 0 || trimmed.indexOf('"') >= 0) {
            throw new IllegalArgumentException(
                    where
                            + ": the sequence's "
                            + what
                            + " '"
                            + text
                            + "' contains a dot or a quote; specify the schema with schema ="
                            + " \"...\", or enclose the name in double quotes");
        }
        return trimmed.toLowerCase(Locale.ROOT);
    }

    private static String plain(String name) {
        return name.matches("[a-z_][a-z0-9_]*") ? name : SqlQuotes.identifier(name);
    }
}
