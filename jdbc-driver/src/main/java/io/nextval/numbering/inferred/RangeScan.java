package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Freshness;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.ledger.Range;
import io.nextval.rules.SummaryHash;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out which numbers of some ranges of one series the table has. It reads the numbered rows of
 * their dates, a page at a time, from the greatest id down. Used by one thread at a time.
 */
final class RangeScan {
    private static final int PAGE_ROWS = 2_000;
    private static final int NAMES_MAX = 4;

    private final Sources sources;
    private final DocumentTable table;
    private final NumberTexts texts;
    private final Names own;
    private final List<String> names;
    private final List<Tally> tallies = new ArrayList<>();

    /** For each period, the ranges by their least numbers. */
    private final Map<String, TreeMap<Long, Tally>> periods = new HashMap<>();

    /** The waiting rows that had a number when they were read. */
    private final Set<Object> numbered = new HashSet<>();

    private @Nullable Object below;
    private boolean isDone;

    // Of the rows that have numbers of the ranges.
    private @Nullable Object greatestId;
    private @Nullable Object leastId;
    private long positionOfGreatestId;

    /** The least id above {@link #greatestId} whose row has another number of the sequence. */
    private @Nullable Object nextId;

    /**
     * A number that was drawn with the key of a row.
     *
     * @param isOfDate whether it was certainly drawn for the date that the row has now
     */
    record Lost(Range range, long number, RowKey key, boolean isOfDate) {}

    /** What the table has of one range. A position counts the numbers of all ranges. */
    private final class Tally {
        final Range range;
        final long position;
        final @Nullable String frame;
        final BitSet present = new BitSet();
        final long[] keySums = new long[names.size()];
        long dateSum;

        Tally(Range range, long position) {
            this.range = range;
            this.position = position;
            this.frame = texts.frameOf(range.code());
        }
    }

    /**
     * @param ranges in the order of their periods and draws
     */
    RangeScan(Sources sources, NumberTexts texts, Names own, List<Range> ranges) {
        this.sources = sources;
        this.table = sources.table();
        this.texts = texts;
        this.own = own;
        Set<String> all = new LinkedHashSet<>(List.of(own.current()));
        for (int i = ranges.size() - 1; i >= 0; i--) {
            RowKey key = RowKey.parse(ranges.get(i).lastKey());
            if (key != null) {
                all.add(key.name());
            }
        }
        this.names = all.stream().limit(NAMES_MAX).toList();
        long position = 0;
        for (Range range : ranges) {
            Tally tally = new Tally(range, position);
            tallies.add(tally);
            periods.computeIfAbsent(range.periodStart(), first -> new TreeMap<>())
                    .put(Math.min(range.first(), range.last()), tally);
            position += range.count();
        }
    }

    boolean isDone() {
        return isDone;
    }

    boolean sawNumberOn(Object id) {
        return numbered.contains(id);
    }

    /**
     * Reads the next page.
     *
     * @param like a row of the series
     * @return false if that row has changed, so that the page may have been of another series
     */
    boolean advance(Document like, Predicate<Object> isWaiting) throws SQLException {
        List<Range.Dates> dates =
                tallies.stream().flatMap(each -> Stream.ofNullable(each.range.dates())).toList();
        boolean isDated =
                dates.size() == tallies.size() && table.shape().dates() != DocumentTable.Dates.NONE;
        List<LocalDate> bounds = new ArrayList<>();
        dates.forEach(each -> bounds.addAll(List.of(each.first(), each.last())));
        List<Document> page =
                sources.history()
                        .numberedLike(
                                like,
                                isDated
                                        ? new TableHistory.Days(
                                                Collections.min(bounds), Collections.max(bounds))
                                        : null,
                                below,
                                PAGE_ROWS);
        if (!like.equals(table.read(List.of(like.id()), Freshness.PRIMARY).get(like.id()))) {
            return false;
        }
        for (Document row : page) {
            if (isWaiting.test(row.id())) {
                numbered.add(row.id());
            }
            if (row.problem() == null) {
                add(row);
                below = row.id();
            }
        }
        isDone = page.size() < PAGE_ROWS || page.stream().allMatch(row -> row.problem() != null);
        return true;
    }

    private void add(Document row) throws SQLException {
        String value = requireNonNull(row.number());
        Long number = texts.numberOf(value);
        if (number == null) {
            return;
        }
        for (Tally tally : talliesOf(row, number)) {
            int index = tally.range.indexOf(number);
            if (greatestId == null) {
                greatestId = row.id();
                positionOfGreatestId = tally.position + index;
            }
            leastId = row.id();
            if (!tally.present.get(index)) {
                tally.present.set(index);
                tally.dateSum += SummaryHash.of(number, String.valueOf(row.date()));
                for (int i = 0; i < names.size(); i++) {
                    tally.keySums[i] += SummaryHash.ofKey(number, key(i, row).text());
                }
            }
        }
        nextId = greatestId == null ? row.id() : nextId;
    }

