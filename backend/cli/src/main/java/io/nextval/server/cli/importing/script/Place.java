package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The qualified name of a table, sequence or column in a file.
 *
 * @param parts database, schema and object, the first two empty if unknown
 * @param column null for a table or a sequence
 */
record Place(List<String> parts, @Nullable String column) {
    String database() {
        return parts.get(0);
    }

    String schema() {
        return parts.get(1);
    }

    String object() {
        return parts.get(2);
    }

    Place withSchema(String name) {
        return new Place(List.of(database(), name, object()), column);
    }

    /** Another object in the same schema. */
    Place withObject(String name) {
        return new Place(List.of(database(), schema(), name), null);
    }

    Place withColumn(String name) {
        return new Place(parts, name);
    }

    /** Normalises the name for comparison. */
    Place key(Dialect dialect) {
        return new Place(
                parts.stream().map(dialect::key).toList(),
                column == null ? null : dialect.key(column));
    }
}
