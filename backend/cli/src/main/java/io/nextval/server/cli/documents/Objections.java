package io.nextval.server.cli.documents;

import io.nextval.server.config.StartupException;
import io.nextval.server.text.PlainText;
import io.nextval.sql.QualifiedName;

import org.jspecify.annotations.Nullable;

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
    private final Map<Doubt.Kind, Listing> doubts = new EnumMap<>(Doubt.Kind.class);

    private static final class Listing {
        final StringBuilder lines = new StringBuilder();
        long count;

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
            doubts.computeIfAbsent(doubt.kind(), first -> new Listing()).add(doubt.text());
        }
    }

    /** Throws with exit code 1, unless there are only doubts that the user accepts. */
    void requireNone(Set<Doubt.Kind> accepted, Purpose purpose) {
        StringBuilder text = new StringBuilder();
        if (conflicts.count > 0) {
            text.append(
                    "\n\nCorrect or remove these rows; conflicts: "
                            + conflicts.count
                            + conflicts.text());
        }
        doubts.forEach(
                (kind, listing) -> {
                    if (!accepted.contains(kind)) {
                        text.append(
                                "\n\n"
                                        + kind.heading
                                        + ":"
                                        + listing.text()
                                        + "\nLikely cause: "
                                        + kind.likelyCause
                                        + ".\nOnly if "
                                        + kind.acceptableIf
                                        + ", add --accept "
                                        + argument(kind));
                    }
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

    /** Quoted for a shell, if the name needs it. */
    private String argument(Doubt.Kind kind) {
        String value = PlainText.oneLine(sequence.toSql()) + "=" + kind.word();
        return value.matches("[\\w.=]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }

    /** The doubts with their counts, as in "missing (2)"; empty if there are none. */
    String summary() {
        return doubts.entrySet().stream()
                .map(each -> each.getKey().word() + " (" + each.getValue().count + ")")
                .collect(Collectors.joining(", "));
    }

    /** The doubts that were accepted, line by line. */
    List<String> lines() {
        return doubts.values().stream()
                .flatMap(listing -> listing.text().lines().skip(1))
                .map(line -> "accepted: " + line.strip())
                .toList();
    }
}
