package io.nextval.server.cli.importing.source;

import io.nextval.server.cli.ids.ColumnRange;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Reads AUTO_INCREMENT columns from MySQL and MariaDB, and sequences from MariaDB. Both call a
 * schema a database.
 */
final class MySqlCatalog implements SourceCatalog {
    private static final String COLUMNS =
            """
            SELECT t.table_name AS table_there, c.column_name AS column_there,
                   c.column_type AS type_there, t.auto_increment AS next_there,
                   t.engine AS engine_there
            FROM information_schema.tables t
            JOIN information_schema.columns c
              ON c.table_schema = t.table_schema AND c.table_name = t.table_name
            WHERE t.table_schema = ? AND c.extra LIKE '%auto_increment%'
            ORDER BY 1\
            """;

    /** The versions of both products that recalculate a counter from the rows after a restart. */
    private static final Pattern FORGETFUL = Pattern.compile("5\\.|10\\.[012]\\.");

    private final boolean mySql;

    /**
     * Creates a catalog reader.
     *
     * @param mySql whether the source is MySQL, which reports stale table statistics by default
     */
    MySqlCatalog(boolean mySql) {
        this.mySql = mySql;
    }

    @Override
    public @Nullable String schema(SourceReader reader, String name) throws SQLException {
        return reader.first(
                "SELECT schema_name FROM information_schema.schemata WHERE schema_name = ?", name);
    }

    @Override
    public void read(SourceReader reader, String schema) throws SQLException {
        if (mySql) {
            String variable = reader.first("SHOW VARIABLES LIKE 'information_schema_stats_expiry'");
            if (variable != null) {
                reader.execute("SET SESSION information_schema_stats_expiry = 0");
            }
        }
        List<String> sequences = new ArrayList<>();
        reader.query(
                "SELECT table_name FROM information_schema.tables WHERE table_schema = ?"
                        + " AND table_type = 'SEQUENCE' ORDER BY 1",
                row -> sequences.add(row.getString(1)),
                schema);
        for (String sequence : sequences) {
            String source = "sequence " + schema + "." + sequence;
            String name = Folding.AS_WRITTEN_THERE.fold(sequence);
            reader.add(source, name, () -> sequence(reader, schema, sequence, source, name));
        }
        boolean durable =
                !FORGETFUL.matcher(String.valueOf(reader.first("SELECT version()"))).lookingAt();
        List<Column> columns = new ArrayList<>();
        reader.query(
                COLUMNS,
                row ->
                        columns.add(
                                new Column(
                                        row.getString("table_there"),
                                        row.getString("column_there"),
                                        row.getString("type_there").toLowerCase(Locale.ROOT),
                                        row.getString("next_there"),
                                        durable && "InnoDB".equals(row.getString("engine_there")))),
                schema);
        for (Column column : columns) {
            String source = "column " + schema + "." + column.table + "." + column.column;
            String name =
                    reader.options()
                            .columnName(
                                    Folding.AS_WRITTEN_THERE.fold(column.table),
                                    Folding.AS_WRITTEN_THERE.fold(column.column));
            reader.add(source, name, () -> column.sequence(reader, schema, source, name));
        }
    }

    /** MariaDB reports the first value that is not cached. */
    private static Finding sequence(
            SourceReader reader, String schema, String sequence, String source, String name)
            throws SQLException {
        List<SourceSequence> found = new ArrayList<>();
        reader.query(
                "SELECT next_not_cached_value, minimum_value, maximum_value, start_value,"
                        + " increment, cycle_option FROM "
                        + reader.quoted(schema)
                        + "."
                        + reader.quoted(sequence),
                row -> {
                    BigInteger next = SourceReader.integer(row, "next_not_cached_value");
                    BigInteger increment = SourceReader.integer(row, "increment");
                    if (increment.signum() == 0) {
                        // INCREMENT 0 means that each server of a replicated database uses its own
                        // increment.
                        increment = BigInteger.ONE;
                    }
                    BigInteger start = SourceReader.integer(row, "start_value");
                    boolean fresh = next.equals(start);
                    found.add(
                            new SourceSequence(
                                    source,
                                    name,
                                    SourceSequence.BIGINT,
                                    increment,
                                    SourceReader.integer(row, "minimum_value"),
                                    SourceReader.integer(row, "maximum_value"),
                                    row.getInt("cycle_option") != 0,
                                    start,
                                    fresh ? null : next.subtract(increment),
                                    next));
                });
        return found.get(0);
    }

    private record Column(
            String table, String column, String type, @Nullable String next, boolean movable) {
        Finding sequence(SourceReader reader, String schema, String source, String name)
                throws SQLException {
            if (movable) {
                reader.note(new MovableCounter(schema, table, column));
            }
            BigInteger first = next == null ? BigInteger.ONE : new BigInteger(next);
            ColumnRange range = ColumnRange.of(schema + "." + table + "." + column, type);
            SourceSequence sequence =
                    new SourceSequence(
                            source,
                            name,
                            SourceSequence.BIGINT,
                            BigInteger.ONE,
                            BigInteger.ONE,
                            range.greatest(),
                            false,
                            BigInteger.ONE,
                            first.equals(BigInteger.ONE) ? null : first.subtract(BigInteger.ONE),
                            first);
            return sequence.beyond(reader.extreme(schema, table, column, true))
                    .filling(List.of(range));
        }
    }
}