    /** Each period has the same numbers. The row's date tells them apart, or else its text. */
    private List<Tally> talliesOf(Document row, long number) {
        String frame = row.date() == null ? texts.frameOf(requireNonNull(row.number())) : null;
        List<Tally> found = new ArrayList<>(1);
        for (TreeMap<Long, Tally> period : periods.values()) {
            Map.Entry<Long, Tally> floor = period.floorEntry(number);
            Tally tally = floor == null ? null : floor.getValue();
            if (tally != null
                    && tally.range.indexOf(number) >= 0
                    && tally.range.admits(row.date())
                    && (frame == null || tally.frame == null || frame.equals(tally.frame))) {
                found.add(tally);
            }
        }
        return found;
    }

    /** Whether a row has a number of the sequence, and none of the ranges. */
    boolean isOutside(Document row) throws SQLException {
        Long number = row.problem() == null ? texts.numberOf(requireNonNull(row.number())) : null;
        return number != null && talliesOf(row, number).isEmpty();
    }

    private RowKey key(int name, Document row) {
        return new RowKey(names.get(name), row.id().toString(), 1);
    }

    /** The missing number that a last key or a digest proves to be of this row's id, or null. */
    @Nullable Lost lostBy(Document row) {
        for (Tally tally : tallies) {
            Range range = tally.range;
            if (!range.admits(row.date())) {
                continue;
            }
            RowKey last = RowKey.parse(range.lastKey());
            if (last != null
                    && last.id().equals(row.id().toString())
                    && !tally.present.get(range.count() - 1)
                    && isOwn(last)) {
                return lost(tally, range.last(), last, row);
            }
            if (tally.present.cardinality() == range.count() - 1) {
                long number = range.number(tally.present.nextClearBit(0));
                for (int i = 0; i < names.size(); i++) {
                    RowKey key = key(i, row);
                    // If the keys of other rows are in the digest too, it also proves the name.
                    if (tally.keySums[i] + SummaryHash.ofKey(number, key.text())
                                    == range.keyDigest()
                            && (range.count() > 1 || isOwn(key))) {
                        return lost(tally, number, key, row);
                    }
                }
            }
        }
        return null;
    }

    /** The key of another table's row can equal the id of one of this table's rows. */
    private boolean isOwn(RowKey key) {
        return own.include(key.name())
                || (RowKey.isUuid(key.id()) && !key.name().equals(RowKey.KEYED));
    }

    private Lost lost(Tally tally, long number, RowKey key, Document row) {
        Range.Dates dates = tally.range.dates();
        LocalDate date = row.date();
        boolean isOfDate =
                dates == null
                        || (date == null
                                ? table.shape().dates() == DocumentTable.Dates.NONE
                                : dates.first().equals(dates.last())
                                        || tally.dateSum + SummaryHash.of(number, date.toString())
                                                == dates.digest());
        return new Lost(tally.range, number, key, isOfDate);
    }

    /**
     * A range of which the table lacks a number that could be this row's; null if there is none.
     */
    @Nullable Range lackingFor(Document row, boolean isDated) {
        long from = firstPossible(row, isDated);
        for (Tally tally : tallies) {
            Range range = tally.range;
            if (range.admits(row.date())
                    && from < tally.position + range.count()
                    && tally.present.nextClearBit((int) Math.max(0, from - tally.position))
                            < range.count()) {
                return range;
            }
        }
        return null;
    }

    /** Whether the table lacks the first number of the row's date, and all that come before it. */
    boolean lacksBeginning(Document row) {
        for (Tally tally : tallies) {
            if (tally.range.admits(row.date())) {
                return !tally.present.get(0);
            } else if (!tally.present.isEmpty()) {
                return false;
            }
        }
        return false;
    }

    /** The position before which missing numbers are taken to be those of deleted rows. */
    private long firstPossible(Document row, boolean isDated) {
        List<Tally> used = tallies.stream().filter(each -> !each.present.isEmpty()).toList();
        if (used.isEmpty()) {
            return Long.MAX_VALUE;
        } else if (isAfter(row.id(), greatestId)) {
            return !isDated && isAfter(row.id(), nextId) ? Long.MAX_VALUE : positionOfGreatestId;
        } else if (isAfter(leastId, row.id())) {
            return 0;
        } else if (isDated || row.id() instanceof Number) {
            return used.get(0).position + used.get(0).present.nextSetBit(0);
        }
        Tally last = used.get(used.size() - 1);
        RowKey key = RowKey.parse(tallies.get(tallies.size() - 1).range.lastKey());
        boolean endsWithOwnKey = key != null && (own.include(key.name()) || !own.isProven());
        return endsWithOwnKey ? last.position + last.present.length() : Long.MAX_VALUE;
    }

    /** Only integers tell the age of a row. */
    static boolean isAfter(@Nullable Object id, @Nullable Object other) {
        return id instanceof Number one
                && other instanceof Number two
                && one.longValue() > two.longValue();
    }

    /** Whether the table lacks a number that is at most this many steps from another. */
    boolean lacksNear(long number, int steps) {
        for (Tally tally : tallies) {
            Range range = tally.range;
            for (int i = tally.present.nextClearBit(0);
                    i < range.count();
                    i = tally.present.nextClearBit(i + 1)) {
                if (Math.abs((range.number(i) - number) / range.step()) <= steps) {
                    return true;
                }
            }
        }
        return false;
    }
}
