package io.nextval.numbering.sql.catalog;

import io.nextval.numbering.sql.columns.TableName;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the catalog of PostgreSQL, MySQL, MariaDB or SQLite says about one table. Immutable.
 *
 * @param product as JDBC names it
 * @param hasPolicy whether row-level security applies to the connection's user
 * @param partitions the leaves of a partitioned table in PostgreSQL
 */
public record TableCatalog(
        String product,
        boolean isView,
        boolean hasPolicy,
        List<Field> fields,
        Relation relation,
        boolean isPartitioned,
        List<Relation> partitions) {

    private static final String NAME =
            "\"(?:[^\"]|\"\")++\"|`(?:[^`]|``)++`|[\\p{L}_][\\p{L}\\d_$]*+";

    /** PostgreSQL folds no other letters. */
    private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");

    /** Group 1 is a name, unless it is in a literal, or names a type or a function. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?i)'(?:[^']|'')*+'|::\\w++(?: with\\w*+ time zone)?|at time zone|\\w++\\(|("
                            + NAME
                            + ")");

    /**
     * A column.
     *
     * @param name without quotes
     * @param type in lower case, with its length
     * @param initial its default, as the catalog shows it; null if it has none
     * @param expression that of a generated column; null for any other, and in SQLite
     */
    public record Field(
            String name,
            String type,
            boolean isNullable,
            @Nullable String initial,
            @Nullable String expression) {
        public boolean hasDefault() {
            return initial != null;
        }

        public boolean isText() {
            return type.matches(".*(char|text|clob).*");
        }
    }

    /**
     * An index.
     *
     * @param parts its columns and expressions, as SQL
     * @param predicate empty unless it is partial
     * @param equatesNulls whether it is NULLS NOT DISTINCT
     */
    public record Index(
            String name,
            boolean isUnique,
            boolean isValid,
            List<String> parts,
            String predicate,
            boolean equatesNulls) {}

    /**
     * A table or a partition, with its indexes.
     *
     * @param schema without quotes; null for the connection's own
     * @param name without quotes
     */
    public record Relation(@Nullable String schema, String name, List<Index> indexes) {}

    /** Returns null for another database, for an expression, and for a table that is not found. */
    public static @Nullable TableCatalog read(Connection connection, String table)
            throws SQLException {
        TableName name = TableName.parse(table);
        if (name == null) {
            return null;
        }
        String product = connection.getMetaData().getDatabaseProductName();
        CatalogQueries queries = new CatalogQueries(connection, product, name);
        return switch (product) {
            case "PostgreSQL" -> queries.postgres();
            case "MySQL", "MariaDB" -> queries.mySql();
            case "SQLite" -> queries.sqlite();
            default -> null;
        };
    }

    /** The relations that hold the rows. */
    public List<Relation> leaves() {
        return isPartitioned ? partitions : List.of(relation);
    }

    /** Returns the name that the database stores for this SQL; null if it is not a single name. */
    public @Nullable String storedName(String sql) {
        if (product.equals("SQLite") && sql.matches("\\[[^]]+]")) {
            return sql.substring(1, sql.length() - 1);
        } else if (!sql.matches(NAME)) {
            return null;
        }
        if (sql.substring(0, 1).matches("[\"`]")) {
            return SqlQuotes.unquoted(sql);
        }
        return product.equals("PostgreSQL")
                ? CAPITALS.matcher(sql).replaceAll(part -> part.group().toLowerCase(Locale.ROOT))
                : sql;
    }

    /** Returns the column that this SQL names; null for an expression or an unknown name. */
    public @Nullable Field field(String sql) {
        String name = storedName(sql);
        boolean ignoresCase = !product.equals("PostgreSQL");
        return fields.stream()
                .filter(
                        each ->
                                ignoresCase
                                        ? each.name.equalsIgnoreCase(name)
                                        : each.name.equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the columns that an expression names. */
    public Set<Field> mentioned(String sql) {
        Set<Field> found = new LinkedHashSet<>();
        for (Matcher token = TOKEN.matcher(sql); token.find(); ) {
            Field field = token.group(1) == null ? null : field(token.group(1));
            if (field != null) {
                found.add(field);
            }
        }
        return found;
    }

    /** Returns an expression in which a generated column's own expression takes its place. */
    public String inlined(String sql, Field generated) {
        StringBuilder text = new StringBuilder();
        int end = 0;
        for (Matcher token = TOKEN.matcher(sql); token.find(); ) {
            if (token.group(1) != null && generated.equals(field(token.group(1)))) {
                text.append(
                        sql.substring(end, token.start()).replaceFirst("(?:" + NAME + ")\\.$", ""));
                text.append("(CAST(%s AS %s))".formatted(generated.expression, generated.type));
                end = token.end();
            }
        }
        return text + sql.substring(end);
    }

    /** Returns an expression, followed by those of the generated columns that it names. */
    public String expanded(String sql) {
        List<String> texts = new ArrayList<>(List.of(sql));
        for (Field field : mentioned(sql)) {
            if (field.expression != null) {
                texts.add(field.expression);
            }
        }
        return String.join(" ", texts);
    }
}
