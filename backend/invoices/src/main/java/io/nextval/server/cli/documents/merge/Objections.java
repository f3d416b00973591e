package io.nextval.server.cli.documents.merge;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.documents.Acceptance;
import io.nextval.server.cli.documents.Doubt;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The conflicts and the doubts that stop a command before it changes anything. One thread. */
final class Objections {

    private static final int LISTED_MAX = 100;

    private final QualifiedName sequence;
    private final Listing conflicts = new Listing();

    /** A counter has at most one doubt of each kind. */
    private final Map<Doubt.Kind, List<Doubt>> doubts = new EnumMap<>(Doubt.Kind.class);

    private boolean suggestsLostRows;

    private static final class Listing {
        final StringBuilder lines = new StringBuilder();
        long count;

        static Listing of(List<Doubt> doubts) {
            Listing listing = new Listing();
            doubts.forEach(doubt -> listing.add(doubt.text()));
            return listing;
        }

        void add(String text) {
            if (count++ < LISTED_MAX) {
                lines.append("\n  ").append(PlainText.oneLine(text));
            }
        }

        String text() {
            return lines + (count > LISTED_MAX ? "\n  and " + (count - LISTED_MAX) + " more" : "");
        }
    }

    Objections(QualifiedName sequence) {
        this.sequence = sequence;
    }

    void conflict(String text) {
        conflicts.add(text);
    }

    void add(@Nullable Doubt doubt) {
        if (doubt != null) {
            doubts.computeIfAbsent(doubt.kind(), first -> new ArrayList<>()).add(doubt);
        }
    }

    /** Adds a doubt about a counter, which {@link ContinuationRule#subject} has named. */
    void add(String counter, @Nullable Doubt doubt) {
        add(doubt == null ? null : doubt.about(counter));
    }

    /** Notes that the documents end before numbers that the records show to be in use. */
    void suggestLostRows() {
        suggestsLostRows = true;
    }

    /** Throws with exit code 1, unless there are only doubts that the user accepts. */
    void requireNone(Set<Acceptance> accepted, Purpose purpose) {
        StringBuilder text = new StringBuilder();
        if (conflicts.count > 0) {
            text.append("\n\nCorrect these rows; conflicts: ")
                    .append(conflicts.count)
                    .append(conflicts.text())
                    .append(
                            "\nKeep every row that has a number, or that number can be issued again. See docs/reference/documents.md#conflicts");
        }
        doubts.forEach(
                (kind, all) -> {
                    List<Doubt> open =
                            all.stream()
                                    .filter(doubt -> !Acceptance.covers(accepted, doubt))
                                    .toList();
                    text.append(open.isEmpty() ? "" : refusal(kind, open, purpose));
                });
        if (!text.isEmpty()) {
            throw StartupException.ofLines(
                    StartupException.EXIT_FAILURE,
                    (purpose == Purpose.RECONCILE ? "nothing was loaded" : "nothing was written")
                            + ": the documents do not agree with sequence "
                            + PlainText.oneLine(sequence.toSql())
                            + "."
                            + text);
        }
    }

    /** The option accepts only the doubts that are listed, so the user has seen each of them. */
    private String refusal(Doubt.Kind kind, List<Doubt> open, Purpose purpose) {
        List<String> subjects =
                open.stream().limit(LISTED_MAX).map(Doubt::subject).distinct().toList();
        String finding =
                "\n\n"
                        + kind.heading
                        + ":"
                        + Listing.of(open).text()
                        + "\nLikely cause: "
                        + kind.likelyCause;
        boolean mayBeLost =
                kind == Doubt.Kind.MISSING
                        && purpose == Purpose.RESTORE
                        && !subjects.equals(List.of(Doubt.SOURCES));
        if (mayBeLost) {
            finding +=
                    ".\nIf the rows are events that a purge deletes, set event-log = true in their table files"
                            + ".\nIf the database was restored from a backup, or is a replica, add --lost-rows, and a --margin SEQUENCE=N to skip beyond the documents";
        }
        if (mayBeLost && suggestsLostRows) {
            // Accepting this doubt would repeat the numbers of all rows that are newer than the
            // records.
            return finding
                    + ".\nIf these documents were deleted on purpose, newer ones may be gone too, so they need that margin as well; see docs/reference/documents.md#missing";
        }
        return finding
                + ".\nOnly if "
                + (mayBeLost ? "the database has lost no rows, and " : "")
                + kind.acceptableIf
                + ", add --accept "
                + argument(kind, subjects)
                + (subjects.size() > 1
                        ? "\nCheck each entry of that list, and accept only those for which this is true."
                        : "");
    }

    /** The conflict of a document that a reconciliation would have to move its counter past. */
    static String liesAhead(QualifiedName name, NumberedDocument ahead, boolean isEvent) {
        if (isEvent) {
            return "lies ahead, so the sequence would issue this number again, and later events may have been deleted. Choose an N far beyond this number and the position of every reader, and first run SELECT advance("
                    + literal(name.toSql())
                    + ", N, 'margin of a restore')";
        }
        return "lies ahead, so the sequence would issue this number again; if it is right, first run SELECT advance("
                + literal(name.toSql())
                + ", "
                + ahead.number()
                + (ahead.series().isEmpty() ? "" : ", series => " + literal(ahead.series()))
                + (ahead.day() == Days.NONE
                        ? ""
                        : ", on_date => " + literal(Days.text(ahead.day())))
                + ")";
    }

    private static String literal(String text) {
        return SqlQuotes.literal(text).replaceAll("\\p{Cntrl}", " ");
    }

    /** Quoted for a shell, if the name needs it. */
    private String argument(Doubt.Kind kind, List<String> subjects) {
        String value =
                PlainText.oneLine(sequence.toSql())
                        + "="
                        + kind.word()
                        + (subjects.contains("") ? "" : ":" + String.join(",", subjects));
        return value.matches("[\\w.=:,/%+-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }

    /** The doubts with their counts, as in "missing (2)"; empty if there are none. */
    String summary() {
        return doubts.entrySet().stream()
                .map(each -> each.getKey().word() + " (" + each.getValue().size() + ")")
                .collect(Collectors.joining(", "));
    }

    /** The doubts that were accepted, line by line. */
    List<String> lines() {
        return doubts.values().stream()
                .flatMap(some -> Listing.of(some).text().lines().skip(1))
                .map(line -> "accepted: " + line.strip())
                .toList();
    }
}
