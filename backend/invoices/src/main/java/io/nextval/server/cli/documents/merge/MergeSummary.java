package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.documents.merge.AnnouncementReport.Kind;
import io.nextval.server.cli.documents.merge.AnnouncementReport.Line;
import io.nextval.server.instruments.LogText;
import io.nextval.sql.model.QualifiedName;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What a {@link DocumentMerge} has found, for the operator. */
public final class MergeSummary {

    private static final int SERIES_NAMED_MAX = 10;

    final List<String> remarks = new ArrayList<>();
    long documents;
    long withoutNumber;
    long counters;
    long newCounters;
    long archivedCounters;
    long margin;
    long later;
    long laterWithoutKey;
    long skipped;
    long newKeys;
    long stillOpen;
    long settledWithoutDocument;
    long misdated;
    long unchecked;
    boolean hasKeys;
    boolean hasExports;
    boolean lostRows;
    boolean isEventLog;
    List<Line> announcements = List.of();
    List<String> newSeries = List.of();
    String acceptedDoubts = "";

    List<String> cautions = List.of();

    /** Of the counters that have moved; of all counters if none has. */
    LastDocuments newest = new LastDocuments();

    /** The details of the plan, line by line. */
    public List<String> lines(QualifiedName name) {
        List<String> lines = new ArrayList<>();
        lines.add(
                String.format(
                                Locale.ROOT,
                                "%s follows its documents. Documents: %,d; beyond the last known position: %,d",
                                name.toSql(),
                                documents,
                                later)
                        + (counters == 0
                                ? ""
                                : String.format(
                                        Locale.ROOT,
                                        "; counters: %,d, of which new: %,d",
                                        counters,
                                        newCounters)));
        add(
                lines,
                stillOpen,
                "numbers that stay open, because no document has them: %,d. nextval audit lists them");
        add(
                lines,
                isEventLog ? 0 : settledWithoutDocument,
                lostRows
                        ? "settled numbers whose documents are lost or archived: %,d"
                        : "warning: check that the missing documents are archived; settled numbers without a document: %,d");

        add(
                lines,
                unchecked,
                "documents of closed periods or forgotten accounts, which change nothing: %,d");
        remarks.forEach(remark -> lines.add("  " + remark));
        return lines;
    }

    /** Whether the newest rows may be missing, so that a margin follows the documents. */
    boolean mayLackRows() {
        return lostRows || isEventLog;
    }

    /** Whether the documents decide every counter, without a doubt. */
    boolean isProof() {
        return acceptedDoubts.isEmpty() && archivedCounters == 0 && !isEventLog;
    }

    /** What the verdict tells the operator about the sequence, line by line. */
    List<String> notes() {
        List<String> lines = new ArrayList<>();
        add(lines, skipped, "numbers that are skipped, because the newer documents have gaps: %,d");
        add(
                lines,
                archivedCounters,
                "counters of old periods that have no documents, and skip "
                        + String.format(Locale.ROOT, "%,d", margin)
                        + " values: %,d");
        if (isEventLog) {
            lines.add(
                    "  An event log skips a margin, because its newest events may have been deleted. Its readers must pass the skipped numbers; see docs/incidents/restore.md#an-event-log");
        }
        announcements(Kind.NOTE).forEach(line -> lines.add("  " + line));
        return lines;
    }

    /** What the operator must do, line by line. */
    List<String> actions() {
        List<String> lines = new ArrayList<>();
        if (later == 0 && hasExports && !mayLackRows()) {
            lines.add(
                    "check that the export is current: no document lies beyond the last known position.");
        }
        add(
                lines,
                hasKeys ? laterWithoutKey : 0,
                "give the keys of the documents, unless they were numbered after their commit; otherwise a retry would get a second number. Newer documents without an idempotency key: %,d");
        add(
                lines,
                misdated,
                "check that the column has the date of issue; documents with another date than their number: %,d");
        if (!newSeries.isEmpty()) {
            lines.add(
                    "check that these new series are not other spellings of known ones: "
                            + newSeries.stream()
                                    .limit(SERIES_NAMED_MAX)
                                    .map(LogText::quoted)
                                    .collect(Collectors.joining(", "))
                            + (newSeries.size() > SERIES_NAMED_MAX
                                    ? " and " + (newSeries.size() - SERIES_NAMED_MAX) + " more"
                                    : ""));
        }
        lines.addAll(announcements(Kind.ACTION));
        cautions.forEach(caution -> lines.add("check the documents: " + caution));
        if (!acceptedDoubts.isEmpty()) {
            lines.add(
                    "check the doubts that you have accepted without evidence: "
                            + acceptedDoubts
                            + (lostRows
                                    ? ""
                                    : ". If the database has lost rows, run this command with --lost-rows."));
        }
        lines.replaceAll(String::strip);
        return lines;
    }

    private static void add(List<String> lines, long count, String format) {
        if (count > 0) {
            lines.add("  " + String.format(Locale.ROOT, format, count));
        }
    }

    /** The rows that were left out, and warnings. */
    public List<String> remarks() {
        return remarks;
    }

    /** What becomes of the calls of a listener, line by line. */
    public List<String> announcements() {
        return announcements.stream().map(Line::text).toList();
    }

    private List<String> announcements(Kind kind) {
        return announcements.stream().filter(line -> line.kind() == kind).map(Line::text).toList();
    }

    /** The result of a reconciliation, in one line. */
    public String keys(QualifiedName name, boolean dryRun) {
        return String.format(
                Locale.ROOT,
                "%s: new keys %s: %d; already known: %d; rows without a number: %d",
                name.toSql(),
                dryRun ? "to load" : "loaded",
                newKeys,
                documents - newKeys,
                withoutNumber);
    }
}
