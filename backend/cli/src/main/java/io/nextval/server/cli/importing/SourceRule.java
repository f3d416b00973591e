package io.nextval.server.cli.importing;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * Decides whether an import may create or move sequences. A source that keeps issuing values
 * reaches those of the cluster without an error, so the user must say what prevents that. Pure.
 */
public final class SourceRule {
    private static final Set<Outcome.Kind> CHANGES =
            Set.of(Outcome.Kind.WOULD_CREATE, Outcome.Kind.WOULD_MOVE_ON);

    private SourceRule() {}

    /**
     * Returns why an import without caps must change nothing; null if it may.
     *
     * @param ofDatabase false if the sources are files or a Nextval cluster, which get no caps
     * @param margin null if the user has given none
     */
    public static @Nullable String objection(boolean ofDatabase, @Nullable Long margin) {
        if (ofDatabase && (margin == null || margin > 0)) {
            return "a database that keeps issuing values can use up the margin, and then repeats the cluster's ids without an error. Add --caps FILE. If all its clients have stopped for good, give --margin 0 instead. See docs/reference/import.md#caps";
        }
        return margin == null
                ? "it is unknown how many more values the source issues before its clients switch to the cluster. Add a --margin N that exceeds them, such as --margin 100000, or --margin 0 if it has issued its last value"
                : null;
    }

    /** Whether a dry run has found something to change. An import that finds nothing may pass. */
    public static boolean wouldChange(List<Outcome> outcomes) {
        return outcomes.stream().anyMatch(each -> CHANGES.contains(each.kind()));
    }
}
