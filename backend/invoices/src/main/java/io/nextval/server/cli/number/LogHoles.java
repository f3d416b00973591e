package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Finds the settled numbers of an event log whose events no described table has. A row that has
 * only lost its number counts as present, as long as its account has the key. One thread.
 *
 * <p>A database loses its last events, while the others keep theirs. So missing numbers form one
 * hole only as long as some database has no event between them.
 */
final class LogHoles {
    /** Below the limit of a query on the accounts. */
    private static final int STEP = 50_000;

    /** A table that is left out can cause millions of holes, so the search ends after so many. */
    static final int HOLES_MAX = 20;

    private static final String ACCOUNTS =
            "SELECT number, last_number, state, key, drawn_at, ended_at FROM nextval.numbers WHERE sequence_schema = ? AND sequence_name = ?";

    private final Connection cluster;
    private final SequenceName sequence;
    private final List<LogDatabase> databases;
    private final List<Hole> holes = new ArrayList<>();

    /**
     * Numbers without events that one loss can explain.
     *
     * @param drawnAt when its first number, or the first of that number's summary, was drawn
     * @param endedAt when its last number, or the last of that number's summary, was settled
     * @param suspects the databases that have no event in the span; never empty
     */
    record Hole(
            Span span,
            long count,
            @Nullable String drawnAt,
            @Nullable String endedAt,
            List<LogDatabase> suspects) {}

    /** The account of one number, or of a range. */
    private record Entry(
            Span span,
            String state,
            @Nullable UUID key,
            @Nullable String drawnAt,
            @Nullable String endedAt) {}

    /** The numbers that each database has in one step, counted from the step's first number. */
    private record Step(long from, Map<LogDatabase, BitSet> stored) {
        BitSet all() {
            BitSet all = new BitSet();
            stored.values().forEach(all::or);
            return all;
        }

        /** The span must end in this step, or just before it. */
        boolean hasAny(LogDatabase database, long first, long last) {
            int next =
                    requireNonNull(stored.get(database))
                            .nextSetBit(first < from ? 0 : Math.toIntExact(first - from));
            return (next >= 0 && from + next <= last)
                    || (first < from && database.count(first, from - 1) > 0);
        }
    }

    LogHoles(Connection cluster, SequenceName sequence, List<LogDatabase> databases) {
        this.cluster = cluster;
        this.sequence = sequence;
        this.databases = databases;
    }

    /** Compares the numbers that have accounts. Returns one hole too many at most. Call it once. */
    List<Hole> find() throws SQLException {
        List<Entry> first = accounts(" ORDER BY number LIMIT 1");
        List<Entry> last = accounts(" ORDER BY number DESC LIMIT 1");
        if (first.isEmpty() || last.isEmpty()) {
            return holes;
        }
        long end = last.get(0).span.last();
        for (long done = start(first.get(0)) - 1; done < end && holes.size() <= HOLES_MAX; ) {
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
                        ? stored(first.span.first(), first.span.last()).all().nextSetBit(0)
                        : 0;
        return first.span.first() + Math.max(0, deleted);
    }

    private Step stored(long from, long to) {
        Map<LogDatabase, BitSet> stored = new HashMap<>();
        for (LogDatabase database : databases) {
            BitSet own = new BitSet();
            database.numbers(from, to, number -> own.set(Math.toIntExact(number - from)));
            stored.put(database, own);
        }
        return new Step(from, stored);
    }

    private void compare(long from, long to) throws SQLException {
        int size = Math.toIntExact(to - from + 1);
        if (databases.stream().mapToLong(each -> each.count(from, to)).sum() == size) {
            return;
        }
        Step step = stored(from, to);
        BitSet missing = step.all();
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
                    add(number, entry, step);
                }
            }
        }
    }

    private void add(long number, Entry entry, Step step) {
        if (holes.size() > HOLES_MAX) {
            return;
        }
        if (!holes.isEmpty()) {
            Hole last = holes.get(holes.size() - 1);
            List<LogDatabase> suspects =
                    last.suspects.stream()
                            .filter(each -> !step.hasAny(each, last.span.last() + 1, number - 1))
                            .toList();
            if (!suspects.isEmpty()) {
                Span span = new Span(last.span.first(), number);
                holes.set(
                        holes.size() - 1,
                        new Hole(span, last.count + 1, last.drawnAt, entry.endedAt, suspects));
                return;
            }
        }
        holes.add(new Hole(new Span(number, number), 1, entry.drawnAt, entry.endedAt, databases));
    }

    private List<Entry> settled(long from, long to, String limit) throws SQLException {
        return accounts(
                " AND state IN ('settled', 'summarized') AND last_number >= %s AND number <= %s ORDER BY number%s"
                        .formatted(from, to, limit));
    }

    private List<Entry> accounts(String condition) throws SQLException {
        return Jdbc.list(
                cluster,
                ACCOUNTS + condition,
                row ->
                        new Entry(
                                new Span(row.getLong(1), row.getLong(2)),
                                row.getString(3),
                                RowKey.uuidOf(Objects.toString(row.getString(4), "")),
                                row.getString(5),
                                row.getString(6)),
                sequence.schema(),
                sequence.name());
    }
}
