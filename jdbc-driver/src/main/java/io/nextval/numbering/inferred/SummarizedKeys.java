package io.nextval.numbering.inferred;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SqlStates;
import io.nextval.numbering.inferred.KnownKeys.DrawAgain;
import io.nextval.numbering.inferred.KnownKeys.Held;
import io.nextval.numbering.inferred.KnownKeys.Refused;
import io.nextval.numbering.inferred.KnownKeys.Store;
import io.nextval.numbering.inferred.KnownKeys.Verdict;
import io.nextval.numbering.inferred.KnownKeys.Wait;
import io.nextval.numbering.inferred.RangeScan.Lost;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.ledger.Ledger.Summaries;
import io.nextval.numbering.ledger.Range;
import io.nextval.numbering.numberer.Backlog;
import io.nextval.numbering.numberer.Draw;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides about rows that may have had a number which is summarized. The cluster takes such a row's
 * key for a new one, so the table must show that it has not lost the number. "Summarized keys" in
 * {@code docs/internals/inferred-keys.md} has the argument. Used by one thread at a time.
 */
final class SummarizedKeys {
    private static final int PREDECESSORS = 128;

    /** A search also lists the rows that other instances are just numbering. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** To find the range before that of a date, which is normally of the same month or the last. */
    private static final int EARLIER_MONTHS = 2;

    private final Sources sources;
    private final DocumentTable table;

    private final Backlog backlog;
    private final RangeScans scans;

    /** The later attempts of a scan's series. Reading them scans the accounts. */
    private final Map<RangeScan, List<Account>> attempts = new WeakHashMap<>();

    SummarizedKeys(Sources sources, Backlog backlog, RangeScans scans) {
        this.sources = sources;
        this.table = sources.table();

        this.backlog = backlog;
        this.scans = scans;
    }

    /** Returns no verdict for a row that may draw as usual. An ordinary row causes no call. */
    Map<Document, Verdict> judge(Sequence sequence, Names names, List<Document> rows)
            throws SQLException {
        Map<String, List<Document>> bySeries = new LinkedHashMap<>();
        for (Document row : rows) {
            if (!(row.date() == null && backlog.wasJustReported(row.id()))
                    && needsCheck(sequence, row)) {
                bySeries.computeIfAbsent(row.seriesOrEmpty(), first -> new ArrayList<>()).add(row);
            }
        }
        Map<Document, Verdict> verdicts = new LinkedHashMap<>();
        if (bySeries.size() > 2 && !sources.accounts().hasRanges(sequence.name())) {
            return verdicts; // one call in place of one for each series
        }
        for (List<Document> ofSeries : bySeries.values()) {
            Series series = null;
            for (Document row : ofSeries) {
                try {
                    if (series == null) {
                        series = new Series(sequence, names, ranges(sequence, ofSeries));
                    }
                    Verdict verdict = series.judge(row);
                    if (verdict != null) {
                        verdicts.put(row, verdict);
                    }
                } catch (SQLException e) {
                    verdicts.put(row, failed(sequence, e));
                }
            }
        }
        return verdicts;
    }

    /** A recent document is too young for a summary, and a guard keeps each row's number. */
    private boolean needsCheck(Sequence sequence, Document row) throws SQLException {
        Summaries summaries = sequence.summaries();
        return summaries != null
                && (row.date() == null || !row.date().isAfter(summaries.recentAfter()))
                && !sources.history().isGuarded();
    }

    /** The ranges that can matter to these rows of one series. */
    private List<Range> ranges(Sequence sequence, List<Document> rows) throws SQLException {
        LocalDate earliest =
                rows.stream()
                        .map(row -> row.date() == null ? LocalDate.MIN : row.date())
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
        return sources.accounts()
                .ranges(
                        sequence.name(),
                        rows.get(0).seriesOrEmpty(),
                        earliest.getYear() < 2 ? null : earliest.minusMonths(EARLIER_MONTHS));
    }

