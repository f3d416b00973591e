package io.nextval.server.cli.documents;

import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/** The last lines of the plan of a restore or a recovery: what the operator must check. */
public final class Verdict {

    private static final int NAMED_MAX = 10;

    private final List<String> documented = new ArrayList<>();
    private final List<String> jumps = new ArrayList<>();
    private final LongSummaryStatistics margins = new LongSummaryStatistics();
    private boolean newCountersJump;

    /** Adds a sequence that follows its documents. */
    public void add(QualifiedName name, MergeSummary summary) {
        documented.addAll(summary.verdict(name));
    }

    /** Adds a sequence without documents. */
    public void add(QualifiedName name, SequenceDefinition definition, long margin) {
        margins.accept(margin);
        if (definition.accounts() && margin > 0) {
            jumps.add(String.format(Locale.ROOT, "%s by %,d", name.toSql(), margin));
            newCountersJump |= definition.numbering().hasCounters();
        }
    }

    /**
     * The line about sequences with accounts that jump, if there are any. A plan begins with it.
     */
    public List<String> headline() {
        return jumps.isEmpty()
                ? List.of()
                : List.of(
                        "WARNING: NUMBERS JUMP in sequences that keep accounts but have no --documents: "
                                + String.join(
                                        "; ", jumps.subList(0, Math.min(NAMED_MAX, jumps.size())))
                                + (jumps.size() > NAMED_MAX
                                        ? "; and " + (jumps.size() - NAMED_MAX) + " more"
                                        : "")
                                + (newCountersJump
                                        ? ". New series and future periods jump too."
                                        : "."));
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(headline());
        lines.addAll(documented);
        if (margins.getCount() > 0) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "Sequences without documents: %,d. Each skips %s%,d values; check that none has issued more since.",
                            margins.getCount(),
                            margins.getMin() == margins.getMax() ? "" : "at least ",
                            margins.getMin()));
        }
        if (!documented.isEmpty()) {
            lines.add(
                    "Check that the application has no newer document: its number would be issued again.");
        }
        lines.replaceAll(line -> "  " + line);
        lines.add(0, lines.isEmpty() ? "Verdict: there are no sequences." : "Verdict:");
        return lines;
    }
}
