package io.nextval.hibernate;

import static java.util.Objects.requireNonNullElse;

import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.routing.SearchPath;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;

/** Reads a sequence's {@link SeriesOptions} from the cluster's catalog. */
final class SeriesCatalog {
    private static final String UNDEFINED_COLUMN = "42703";

    private SeriesCatalog() {}

    /** Returns null if the catalog does not show the sequence. */
    static @Nullable SeriesOptions read(Connection connection, SequenceName sequence)
            throws SQLException {
        String sql =
                "SELECT with_series, \"per\", starting_month, time_zone, \"format\" FROM nextval.sequences WHERE \"schema\" = ? AND name = ?";
        try (PreparedStatement search = connection.prepareStatement(sql)) {
            for (String schema : schemas(connection, sequence)) {
                search.setString(1, schema);
                search.setString(2, sequence.name());
                try (ResultSet row = search.executeQuery()) {
                    if (row.next()) {
                        return options(row);
                    }
                }
            }
            return null;
        } catch (SQLException e) {
            if (UNDEFINED_COLUMN.equals(e.getSQLState())) {
                return SeriesOptions.NONE; // a release without series
            }
            throw e;
        }
    }

    /** Returns the schemas in which a draw looks for the sequence, in order. */
    static List<String> schemas(Connection connection, SequenceName sequence) throws SQLException {
        if (!sequence.schema().isEmpty()) {
            return List.of(sequence.schema());
        }
        try (Statement show = connection.createStatement();
                ResultSet row = show.executeQuery("SHOW search_path")) {
            row.next();
            return requireNonNullElse(
                    SearchPath.of(row.getString(1)), List.of(connection.getSchema()));
        }
    }

    private static SeriesOptions options(ResultSet row) throws SQLException {
        String per = row.getString(2);
        return new SeriesOptions(
                row.getBoolean(1),
                per == null ? Period.NONE : Period.valueOf(per.toUpperCase(Locale.ROOT)),
                Math.max(1, row.getInt(3)),
                requireNonNullElse(row.getString(4), ""),
                requireNonNullElse(row.getString(5), ""));
    }
}
