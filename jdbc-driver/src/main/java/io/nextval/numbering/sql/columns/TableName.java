package io.nextval.numbering.sql.columns;

import org.jspecify.annotations.Nullable;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a table, as a description has it.
 *
 * @param sql the whole name, as it was written
 * @param schema without quotes; null if the name has none
 * @param name without quotes
 */
public record TableName(String sql, @Nullable String schema, String name) {
    private static final String WORD = "[\\w$\\p{L}\\p{M}\\p{N}]+";
    private static final String PART = "(?:" + WORD + "|\"[^\"]+\"|`[^`]+`|\\[[^]]+])";
    private static final Pattern TABLE = Pattern.compile("(?:(" + PART + ")\\.)*(" + PART + ")");

    /** Returns null if the table is an expression. */
    public static @Nullable TableName parse(String table) {
        Matcher parts = TABLE.matcher(table.strip());
        return parts.matches()
                ? new TableName(
                        parts.group(),
                        parts.group(1) == null ? null : bare(parts.group(1)),
                        bare(parts.group(2)))
                : null;
    }

    private static String bare(String part) {
        return part.matches(WORD) ? part : part.substring(1, part.length() - 1);
    }
}
