package io.nextval.routing.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognizes the sequences of PostgreSQL to which {@code nextval ranges} has given a range, by the
 * record in their comments. The cluster has issued their ids, so no other database gets them.
 */
final class LocalRanges {
    private static final String RECORD = "[nextval range: ";
    private static final int TIMEOUT_SECONDS = 5;

    /** Whether the sequence {@code s} has a range, or is about to get its first. */
    static final String CONDITION =
            "strpos(pg_catalog.obj_description(s.oid, 'pg_class'), '" + RECORD + "') > 0";

    private static final String SEQUENCES =
            """
            SELECT nspname, relname, pg_catalog.pg_table_is_visible(s.oid)
              FROM pg_catalog.pg_class s JOIN pg_catalog.pg_namespace n ON n.oid = relnamespace
             WHERE relkind = 'S' AND\s"""
                    + CONDITION;

    private LocalRanges() {}

    /** Whether a comment records a range of this sequence. One of another may have the same ids. */
    static boolean isOf(@Nullable String comment, GlobalName sequence) {
        int start = comment == null ? -1 : comment.indexOf(RECORD);
        String source =
                " of %s/%s,"
                        .formatted(
                                URLEncoder.encode(sequence.schema(), UTF_8),
                                URLEncoder.encode(sequence.name(), UTF_8));
        return comment != null && start >= 0 && comment.indexOf(source, start) >= 0;
    }

    /** See {@link io.nextval.routing.url.GlobalSequences#namesWithRanges}. */
    static Set<String> names(Connection database) throws SQLException {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        try (Statement query = database.createStatement()) {
            query.setQueryTimeout(TIMEOUT_SECONDS);
            try (ResultSet rows = query.executeQuery(SEQUENCES)) {
                while (rows.next()) {
                    names.add(rows.getString(1) + '.' + rows.getString(2));
                    if (rows.getBoolean(3)) {
                        names.add(rows.getString(2));
                    }
                }
            }
            if (!names.isEmpty()) {
                try (ResultSet rows = query.executeQuery(LocalDraws.POSTGRESQL + CONDITION)) {
                    while (rows.next()) {
                        names.add(LocalDraws.column(rows));
                    }
                }
            }
        }
        return names;
    }
}
