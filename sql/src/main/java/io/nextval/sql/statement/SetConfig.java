package io.nextval.sql.statement;

import io.nextval.sql.error.SqlException;

import org.jspecify.annotations.Nullable;

/**
 * {@code SELECT set_config('name', 'value', false)}: SET as a query, which gives the value back.
 *
 * @param label of its column
 * @param name the variable, in lower case
 * @param value as specified; null for its default
 */
public record SetConfig(String label, String name, @Nullable String value) implements Statement {
    /** What PostgreSQL calls it, and its column unless there is an alias. */
    public static final String FUNCTION = "set_config";

    /** Returns what it does to the session. */
    public SessionAction action() throws SqlException {
        String set =
                value != null && name.equals(SessionAction.SEARCH_PATH)
                        ? SearchPath.first(value)
                        : value;
        return new SessionAction(SessionAction.Kind.SET, name, set);
    }
}
