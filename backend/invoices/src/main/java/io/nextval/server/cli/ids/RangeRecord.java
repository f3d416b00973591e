package io.nextval.server.cli.ids;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The range of ids that a PostgreSQL sequence was given. It is stored in the sequence's comment,
 * beside the user's text, so it follows the sequence through renames, copies and failovers.
 *
 * @param first the least id of the range, and {@code last} the greatest. The sequence's own bounds
 *     lie one increment inside them.
 * @param sequence the cluster's sequence that has issued the range, with its schema
 * @param cluster the id of that cluster
 * @param holder a digest of the address of the database that was given the range
 * @param databaseOid of that database
 * @param since when it was given the range, by that database's clock
 */
public record RangeRecord(
        long first,
        long last,
        QualifiedName sequence,
        String cluster,
        String holder,
        long databaseOid,
        Instant since) {
    /** Takes the place of a record while a first switch is under way. */
    public static final String PENDING = "[nextval range: pending]";

    private static final Pattern ANY = Pattern.compile(" ?\\[nextval range: [^\\[\\]]*]");
    private static final Pattern RECORD =
            Pattern.compile(
                    "\\[nextval range: (\\d+)-(\\d+) of ([^/ ]+)/([^, ]+), cluster ([\\w-]+),"
                            + " holder (\\w+)/(\\d+), since ([\\w:.-]+)]");

    /** Returns the record in a comment; null if it has no valid one. */
    public static @Nullable RangeRecord of(@Nullable String comment) {
        Matcher parts = RECORD.matcher(comment == null ? "" : comment);
        if (!parts.find()) {
            return null;
        }
        try {
            return new RangeRecord(
                    Long.parseLong(parts.group(1)),
                    Long.parseLong(parts.group(2)),
                    new QualifiedName(
                            URLDecoder.decode(parts.group(3), UTF_8),
                            URLDecoder.decode(parts.group(4), UTF_8)),
                    parts.group(5),
                    parts.group(6),
                    Long.parseLong(parts.group(7)),
                    Instant.parse(parts.group(8)));
        } catch (IllegalArgumentException | DateTimeException e) {
            return null;
        }
    }

    /**
     * Returns the records of a PostgreSQL database, by the names that its own sequences have now.
     * Any role may read them.
     */
    public static Map<QualifiedName, RangeRecord> readAll(Connection database) throws SQLException {
        Map<QualifiedName, RangeRecord> records = new LinkedHashMap<>();
        try (Statement statement = database.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                """
                                SELECT nspname, relname, pg_catalog.obj_description(c.oid, 'pg_class')
                                FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = relnamespace
                                WHERE relkind = 'S' ORDER BY 1, 2""")) {
            while (row.next()) {
                RangeRecord record = of(row.getString(3));
                if (record != null) {
                    records.put(new QualifiedName(row.getString(1), row.getString(2)), record);
                }
            }
        }
        return records;
    }

    /** Returns a comment with the user's text, and this note in place of any earlier one. */
    public static String comment(@Nullable String comment, String note) {
        String text = comment == null ? "" : ANY.matcher(comment).replaceAll("");
        return text.isEmpty() ? note : text + ' ' + note;
    }

    /** Returns the record as a comment has it. Names are percent-encoded. */
    public String note() {
        return "[nextval range: %s-%s of %s/%s, cluster %s, holder %s/%s, since %s]"
                .formatted(
                        first,
                        last,
                        URLEncoder.encode(Objects.requireNonNull(sequence.schema()), UTF_8),
                        URLEncoder.encode(sequence.name(), UTF_8),
                        cluster,
                        holder,
                        databaseOid,
                        since);
    }
}
