package io.nextval.numbering.sql.catalog;

import static java.util.Objects.requireNonNullElse;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.numbering.sql.columns.TableName;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The queries that read a {@link TableCatalog}. None reads a row of the table. One thread. */
record CatalogQueries(Connection connection, String product, TableName table) {
    private static final String POSTGRES_INDEXES =
            """
            WITH RECURSIVE tree (oid, depth) AS (SELECT CAST(to_regclass(?) AS oid), 0 UNION ALL \
            SELECT h.inhrelid, depth + 1 FROM tree JOIN pg_inherits h ON h.inhparent = tree.oid \
            JOIN pg_class p ON p.oid = tree.oid AND p.relkind = 'p') \
            SELECT c.oid, n.nspname, c.relname, c.relkind, row_security_active(c.oid) AS policy, \
            x.relname AS index_name, i.indisunique, i.indisvalid, \
            pg_get_indexdef(i.indexrelid, k, true) AS part, pg_get_expr(i.indpred, i.indrelid) AS predicate, \
            strpos(pg_get_indexdef(i.indexrelid), 'NULLS NOT DISTINCT') > 0 AS equates \
            FROM tree JOIN pg_class c ON c.oid = tree.oid JOIN pg_namespace n ON n.oid = c.relnamespace \
            LEFT JOIN pg_index i ON i.indrelid = c.oid LEFT JOIN pg_class x ON x.oid = i.indexrelid \
            LEFT JOIN LATERAL generate_series(1, i.indnkeyatts) k ON true \
            ORDER BY depth, c.relname, x.relname, k""";
    private static final String POSTGRES_FIELDS =
            """
            SELECT attname AS name, format_type(atttypid, atttypmod) AS type, NOT attnotnull AS nullable, \
            pg_get_expr(adbin, adrelid) AS initial, atthasdef AS defaulted, CASE WHEN attgenerated <> '' THEN pg_get_expr(adbin, adrelid) END AS expression \
            FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum \
            WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped ORDER BY attnum""";
    private static final String MYSQL_TABLE =
            " WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ?";
    private static final String MYSQL_FIELDS =
            """
            SELECT column_name AS name, column_type AS type, is_nullable = 'YES' AS nullable, \
            column_default AS initial, COALESCE(column_default, 'NULL') <> 'NULL' AS defaulted, generation_expression AS expression \
            FROM information_schema.columns"""
                    + MYSQL_TABLE
                    + " ORDER BY ordinal_position";
    private static final String SQLITE_FIELDS =
            """
            SELECT name, type, NOT "notnull" AND NOT pk AS nullable, \
            dflt_value AS initial, upper(coalesce(dflt_value, 'NULL')) <> 'NULL' AS defaulted FROM pragma_table_xinfo(?)""";
    private static final String SQLITE_INDEXES =
            """
            SELECT l.name AS index_name, l."unique" AS is_unique, c.name AS column_name, m.sql \
            FROM pragma_index_list(?) l JOIN pragma_index_info(l.name) c \
            LEFT JOIN sqlite_master m ON m.type = 'index' AND m.name = l.name ORDER BY l.name, c.seqno""";
    private static final Pattern SQLITE_INDEX =
            Pattern.compile("(?is)[^(]*+\\((.*?)\\)\\s*(?:WHERE\\b(.*))?");

    /** The cells of a result row, by their labels in lower case. NULL reads as an empty text. */
    private record Row(Map<String, String> cells) {
        String text(String label) {
            return cells.getOrDefault(label, "");
        }

        boolean is(String label) {
            return text(label).matches("t|true|1");
        }
    }

    @Nullable TableCatalog postgres() throws SQLException {
        List<List<Row>> tree = grouped(query(POSTGRES_INDEXES, table.sql()), "oid");
        if (tree.isEmpty()) {
            return null;
        }
        Row own = tree.get(0).get(0);
        return new TableCatalog(
                product,
                !own.text("relkind").matches("[rp]"),
                own.is("policy"),
                fields(query(POSTGRES_FIELDS, table.sql())),
                postgresRelation(tree.get(0)),
                own.text("relkind").equals("p"),
                tree.stream()
                        .skip(1)
                        .filter(rows -> rows.get(0).text("relkind").equals("r"))
                        .map(CatalogQueries::postgresRelation)
                        .toList());
    }

