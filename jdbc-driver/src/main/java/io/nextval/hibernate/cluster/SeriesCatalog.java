package io.nextval.hibernate.cluster;

import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Reads a sequence's {@link SeriesOptions} from the cluster's catalog. */
final class SeriesCatalog {

    private SeriesCatalog() {}

    /** Returns null if the catalog does not show the sequence. */
    static @Nullable SeriesOptions read(Connection connection, SequenceName sequence)
            throws SQLException {
        String sql = "SELECT * FROM nextval.sequences WHERE \"schema\" = ? AND name = ?";
        try (PreparedStatement search = connection.prepareStatement(sql)) {
            for (String schema : sequence.schemas(connection)) {
                search.setString(1, schema);
                search.setString(2, sequence.name());
                try (ResultSet row = search.executeQuery()) {
                    if (row.next()) {
                        return options(row);
                    }
                }
            }
            return null;
        }
    }

    private static SeriesOptions options(ResultSet row) throws SQLException {
        Map<String, String> set = new HashMap<>();
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            Object value = row.getObject(column);
            if (value != null) {
                set.put(row.getMetaData().getColumnLabel(column), value.toString());
            }
        }
        return new SeriesOptions(
                Boolean.parseBoolean(set.get("with_series")),
                Period.valueOf(set.getOrDefault("per", "none").toUpperCase(Locale.ROOT)),
                Integer.parseInt(set.getOrDefault("starting_month", "1")),
                Integer.parseInt(set.getOrDefault("starting_day", "1")),
                set.getOrDefault("time_zone", ""),
                set.getOrDefault("format", ""),
                set.getOrDefault("format_changes", ""),
                Boolean.parseBoolean(set.get("dates_in_order")));
    }
}
