package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.position.MarginRule;

import java.util.ArrayList;
import java.util.List;

/** What an import tells the user after its report. */
public final class Remarks {
    private Remarks() {}

    /**
     * Returns the lines for standard error.
     *
     * @param countersRun whether the counters of columns may go on without a cap
     */
    public static List<String> of(
            String source, List<Outcome> outcomes, boolean dryRun, boolean countersRun) {
        List<String> lines = new ArrayList<>();
        if (outcomes.stream().anyMatch(each -> each.kind() == Outcome.Kind.NOT_TRIED)) {
            lines.add(
                    "Action is needed, because the import is incomplete. The connection to the cluster was lost. When the cluster is reachable, run the same import again to import the remaining sequences.");
        }
        if (dryRun) {
            lines.add("Dry run: nothing was written.");
        }
        if (outcomes.isEmpty()) {
            lines.add(
                    "There is nothing to import in "
                            + source
                            + ": it defines no sequence or auto-increment column, or the options select none.");
        }
        if (!dryRun && Importer.skipsInNewCounters(outcomes)) {
            lines.add(
                    "Action is needed after the cut-over, or every new counter begins with a gap. "
                            + MarginRule.NEW_COUNTERS.formatted("the source was read"));
        }
        lines.add(Steps.advice(outcomes));
        lines.add(countersRun ? ColumnAdvice.of(outcomes) : "");
        lines.removeIf(String::isEmpty);
        return lines;
    }
}
