package io.nextval.sql.statement;

import io.nextval.rules.SearchPath;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.util.List;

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
                        ? firstSchema(value)
                        : value;
        return new SessionAction(SessionAction.Kind.SET, name, set);
    }

    /**
     * Returns the only schema that a server searches; empty if the path has none. Of a malformed
     * list, that is the text before the first comma.
     *
     * @throws SqlException 42622 if the name is too long
     */
    private static String firstSchema(String path) throws SqlException {
        List<String> names = SearchPath.names(path);
        if (names == null) {
            names = List.of(Identifier.fold(path.split(",", 2)[0].strip()));
        }
        return names.isEmpty() ? "" : Identifier.checkLength(names.get(0), 0);
    }
}
