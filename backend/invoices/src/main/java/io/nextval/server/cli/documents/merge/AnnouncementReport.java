package io.nextval.server.cli.documents.merge;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Counts the decisions of {@link Announcements}, and reports them to the operator. Not thread-safe.
 */
final class AnnouncementReport {
    private static final int GAPS_NAMED_MAX = 10;

    private final List<String> gaps = new ArrayList<>();
    private long open;
    private long awaited;
    private long returning;
    private long ofUnknownOrigin;
    private long unannounced;
    private @Nullable Path unannouncedFile;

    /** The part of the verdict that a line belongs to. */
    enum Kind {
        /** The line only informs the operator. */
        NOTE,
        /** The operator must do or check something. */
        ACTION
    }

    record Line(Kind kind, String text) {}

    /** Counts a document whose number stays open or is opened again. */
    void countOpen() {
        open++;
    }

    /** Counts an open number whose row still waits for it. */
    void countAwaited() {
        awaited++;
    }

    long awaited() {
        return awaited;
    }

    /** Counts a settled number that the numbering will store in its row again. */
    void countReturning() {
        returning++;
    }

    /** Counts a document of an export for which no key shows how it was numbered. */
    void countOfUnknownOrigin() {
        ofUnknownOrigin++;
    }

    void addGap(long first, long last, String counter) {
        if (gaps.size() < GAPS_NAMED_MAX) {
            gaps.add(first + (first == last ? "" : " to " + last) + " of " + counter);
        } else if (gaps.size() == GAPS_NAMED_MAX) {
            gaps.add("and more");
        }
    }

    /** Names the file that lists the unannounced documents. */
    void nameFile(Path file, long documents) {
        unannouncedFile = file;
        unannounced = documents;
    }

    /**
     * @param hasExports whether a source is an export, which cannot prove that a row waits
     * @param cautions the warnings about the tables' keys
     */
    List<Line> lines(boolean hasExports, List<String> cautions) {
        List<Line> lines = new ArrayList<>();
        addCount(
                lines,
                Kind.NOTE,
                open,
                "Documents whose numbers are open: %,d. The numbering announces and settles them at its start, so close no period until then. If you have a listener, it may hear of some again.");
        if (hasExports) {
            addCount(
                    lines,
                    Kind.ACTION,
                    awaited,
                    "Check that the export is current. It has no document for %,d of the open numbers. The numbering stores such a number if its row still waits for it.");
        } else {
            addCount(
                    lines,
                    Kind.NOTE,
                    awaited,
                    "Open numbers whose rows still wait: %,d. The numbering stores them at its start.");
        }
        addCount(
                lines,
                Kind.NOTE,
                returning,
                "Rows that have lost their numbers: %,d. The numbering stores these numbers again at its start.");
        if (!gaps.isEmpty()) {
            lines.add(new Line(Kind.ACTION, gapsText()));
        }
        if (unannouncedFile != null) {
            lines.add(new Line(Kind.ACTION, unannouncedText(unannouncedFile)));
        }
        addCount(
                lines,
                Kind.ACTION,
                ofUnknownOrigin,
                "If the newer documents were numbered after their commit, give their table with --table-file instead. Otherwise no listener is called for them: %,d.");
        cautions.forEach(caution -> lines.add(new Line(Kind.ACTION, "warning: " + caution)));
        return lines;
    }

    private String gapsText() {
        return "To close a gap, follow docs/incidents/restore.md#close-a-gap before you start the numbering. Rows wait for numbers, and may have drawn these skipped ones: "
                + String.join("; ", gaps)
                + ".";
    }

    private String unannouncedText(Path file) {
        return String.format(
                Locale.ROOT,
                "warning: check whether your listener has handled the documents that are settled without a call to it: %,d. They are listed in %s",
                unannounced,
                file);
    }

    private static void addCount(List<Line> lines, Kind kind, long count, String format) {
        if (count > 0) {
            lines.add(new Line(kind, String.format(Locale.ROOT, format, count)));
        }
    }
}
