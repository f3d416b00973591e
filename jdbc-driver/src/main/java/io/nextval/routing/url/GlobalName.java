package io.nextval.routing.url;

import io.nextval.rules.SqlQuotes;

/** A sequence of the cluster. */
public record GlobalName(String schema, String name) {
    /** Returns the qualified name as quoted SQL identifiers. */
    public String quoted() {
        return SqlQuotes.identifier(schema) + '.' + SqlQuotes.identifier(name);
    }

    /** Returns the qualified name as a string literal, for a sequence function. */
    public String literal() {
        return SqlQuotes.literal(quoted());
    }

    @Override
    public String toString() {
        return schema + '.' + name;
    }
}
