package io.nextval.server.cli.importing.source;

import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Reads the sequences of another Nextval cluster of any version. */
public final class NextvalCatalog implements SourceCatalog {
    /** Well below the size limit of one result. */
    private static final int PAGE_ROWS = 20_000;

    private static final String SEQUENCES =
            """
            SELECT name, data_type, increment, min_value, max_value, cycle, start_value,
                   last_value, percent_used IS NOT NULL AS readable
            FROM nextval.sequences WHERE schema = ? AND name > ? ORDER BY name LIMIT\s"""
                    + PAGE_ROWS;

    private record Row(
            String name,
            String type,
            BigInteger increment,
            BigInteger minimum,
            BigInteger maximum,
            boolean cycle,
            BigInteger start,
            @Nullable String last,
            boolean readable) {
        static Row of(ResultSet row) throws SQLException {
            return new Row(
                    row.getString("name"),
                    row.getString("data_type"),
                    SourceReader.integer(row, "increment"),
                    SourceReader.integer(row, "min_value"),
                    SourceReader.integer(row, "max_value"),
                    row.getBoolean("cycle"),
                    SourceReader.integer(row, "start_value"),
                    row.getString("last_value"),
                    row.getBoolean("readable"));
        }

        SourceSequence at(String source, @Nullable BigInteger drawn, BigInteger next) {
            return new SourceSequence(
                    source, name, type, increment, minimum, maximum, cycle, start, drawn, next);
        }
    }

    @Override
    public @Nullable String schema(SourceReader reader, String name) throws SQLException {
        return reader.first(
                "SELECT schema_name FROM information_schema.schemata WHERE schema_name = ?", name);
    }

    @Override
    public void read(SourceReader reader, String schema) throws SQLException {
        List<Row> page = page(reader, schema, "");
        while (!page.isEmpty()) {
            for (Row row : page) {
                if (reader.options().wanted().test(row.name)) {
                    reader.findings().add(find(reader, schema, row));
                }
            }
            page = page(reader, schema, page.get(page.size() - 1).name);
        }
    }

    private static List<Row> page(SourceReader reader, String schema, String after)
            throws SQLException {
        List<Row> page = new ArrayList<>();
        reader.query(SEQUENCES, row -> page.add(Row.of(row)), schema, after);
        return page;
    }

    private static Finding find(SourceReader reader, String schema, Row row) throws SQLException {
        String source = "sequence " + schema + "." + row.name;
        if (!row.readable) {
            return new Unreadable(
                    source,
                    row.name,
                    "this user lacks the SELECT privilege on it; grant it in the source, and run the import again");
        } else if (row.last != null) {
            BigInteger last = new BigInteger(row.last);
            return row.at(source, last, last.add(row.increment));
        }
        return undrawn(reader, schema, source, row);
    }

    /**
     * Queries the sequence itself, because the view has no position for one that was set and not
     * used since.
     */
    private static Finding undrawn(SourceReader reader, String schema, String source, Row row)
            throws SQLException {
        List<SourceSequence> found = new ArrayList<>();
        try {
            reader.query(
                    "SELECT last_value, is_called FROM "
                            + reader.quoted(schema)
                            + "."
                            + reader.quoted(row.name),
                    value -> {
                        BigInteger place = SourceReader.integer(value, "last_value");
                        boolean called = value.getBoolean("is_called");
                        found.add(
                                row.at(
                                        source,
                                        called ? place : null,
                                        called ? place.add(row.increment) : place));
                    });
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (!state.startsWith("42")) {
                throw e;
            }
            return new Unreadable(source, row.name, SourceReader.reason(e));
        }
        return found.get(0);
    }

    /** The qualified name of a sequence that {@link #read} has found. */
    public static QualifiedName nameOf(SourceSequence sequence) {
        String source = sequence.source();
        return new QualifiedName(
                source.substring(
                        source.indexOf(' ') + 1, source.length() - sequence.name().length() - 1),
                sequence.name());
    }
}