    private static Relation postgresRelation(List<Row> rows) {
        List<Index> indexes = new ArrayList<>();
        for (List<Row> parts : grouped(rows, "index_name")) {
            Row first = parts.get(0);
            indexes.add(
                    new Index(
                            first.text("index_name"),
                            first.is("indisunique"),
                            first.is("indisvalid"),
                            parts.stream().map(row -> row.text("part")).toList(),
                            first.text("predicate"),
                            first.is("equates")));
        }
        return new Relation(rows.get(0).text("nspname"), rows.get(0).text("relname"), indexes);
    }

    @Nullable TableCatalog mySql() throws SQLException {
        List<Row> own =
                query(
                        "SELECT table_type FROM information_schema.tables" + MYSQL_TABLE,
                        table.schema(),
                        table.name());
        if (own.isEmpty()) {
            return null;
        }
        // Only MySQL 8 has the column expression.
        List<Row> rows =
                query(
                        "SELECT * FROM information_schema.statistics"
                                + MYSQL_TABLE
                                + " ORDER BY index_name, seq_in_index",
                        table.schema(),
                        table.name());
        List<Index> indexes = new ArrayList<>();
        for (List<Row> parts : grouped(rows, "index_name")) {
            indexes.add(
                    new Index(
                            parts.get(0).text("index_name"),
                            !parts.get(0).is("non_unique"),
                            true,
                            parts(parts, "`", this::expression),
                            "",
                            false));
        }
        return plain(
                own.get(0).text("table_type").contains("VIEW"),
                query(MYSQL_FIELDS, table.schema(), table.name()),
                indexes);
    }

    @Nullable TableCatalog sqlite() throws SQLException {
        List<Row> own =
                query(
                        "SELECT type FROM sqlite_master WHERE type IN ('table', 'view') AND lower(name) = lower(?)",
                        table.name());
        if (own.isEmpty()) {
            return null;
        }
        List<Index> indexes = new ArrayList<>();
        for (List<Row> parts : grouped(query(SQLITE_INDEXES, table.name()), "index_name")) {
            // The catalog has an index's expressions only as part of its statement.
            Matcher sql = SQLITE_INDEX.matcher(parts.get(0).text("sql").strip());
            boolean isRead = sql.matches();
            indexes.add(
                    new Index(
                            parts.get(0).text("index_name"),
                            parts.get(0).is("is_unique"),
                            true,
                            parts(parts, "\"", row -> isRead ? '(' + sql.group(1) + ')' : ""),
                            isRead ? requireNonNullElse(sql.group(2), "") : "",
                            false));
        }
        return plain(
                own.get(0).text("type").equals("view"),
                query(SQLITE_FIELDS, table.name()),
                indexes);
    }

    private TableCatalog plain(boolean isView, List<Row> columns, List<Index> indexes) {
        Relation relation = new Relation(table.schema(), table.name(), indexes);
        return new TableCatalog(
                product, isView, false, fields(columns), relation, false, List.of());
    }

    private static List<String> parts(
            List<Row> rows, String quote, Function<Row, String> otherwise) {
        return rows.stream()
                .map(
                        row ->
                                row.text("column_name").isEmpty()
                                        ? otherwise.apply(row)
                                        : SqlQuotes.identifier(row.text("column_name"), quote))
                .toList();
    }

    private List<Field> fields(List<Row> rows) {
        return rows.stream()
                .map(
                        row ->
                                new Field(
                                        row.text("name"),
                                        row.text("type").toLowerCase(Locale.ROOT),
                                        row.is("nullable"),
                                        row.is("defaulted") ? row.text("initial") : null,
                                        expression(row).isEmpty() ? null : expression(row)))
                .toList();
    }

    /** MySQL shows the quotes of its literals escaped. */
    private String expression(Row row) {
        String text = row.text("expression");
        return product.equals("PostgreSQL") ? text : text.replace("\\'", "'");
    }

    private static List<List<Row>> grouped(List<Row> rows, String label) {
        return List.copyOf(
                rows.stream()
                        .filter(row -> !row.text(label).isEmpty())
                        .collect(
                                Collectors.groupingBy(
                                        row -> row.text(label),
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values());
    }

    private List<Row> query(String sql, @Nullable Object... values) throws SQLException {
        return Jdbc.list(connection, sql, CatalogQueries::row, values);
    }

    private static Row row(ResultSet row) throws SQLException {
        Map<String, String> cells = new HashMap<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            cells.put(
                    row.getMetaData().getColumnLabel(i).toLowerCase(Locale.ROOT),
                    requireNonNullElse(row.getString(i), ""));
        }
        return new Row(cells);
    }
}
