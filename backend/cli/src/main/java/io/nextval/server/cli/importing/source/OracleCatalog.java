package io.nextval.server.cli.importing.source;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads sequences and identity columns from Oracle 12c or later. Without a cache, LAST_NUMBER is
 * the next value. With a cache, it is either the last cached value or the next one, so the import
 * treats it as issued. Skipping one value is harmless.
 */
public final class OracleCatalog implements SourceCatalog {
    private static final String SEQUENCES =
            "SELECT sequence_name, min_value, max_value, increment_by, cycle_flag, cache_size, last_number"
                    + " FROM all_sequences WHERE sequence_owner = ? ORDER BY sequence_name";
    private static final String IDENTITY_COLUMNS =
            "SELECT table_name, column_name, sequence_name FROM all_tab_identity_cols"
                    + " WHERE owner = ? ORDER BY table_name";

    private static final List<String> NUMBERS =
            List.of("min_value", "max_value", "increment_by", "cache_size", "last_number");

    private record Column(String table, String column) {}

    private record Row(String name, Map<String, BigInteger> numbers, boolean cycle) {
        static Row of(ResultSet row) throws SQLException {
            Map<String, BigInteger> numbers = new HashMap<>();
            for (String column : NUMBERS) {
                numbers.put(column, SourceReader.integer(row, column));
            }
            return new Row(
                    row.getString("sequence_name"),
                    numbers,
                    "Y".equals(row.getString("cycle_flag")));
        }

        BigInteger number(String column) {
            return numbers.getOrDefault(column, BigInteger.ZERO);
        }

        SourceSequence at(String source, String nameHere) {
            BigInteger increment = number("increment_by");
            // Oracle restarts an ascending sequence at MINVALUE, and a descending one at MAXVALUE.
            BigInteger first = number(increment.signum() < 0 ? "max_value" : "min_value");
            BigInteger last = number("last_number");
            if (number("cache_size").signum() == 0) {
                last = last.subtract(increment);
            }
            boolean fresh =
                    increment.signum() < 0 ? last.compareTo(first) > 0 : last.compareTo(first) < 0;
            return new SourceSequence(
                    source,
                    nameHere,
                    SourceSequence.BIGINT,
                    increment,
                    number("min_value"),
                    number("max_value"),
                    cycle,
                    first,
                    fresh ? null : last,
                    last.add(increment));
        }
    }

    @Override
    public @Nullable String schema(SourceReader reader, String name) throws SQLException {
        String sql = "SELECT username FROM all_users WHERE username = ?";
        String exact = reader.first(sql, name);
        return exact == null ? reader.first(sql, name.toUpperCase(Locale.ROOT)) : exact;
    }

    @Override
    public void read(SourceReader reader, String schema) throws SQLException {
        Map<String, Column> columns = new HashMap<>();
        reader.query(
                IDENTITY_COLUMNS,
                row ->
                        columns.put(
                                row.getString("sequence_name"),
                                new Column(
                                        row.getString("table_name"), row.getString("column_name"))),
                schema);
        List<Row> sequences = new ArrayList<>();
        reader.query(SEQUENCES, row -> sequences.add(Row.of(row)), schema);
        for (Row sequence : sequences) {
            Column column = columns.get(sequence.name);
            if (column == null) {
                String source = "sequence " + schema + "." + sequence.name;
                String name = Folding.UPPER_CASE_THERE.fold(sequence.name);
                reader.add(source, name, () -> sequence.at(source, name));
            } else {
                add(reader, schema, column, sequence);
            }
        }
    }

    /** Uses the column's name, because the sequence of an identity column has a generated name. */
    private static void add(SourceReader reader, String schema, Column column, Row sequence)
            throws SQLException {
        String source = "column " + schema + "." + column.table + "." + column.column;
        String name =
                reader.options()
                        .columnName(
                                Folding.UPPER_CASE_THERE.fold(column.table),
                                Folding.UPPER_CASE_THERE.fold(column.column));
        reader.add(
                source,
                name,
                () -> {
                    SourceSequence found = sequence.at(source, name);
                    return found.beyond(
                            reader.extreme(schema, column.table, column.column, found.ascending()));
                });
    }
}
