package io.nextval.server.cli.console;

import io.nextval.sql.model.Identifier;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites {@code SHOW SEQUENCES} of a whole schema as a query for {@link PagedRows}. The server
 * returns all rows of the original statement at once, which takes a second for 100,000 rows.
 *
 * @param schema null for the session's current schema
 */
record ShowSequences(@Nullable String schema) {
    private static final Pattern TEXT =
            Pattern.compile(
                    "\\s*SHOW\\s+SEQUENCES(?:\\s+FROM\\s+(?:([a-z_][a-z_0-9]*)|\"([^\"]+)\"))?[\\s;]*",
                    Pattern.CASE_INSENSITIVE);

    /** Null if the text is another statement, or one that lists only some. */
    static @Nullable ShowSequences of(String text) {
        Matcher words = TEXT.matcher(text);
        if (!words.matches()) {
            return null;
        }
        String bare = words.group(1);
        return new ShowSequences(bare == null ? words.group(2) : Identifier.fold(bare));
    }

    /**
     * Builds the query from the columns that the server reports, because the server may be older or
     * newer than this console.
     *
     * @return a query that ends with a condition on the schema
     */
    String query(Statement statement) throws SQLException {
        StringJoiner columns = new StringJoiner(", ");
        try (ResultSet none = statement.executeQuery("SHOW SEQUENCES LIKE ''")) {
            ResultSetMetaData described = none.getMetaData();
            for (int i = 1; i <= described.getColumnCount(); i++) {
                columns.add(described.getColumnLabel(i));
            }
        }
        return "SELECT " + columns + " FROM nextval.sequences WHERE schema = ?";
    }
}