    /** Any error of a check is the row's, unless it is an outage or asks for a retry. */
    private static Verdict failed(Sequence sequence, SQLException e) throws SQLException {
        if (Database.isOfServer(e) || SqlStates.of(e).matches("(NV|40)...")) {
            throw e;
        }
        String finding =
                "it may have lost a summarized number, and the numbers cannot be compared: "
                        + e.getMessage();
        return SqlStates.isDenied(e)
                ? new Held(
                        finding + ". Grant SELECT on the sequence " + sequence.name().readable(),
                        null,
                        null)
                : new Refused(new SQLException(finding, SqlStates.of(e), e));
    }

    /** The ranges of one series, as one call has read them. */
    private final class Series {
        private final Sequence sequence;
        private final Names names;
        private final List<Range> ranges;

        /** An id that is younger than all rows with summarized numbers. */
        private @Nullable Object youngId;

        private @Nullable List<Account> openAttempts;

        /** Also those from before {@link #EARLIER_MONTHS}, which few rows need. */
        private @Nullable List<Range> allRanges;

        Series(Sequence sequence, Names names, List<Range> ranges) {
            this.sequence = sequence;
            this.names = names;
            this.ranges = ranges;
        }

        @Nullable Verdict judge(Document row) throws SQLException {
            List<Range> possible = possible(row);
            return possible.isEmpty() ? null : judge(row, possible);
        }

        /** The ranges of the row's date, and the one before them. */
        private List<Range> possible(Document row) {
            List<Range> possible = new ArrayList<>();
            for (int i = 0; i < ranges.size(); i++) {
                if (ranges.get(i).admits(row.date())) {
                    if (possible.isEmpty() && i > 0) {
                        possible.add(ranges.get(i - 1));
                    }
                    possible.add(ranges.get(i));
                }
            }
            return possible;
        }

        /** All ranges of the series, from the first to the last that has the row's date. */
        private List<Range> rangesUpTo(Document row) throws SQLException {
            if (allRanges == null) {
                allRanges = sources.accounts().ranges(sequence.name(), row.seriesOrEmpty(), null);
            }
            int end = allRanges.size();
            while (end > 0 && !allRanges.get(end - 1).admits(row.date())) {
                end--;
            }
            return allRanges.subList(0, end);
        }

        private @Nullable Verdict judge(Document row, List<Range> possible) throws SQLException {
            boolean isReported = backlog.wasJustReported(row.id());
            boolean isDated = row.date() != null && possible.get(0).dates() != null;
            if (!isDated && (isReported || isYoung(row))) {
                return null;
            }
            RangeScan scan =
                    !isDated && backlog.waitedNanos(row.id()) < GRACE_NANOS
                            ? null
                            : scans.of(sequence, names, row, possible);
            if (scan == null) {
                return new Wait();
            }
            Lost lost = scan.lostBy(row);
            Range lacking = null;
            if (lost == null && !isReported) {
                lacking = scan.lackingFor(row, isDated);
                if (lacking == null && isDated && scan.lacksBeginning(row)) {
                    // The rows were archived only if the table has no earlier number either.
                    RangeScan wider = scans.of(sequence, names, row, rangesUpTo(row));
                    if (wider == null) {
                        return new Wait();
                    }
                    lacking = wider.lackingFor(row, isDated);
                }
            }
            boolean isSuspect = lost != null || lacking != null;
            RowKey key = new RowKey(names.current(), row.id().toString(), 1);
            Account release = release(row, scan, isSuspect);
            if (release != null) {
                key = requireNonNull(RowKey.parse(release.key()));
                if (!isSuspect || release.isSettled() || key.isReleaseAt(names.origin().place())) {
                    return new DrawAgain(key);
                }
            }
            return lost != null
                    ? verdict(row, key, lost)
                    : lacking != null ? hold(row, key, lacking) : null;
        }

        /** Whether the rows before this one have numbers, and none that is summarized. */
        private boolean isYoung(Document row) throws SQLException {
            if (RangeScan.isAfter(row.id(), youngId)) {
                return true;
            } else if (!(row.id() instanceof Number)) {
                return false;
            }
            List<Document> before =
                    sources.history().numberedLike(row, null, row.id(), PREDECESSORS);
            if (before.size() < PREDECESSORS) {
                return false;
            }
            RangeScan all = new RangeScan(sources, scans.texts(sequence, row), names, ranges);
            for (Document each : before) {
                if (!all.isOutside(each)) {
                    return false;
                }
            }
            youngId = row.id();
            return true;
        }

