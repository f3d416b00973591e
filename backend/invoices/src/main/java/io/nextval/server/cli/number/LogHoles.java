package io.nextval.server.cli.number;

import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Finds the settled numbers of an event log whose events no described table has. A row that has
 * only lost its number counts as present, as long as its account has the key. One thread.
 */
final class LogHoles {
    /** Below the limit of a query on the accounts. */
    private static final int STEP = 50_000;

    /** Missing numbers that are further apart are reported as different losses. */
    private static final int GAP_MAX = 10_000;

    private static final String ACCOUNTS =
            "SELECT number, last_number, state, key, drawn_at FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ?";

    private final Connection cluster;
    private final SequenceName sequence;
    private final List<LogDatabase> databases;
    private final List<Span> confirmed;
    private final List<Hole> holes = new ArrayList<>();

    /**
     * Neighbouring numbers without events.
     *
     * @param drawnAt when its first number, or the first of that number's summary, was drawn
     * @param isConfirmed whether the operator has named all its numbers as lost
     */
    record Hole(Span span, long count, @Nullable String drawnAt, boolean isConfirmed) {}

    /** The account of one number, or of a range. */
    private record Entry(Span span, String state, @Nullable UUID key, @Nullable String drawnAt) {}

    LogHoles(
            Connection cluster,
            SequenceName sequence,
            List<LogDatabase> databases,
            List<Span> confirmed) {
        this.cluster = cluster;
        this.sequence = sequence;
        this.databases = databases;
        this.confirmed = confirmed;
    }

    /** Compares all numbers that have accounts. Call it once. */
    List<Hole> find() throws SQLException {
        List<Entry> first = accounts(" ORDER BY number LIMIT 1");
        List<Entry> last = accounts(" ORDER BY number DESC LIMIT 1");
        if (first.isEmpty() || last.isEmpty()) {
            return holes;
        }
        long end = last.get(0).span.last();
        for (long done = start(first.get(0)) - 1; done < end; ) {
            List<Entry> next = settled(done + 1, end, " LIMIT 1"); // a restore skips billions
            if (next.isEmpty()) {
                break;
            }
            long from = Math.max(done + 1, next.get(0).span.first());
            done = from + Math.min(end - from, STEP - 1);
            compare(from, done);
        }
        return holes;
    }

    /** A summary cannot be forgotten in part, so the first may begin with deleted events. */
    private long start(Entry first) {
        int deleted =
                first.state.equals("summarized")
                        ? stored(first.span.first(), first.span.last()).nextSetBit(0)
                        : 0;
        return first.span.first() + Math.max(0, deleted);
    }

    private BitSet stored(long from, long to) {
        BitSet stored = new BitSet();
        databases.forEach(
                each ->
                        each.numbers(
                                from, to, number -> stored.set(Math.toIntExact(number - from))));
        return stored;
    }

    private void compare(long from, long to) throws SQLException {
        int size = Math.toIntExact(to - from + 1);
        if (databases.stream().mapToLong(each -> each.count(from, to)).sum() == size) {
            return;
        }
        BitSet missing = stored(from, to);
        missing.flip(0, size);
        if (missing.isEmpty()) {
            return;
        }
        List<Entry> lacking = new ArrayList<>();
        for (Entry entry : settled(from + missing.nextSetBit(0), from + missing.length() - 1, "")) {
            if (entry.state.equals("summarized")
                    || missing.get(Math.toIntExact(entry.span.first() - from))) {
                lacking.add(entry);
            }
        }
        List<UUID> keys = lacking.stream().map(Entry::key).filter(Objects::nonNull).toList();
        Set<UUID> existing = new HashSet<>();
        databases.forEach(each -> existing.addAll(each.existing(keys)));
        for (Entry entry : lacking) {
            long end = Math.min(to, entry.span.last());
            for (long number = Math.max(from, entry.span.first()); number <= end; number++) {
                if (missing.get(Math.toIntExact(number - from)) && !existing.contains(entry.key)) {
                    add(number, entry.drawnAt);
                }
            }
        }
    }

    private void add(long number, @Nullable String drawnAt) {
        boolean isConfirmed = confirmed.stream().anyMatch(span -> span.contains(number));
        Hole last = holes.isEmpty() ? null : holes.get(holes.size() - 1);
        if (last == null
                || last.isConfirmed != isConfirmed
                || number - last.span.last() > GAP_MAX) {
            holes.add(new Hole(new Span(number, number), 1, drawnAt, isConfirmed));
        } else {
            holes.set(
                    holes.size() - 1,
                    new Hole(
                            new Span(last.span.first(), number),
                            last.count + 1,
                            last.drawnAt,
                            isConfirmed));
        }
    }

    private List<Entry> settled(long from, long to, String limit) throws SQLException {
        return accounts(
                " AND state IN ('settled', 'summarized') AND last_number >= %s AND number <= %s ORDER BY number%s"
                        .formatted(from, to, limit));
    }

    private List<Entry> accounts(String condition) throws SQLException {
        try (PreparedStatement query = cluster.prepareStatement(ACCOUNTS + condition)) {
            query.setString(1, sequence.schema());
            query.setString(2, sequence.name());
            List<Entry> entries = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    entries.add(
                            new Entry(
                                    new Span(row.getLong(1), row.getLong(2)),
                                    row.getString(3),
                                    RowKey.uuidOf(Objects.toString(row.getString(4), "")),
                                    row.getString(5)));
                }
            }
            return entries;
        }
    }
}
