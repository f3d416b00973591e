package io.nextval.routing.url;

/** A sequence of the cluster. */
public record GlobalName(String schema, String name) {
    /** Returns the qualified name as quoted SQL identifiers. */
    public String quoted() {
        return quoted(schema) + '.' + quoted(name);
    }

    /** Returns the qualified name as a string literal, for a sequence function. */
    public String literal() {
        return '\'' + quoted().replace("'", "''") + '\'';
    }

    /** Returns an identifier in quotes. */
    public static String quoted(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    @Override
    public String toString() {
        return schema + '.' + name;
    }
}
