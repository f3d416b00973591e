package io.nextval.server.cli.backup.live;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.position.Rate;
import io.nextval.server.cli.backup.position.RateNote;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.CommentOnSequence;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reads the data for a cluster's dump in pages, each of which fits into one result. */
public final class DumpPages {
    private static final String SEQUENCES =
            """
            SELECT * FROM nextval.dump_sequences WHERE schema > ? OR schema = ? AND name > ?
            ORDER BY schema, name LIMIT ?\
            """;
    private static final String CATALOG =
            """
            SELECT kind, name, create_statement, more_statements
            FROM nextval.dump_catalog WHERE kind = ? AND name > ? ORDER BY name LIMIT ?\
            """;
    private static final int ROWS_MAX = 20_000;

    private final Connection cluster;
    private int rowsMax = ROWS_MAX;

    /**
     * A user or a schema.
     *
     * @param create the statement that creates it; empty if it always exists
     * @param more statements about it, each with its semicolon
     */
    public record Item(String name, String create, String more) {}

    /**
     * A sequence.
     *
     * @param lastValue the value drawn last, or the next one unless {@code called}
     * @param hasKeys whether it has idempotency keys
     * @param id what no other sequence of this cluster ever has
     */
    public record Sequence(
            String schema,
            Item item,
            long lastValue,
            boolean called,
            boolean hasKeys,
            boolean damaged,
            Rate rate,
            long id) {
        public QualifiedName name() {
            return new QualifiedName(schema, item.name());
        }

        /** Unused if the sequence has counters. */
        public AdvanceCounters.Position position() {
            return new AdvanceCounters.Position("", Days.NONE, lastValue, called);
        }
    }

    public DumpPages(Connection cluster) {
        this.cluster = cluster;
    }

    /** How many rows a full page has. */
    public int rowsMax() {
        return rowsMax;
    }

    /** Returns the next page of sequences after a name; empty at the end. */
    public List<Sequence> sequences(String schema, String name) throws SQLException {
        return page(SEQUENCES, DumpPages::sequence, schema, schema, name);
    }

    /** Returns the sequences whose names are wanted. */
    public Map<QualifiedName, Sequence> sequences(Predicate<QualifiedName> wanted)
            throws SQLException {
        Map<QualifiedName, Sequence> found = new HashMap<>();
        List<Sequence> page = sequences("", "");
        while (!page.isEmpty()) {
            page.stream()
                    .filter(each -> wanted.test(each.name()))
                    .forEach(each -> found.put(each.name(), each));
            Sequence last = page.get(page.size() - 1);
            page = sequences(last.schema(), last.item().name());
        }
        return found;
    }

    /**
     * Returns all items of one kind.
     *
     * @param kind {@code user}, {@code schema}, or {@code cluster} for the one item that is named
     *     by the cluster's id
     */
    public List<Item> all(String kind) throws SQLException {
        List<Item> all = new ArrayList<>();
        List<Item> page = page(CATALOG, DumpPages::item, kind, "");
        while (!page.isEmpty()) {
            all.addAll(page);
            page = page(CATALOG, DumpPages::item, kind, all.get(all.size() - 1).name());
        }
        return all;
    }

    private static Sequence sequence(ResultSet row) throws SQLException {
        Sequence counted = counted(row);
        return counted.item().more().contains(RateNote.START) ? withNotedRate(counted) : counted;
    }

    /** Moves the {@link RateNote} from the comment, which is the last statement, to the rate. */
    private static Sequence withNotedRate(Sequence counted) {
        String all = counted.item().more();
        int at = ("\n" + all).indexOf("\nCOMMENT ON SEQUENCE ");
        CommentOnSequence comment =
                at < 0 ? null : comment(all.substring(at, all.lastIndexOf(';')));
        if (comment == null) {
            return counted;
        }
        RateNote note = RateNote.of(comment.comment());
        String more =
                all.substring(0, at)
                        + (note.text() == null
                                ? ""
                                : new CommentOnSequence(comment.name(), note.text()).toSql()
                                        + ";\n");
        return new Sequence(
                counted.schema(),
                new Item(counted.item().name(), counted.item().create(), more),
                counted.lastValue(),
                counted.called(),
                counted.hasKeys(),
                counted.damaged(),
                note.or(counted.rate(), Instant.now()),
                counted.id());
    }

    /** Null if the text is no such statement, because a name has imitated its beginning. */
    private static @Nullable CommentOnSequence comment(String sql) {
        try {
            return Parser.parseStored(sql) instanceof CommentOnSequence comment ? comment : null;
        } catch (SqlException e) {
            return null;
        }
    }

    private static Sequence counted(ResultSet row) throws SQLException {
        return new Sequence(
                row.getString(1),
                item(row),
                row.getLong(5),
                row.getBoolean(6),
                row.getBoolean("has_keys"),
                row.getBoolean("damaged"),
                new Rate(row.getLong("drawn_last_hour"), row.getLong("drawn_last_day")),
                row.getLong("id"));
    }

    private static Item item(ResultSet row) throws SQLException {
        return new Item(row.getString(2), row.getString(3), row.getString(4));
    }

    /** The rows of a query whose last parameter is a LIMIT. */
    public <T> List<T> page(String sql, Jdbc.Reader<T> reader, Object... after)
            throws SQLException {
        Object[] values = Arrays.copyOf(after, after.length + 1);
        while (true) {
            values[after.length] = rowsMax;
            try {
                return Jdbc.list(cluster, sql, reader, values);
            } catch (SQLException e) {
                if (!SqlState.PROGRAM_LIMIT.equals(e.getSQLState()) || rowsMax == 1) {
                    throw e;
                }
                rowsMax /= 2;
            }
        }
    }
}
