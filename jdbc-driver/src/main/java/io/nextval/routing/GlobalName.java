package io.nextval.routing;

/** A sequence of the cluster. */
public record GlobalName(String schema, String name) {
    /** Returns schema and name as SQL has them, in quotes. */
    public String quoted() {
        return quoted(schema) + '.' + quoted(name);
    }

    /** The name as the text that a function takes, with its quotes. */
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
