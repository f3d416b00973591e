package io.nextval.server.cli.importing.source;

import io.nextval.server.cli.ids.ColumnRange;
import io.nextval.server.cli.ids.LocalCatalog;
import io.nextval.server.cli.ids.RangeRecord;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * PostgreSQL, 10 and newer. Serial and identity columns have sequences of their own, which are
 * imported under their names.
 */
final class PostgresCatalog implements SourceCatalog {
    private static final String SEQUENCES =
            """
            SELECT s.seqrelid AS id, c.relname AS name, format_type(s.seqtypid, NULL) AS type,
                   s.seqincrement AS increment, s.seqmin AS minimum, s.seqmax AS maximum,
                   s.seqcycle AS cycle, s.seqstart AS start,
                   obj_description(c.oid, 'pg_class') AS comment,
                   EXISTS (SELECT FROM pg_catalog.pg_depend d
                           WHERE d.classid = 'pg_catalog.pg_class'::regclass AND d.objid = c.oid
                             AND d.deptype IN ('a', 'i') AND d.refobjsubid > 0) AS owned,
                   has_schema_privilege(n.oid, 'USAGE')
                       AND has_sequence_privilege(c.oid, 'SELECT') AS readable
            FROM pg_catalog.pg_sequence s
            JOIN pg_catalog.pg_class c ON c.oid = s.seqrelid
            JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname = ? AND c.relpersistence <> 't'
            ORDER BY c.relname\
            """;

    private static final String SELECT_COLUMN =
            """
            SELECT n.nspname AS schema, t.relname AS table, a.attname AS column,
                   CASE y.typtype WHEN 'd' THEN format_type(y.typbasetype, y.typtypmod)
                                  ELSE format_type(y.oid, a.atttypmod) END AS type
            """;

    /** The columns whose values are those of a sequence. */
    private static final String COLUMNS =
            SELECT_COLUMN
                    + """
            FROM (%s) x
            JOIN pg_catalog.pg_class t ON t.oid = x.relation
            JOIN pg_catalog.pg_namespace n ON n.oid = t.relnamespace
            JOIN pg_catalog.pg_attribute a ON a.attrelid = x.relation AND a.attnum = x.number
            JOIN pg_catalog.pg_type y ON y.oid = a.atttypid
            WHERE x.sequence = ?::oid AND y.typcategory = 'N'
            ORDER BY 1, 2, 3\
            """
                            .formatted(LocalCatalog.FILLED_COLUMNS);

    /** The primary key that an ORM fills from a sequence with the name of its table. */
    private static final String NAMESAKE_KEY =
            SELECT_COLUMN
                    + """
            FROM pg_catalog.pg_class t
            JOIN pg_catalog.pg_namespace n ON n.oid = t.relnamespace
            JOIN pg_catalog.pg_index i ON i.indrelid = t.oid AND i.indisprimary AND i.indnatts = 1
            JOIN pg_catalog.pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0]
            JOIN pg_catalog.pg_type y ON y.oid = a.atttypid
            WHERE n.nspname = ?
              AND t.relname IN (substring(? FROM '^(.*)_seq$')::name, substring(? FROM '^(.*)_id_seq$')::name)
              AND y.typcategory = 'N' AND NOT a.atthasdef AND a.attidentity = ''
            ORDER BY 2\
            """;

    @Override
    public @Nullable String schema(SourceReader reader, String name) throws SQLException {
        return reader.first("SELECT nspname FROM pg_catalog.pg_namespace WHERE nspname = ?", name);
    }

    @Override
    public void read(SourceReader reader, String schema) throws SQLException {
        // Fail rather than take the maximum of only the rows that a policy shows this user.
        reader.query("SELECT set_config('row_security', 'off', true)", row -> {});
        List<Definition> definitions = new ArrayList<>();
        reader.query(SEQUENCES, row -> definitions.add(Definition.of(row)), schema);
        for (Definition definition : definitions) {
            String source = "sequence " + schema + "." + definition.name;
            reader.add(source, definition.name, () -> sequence(reader, schema, source, definition));
        }
    }

    private static Finding sequence(
            SourceReader reader, String schema, String source, Definition definition)
            throws SQLException {
        if (definition.range != null) {
            return new RangedSequence(source, definition.name, definition.range);
        } else if (!definition.readable) {
            return new Unreadable(
                    source,
                    definition.name,
                    "this user lacks the SELECT privilege on it; grant it in the source, and run the import again");
        }
        List<SourceSequence> found = new ArrayList<>();
        reader.query(
                "SELECT last_value, is_called FROM " + reader.qualify(schema, definition.name),
                row -> found.add(definition.at(source, row)));
        SourceSequence sequence = found.get(0);
        List<IdColumn> columns = new ArrayList<>();
        List<ColumnRange> ranges = new ArrayList<>();
        reader.query(
                COLUMNS,
                row -> {
                    columns.add(column(row));
                    ranges.add(range(row));
                },
                definition.id);
        for (IdColumn column : columns) {
            sequence =
                    sequence.beyond(
                            reader.extreme(
                                    column.schema(),
                                    column.table(),
                                    column.column(),
                                    sequence.ascending()));
        }
        if (columns.isEmpty()) {
            String name = definition.name;
            // A name is no proof: a key that cannot take the next value has another source.
            BigInteger next = sequence.next();
            reader.query(
                    NAMESAKE_KEY,
                    row -> {
                        if (range(row).contains(next)) {
                            ranges.add(range(row));
                            reader.noteNamesake(column(row));
                        }
                    },
                    schema,
                    name,
                    name);
        }
        return sequence.filling(ranges);
    }

    private static IdColumn column(ResultSet row) throws SQLException {
        return new IdColumn(
                row.getString("schema"), row.getString("table"), row.getString("column"));
    }

    private static ColumnRange range(ResultSet row) throws SQLException {
        IdColumn column = column(row);
        return ColumnRange.of(
                String.join(".", column.schema(), column.table(), column.column()),
                row.getString("type"));
    }

    private record Definition(
            String id,
            String name,
            String type,
            BigInteger increment,
            BigInteger minimum,
            BigInteger maximum,
            boolean cycle,
            BigInteger start,
            boolean owned,
            boolean readable,
            @Nullable RangeRecord range) {
        static Definition of(ResultSet row) throws SQLException {
            return new Definition(
                    row.getString("id"),
                    row.getString("name"),
                    row.getString("type"),
                    SourceReader.integer(row, "increment"),
                    SourceReader.integer(row, "minimum"),
                    SourceReader.integer(row, "maximum"),
                    row.getBoolean("cycle"),
                    SourceReader.integer(row, "start"),
                    row.getBoolean("owned"),
                    row.getBoolean("readable"),
                    RangeRecord.of(row.getString("comment")));
        }

        SourceSequence at(String source, ResultSet row) throws SQLException {
            BigInteger value = SourceReader.integer(row, "last_value");
            boolean called = row.getBoolean("is_called");
            return new SourceSequence(
                    source,
                    name,
                    type,
                    increment,
                    minimum,
                    maximum,
                    cycle,
                    start,
                    called ? value : null,
                    called ? value.add(increment) : value,
                    "",
                    List.of(),
                    owned);
        }
    }
}
