package io.nextval.server.cli.documents;

import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The last lines of a restore or a recovery: whether the operator must do anything, and what. Each
 * line that needs an action begins with it. One thread.
 */
public final class Verdict {

    private static final int NAMED_MAX = 10;

    private final String deadline;
    private final List<String> behind = new ArrayList<>();
    private final List<String> documented = new ArrayList<>();
    private final List<String> jumps = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> margins = new ArrayList<>();
    private boolean newCountersJump;

    /**
     * Begins a verdict.
     *
     * @param deadline when the operator must have acted, such as "before you confirm"
     */
    public Verdict(String deadline) {
        this.deadline = deadline;
    }

    /** Adds a sequence that follows its documents. */
    public void add(QualifiedName name, MergeSummary summary, Continuation continuation) {
        List<String> beyond = continuation.beyond();
        if (!beyond.isEmpty()) {
            documented.add(
                    "WARNING: check that "
                            + name.toSql()
                            + " may have a gap after its documents. This cluster had already moved it further, and it never moves back:");
            documented.addAll(beyond);
        } else if (continuation.behind().isEmpty()) {
            documented.addAll(
                    summary.newest.lines(
                            name.toSql() + " continues without a margin", continuation));
        } else {
            return; // see verify
        }
        documented.addAll(summary.verdict());
    }

    /** Adds a sequence without documents. */
    public void add(QualifiedName name, SequenceDefinition definition, long margin) {
        margins.add(String.format(Locale.ROOT, "%s skips %,d", name.toSql(), margin));
        if (definition.accounts() && margin > 0) {
            jumps.add(String.format(Locale.ROOT, "%s by %,d", name.toSql(), margin));
            newCountersJump |= definition.numbering().hasCounters();
        }
    }

    /** Adds a sequence that stays as it is, because the cluster has kept it since the dump. */
    public void addKept(QualifiedName name) {
        kept.add(name.toSql());
    }

    /** Notes the counters of any sequence that have not reached their planned positions. */
    public void verify(QualifiedName name, Continuation continuation) {
        List<String> counters = continuation.behind();
        if (!counters.isEmpty()) {
            behind.add(
                    "WARNING: stop the clients of "
                            + name.toSql()
                            + ", and run this command again. The sequence was dropped or set back during the load, and can issue numbers twice:");
            behind.addAll(counters);
        }
    }

    /** Adds a further step, as a sentence that begins with the action. */
    public void require(String step) {
        steps.add(step);
    }

    /**
     * Adds the check for statements that were lost.
     *
     * @param lastKnown such as "the dump"
     */
    public void requireCheckOfChanges(String lastKnown) {
        require(
                "Check that no sequence and no FORMAT is newer than "
                        + lastKnown
                        + ". If one is, give its CREATE or ALTER statement to --changes; running that statement yourself can issue numbers twice. See docs/incidents/restore-refusals.md#changes-since-the-backup");
    }

    /** Whether {@link #verify} has found a sequence that is behind. */
    public boolean isFailure() {
        return !behind.isEmpty();
    }

    /**
     * The line about sequences with accounts that jump, if there are any. A plan begins with it.
     */
    public List<String> headline() {
        return jumps.isEmpty()
                ? List.of()
                : List.of(
                        "WARNING: check that these sequences may have a gap. They keep accounts but have no documents, so their NUMBERS JUMP: "
                                + some(jumps)
                                + (newCountersJump
                                        ? ". New series and future periods jump too."
                                        : "."));
    }

    private static String some(List<String> all) {
        return String.join("; ", all.subList(0, Math.min(NAMED_MAX, all.size())))
                + (all.size() > NAMED_MAX ? "; and " + (all.size() - NAMED_MAX) + " more" : "");
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(behind);
        lines.addAll(headline());
        lines.addAll(documented);
        if (!documented.isEmpty()) {
            lines.add(
                    "Check that the application has no newer document: its number would be issued again.");
        }
        if (!margins.isEmpty()) {
            lines.add(
                    "Check that no sequence without documents has issued more values than it skips: "
                            + some(margins)
                            + ". If one has, give a larger --margin, or move that sequence forward; see docs/incidents/margin.md#check-the-result");
        }
        lines.addAll(steps);
        String first =
                lines.isEmpty()
                        ? "Verdict: no action is needed. There was no sequence to restore."
                        : "Verdict: action is needed. Do what the following lines say "
                                + deadline
                                + ".";
        if (!kept.isEmpty()) {
            lines.add(
                    "No action is needed for the sequences that this cluster has kept since the dump. They stay as they are: "
                            + some(kept)
                            + ".");
        }
        lines.replaceAll(line -> "  " + line);
        lines.add(0, first);
        return lines;
    }
}
