package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.Outcome.Kind;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Advice for an import from running databases that writes no caps. */
public final class CapsAdvice {
    private static final Set<Kind> NEW_BOUNDARY =
            Set.of(Kind.CREATED, Kind.MOVED_ON, Kind.WOULD_CREATE, Kind.WOULD_MOVE_ON);

    private CapsAdvice() {}

    /** Returns nothing if no sequence has a new boundary. {@link ColumnAdvice} covers counters. */
    public static Optional<String> of(List<String> sources, List<Outcome> outcomes) {
        boolean live =
                sources.stream()
                        .anyMatch(
                                url -> url.startsWith("jdbc:") && !url.startsWith("jdbc:nextval:"));
        return live
                        && outcomes.stream()
                                .anyMatch(
                                        each ->
                                                !each.isColumn()
                                                        && NEW_BOUNDARY.contains(each.kind()))
                ? Optional.of(
                        "Action is needed if the databases are in use: without --caps, the import leaves their sequences uncapped. A database that uses up the margin then repeats the cluster's ids without an error. See docs/reference/import.md#caps.")
                : Optional.empty();
    }
}