        /** The latest number that an operator has drawn for the row. Its first key may be gone. */
        private @Nullable Account release(Document row, RangeScan scan, boolean isSuspect)
                throws SQLException {
            if (!attempts.containsKey(scan)) {
                attempts.put(
                        scan,
                        sources.accounts()
                                .laterAttempts(sequence.name(), row.seriesOrEmpty(), false));
            }
            if (isSuspect && openAttempts == null) {
                openAttempts =
                        sources.accounts()
                                .laterAttempts(sequence.name(), row.seriesOrEmpty(), true);
            }
            List<Account> all = new ArrayList<>(requireNonNull(attempts.get(scan)));
            all.addAll(openAttempts == null ? List.of() : openAttempts);
            Account latest = null;
            for (Account account : all) {
                RowKey key = RowKey.parse(account.key());
                if (key != null
                        && key.isRelease()
                        && key.id().equals(row.id().toString())
                        && names.include(key.name())
                        && (latest == null || account.drawnMillis() >= latest.drawnMillis())) {
                    latest = account;
                }
            }
            return latest;
        }

        private Verdict verdict(Document row, RowKey key, Lost lost) {
            String value = scans.texts(sequence, row).valueOf(lost.range(), lost.number());
            if (value != null && lost.isOfDate() && RowKey.isUuid(row.id())) {
                NumberRef number =
                        NumberRef.ofKey(sequence.name(), row.seriesOrEmpty(), lost.key().text());
                return new Store(new Draw(row, value, number, row.date(), Draw.Source.RESTORED));
            }
            return hold(
                    row,
                    key,
                    "its key had %s, which is summarized%s. Either the row has lost its number, or another document had this id"
                            .formatted(
                                    value != null ? value : "the number " + lost.number(),
                                    lost.isOfDate() ? "" : " and may be of another date"),
                    value);
        }

        private Held hold(Document row, RowKey key, Range lacking) {
            return hold(
                    row,
                    key,
                    "the table lacks some of the summarized numbers %d to %d%s, one of which may have been this row's"
                            .formatted(
                                    lacking.first(),
                                    lacking.last(),
                                    lacking.periodStart().isEmpty()
                                            ? ""
                                            : " of the period from " + lacking.periodStart()),
                    null);
        }

        private Held hold(Document row, RowKey key, String finding, @Nullable String value) {
            Document earlier = row.numbered(value != null ? value : "<number>", row.date());
            RowKey release = key.release(names.origin().place());
            return new Held(
                    "it has no number, but %s. If it was issued with a number, run in the database: %s; If it is a new document, run in Nextval: %s; See docs/incidents/held-documents.md"
                            .formatted(
                                    finding,
                                    table.updateStatement(earlier),
                                    KnownKeys.releaseStatement(sequence.name(), row, release)),
                    value != null ? earlier : null,
                    release);
        }
    }

    /**
     * Whether the table lacks a summarized number near an open one; null if the row must ask again.
     */
    @Nullable Boolean lacksNeighbours(
            Sequence sequence, Names names, Document row, Account open, int steps)
            throws SQLException {
        if (!needsCheck(sequence, row)) {
            return false;
        }
        List<Range> near = new ArrayList<>();
        for (Range range : sources.accounts().ranges(sequence.name(), open.series(), null)) {
            long distance =
                    Math.min(
                            Math.abs(range.first() - open.number()),
                            Math.abs(range.last() - open.number()));
            if (range.periodStart().equals(open.periodStart())
                    && distance / Math.abs(range.step()) <= steps) {
                near.add(range);
            }
        }
        if (near.isEmpty()) {
            return false;
        }
        try {
            RangeScan scan = scans.of(sequence, names, row, near);
            return scan == null ? null : Boolean.valueOf(scan.lacksNear(open.number(), steps));
        } catch (SQLException e) {
            if (!SqlStates.isDenied(e)) {
                throw e;
            }
            return true;
        }
    }
}
