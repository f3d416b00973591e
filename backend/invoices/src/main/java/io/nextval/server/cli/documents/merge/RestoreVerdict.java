package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.backup.position.Margin;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.ids.IdEvidence;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The last lines of a restore or a recovery: whether the operator must do anything, and what. It
 * says of each sequence whether its position is proven or estimated. One thread.
 */
public final class RestoreVerdict {

    private static final int NAMED_MAX = 10;

    private static final int ESTIMATED_LISTED_MAX = 100;
    private static final String PROVEN = "proven: ";
    private static final String ESTIMATED = "estimated: ";

    private final String deadline;
    private final boolean lostRows;
    private final List<String> behind = new ArrayList<>();
    private final List<String> actions = new ArrayList<>();
    private final List<String> withEvidence = new ArrayList<>();
    private final List<String> withMargin = new ArrayList<>();
    private final List<String> jumps = new ArrayList<>();
    private final List<String> narrow = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private boolean newCountersJump;
    private boolean hasProven;
    private boolean hasEstimated;
    private boolean hasLostDocuments;

    /**
     * Begins a verdict.
     *
     * @param deadline when the operator must have acted, such as "before you confirm"
     * @param lostRows whether the application's database has lost rows
     */
    public RestoreVerdict(String deadline, boolean lostRows) {
        this.deadline = deadline;
        this.lostRows = lostRows;
    }

    /** Adds a sequence that follows its documents, and skips a margin beyond them. */
    public void add(
            QualifiedName name, MergeSummary summary, Margin margin, Continuation continuation) {
        List<String> beyond = continuation.beyond();
        String status = status(name, margin, summary.isProof());
        if (!beyond.isEmpty()) {
            require(
                    "Check that "
                            + name.toSql()
                            + " may have a gap after its documents. This cluster had already moved it further, and it never moves back:");
            actions.addAll(beyond);
            withEvidence.add(status + " is beyond its documents.");
        } else if (continuation.behind().isEmpty()) {
            withEvidence.addAll(
                    summary.newest.lines(
                            status
                                    + (margin.values() == 0
                                            ? " continues without a margin"
                                            : skips(margin)),
                            continuation));
        } else {
            return; // see verify
        }
        withEvidence.addAll(summary.notes());
        summary.actions().forEach(action -> require(name.toSql() + ": " + action));
        hasLostDocuments |= lostRows;
    }

    /** Adds a sequence that follows its stored ids, and skips a margin beyond them. */
    public void add(
            QualifiedName name,
            SequenceDefinition definition,
            IdEvidence ids,
            Margin margin,
            Position next) {
        withEvidence.add(
                status(name, margin, false)
                        + skips(margin)
                        + " after its stored ids; next value: "
                        + (next.ended() ? "none (exhausted)" : next.value())
                        + ".");
        IdEvidence.Room room = ids.room();
        if (room != null && room.values() <= margin.values()) {
            require(
                    "Widen "
                            + room.column()
                            + ", or every insert fails: "
                            + name.toSql()
                            + " continues beyond it.");
        } else if (room != null
                && room.values() - margin.values()
                        < MarginRule.DISTANCE / Math.abs((double) definition.increment())) {
            require(
                    String.format(
                            Locale.ROOT,
                            "Widen %s, or check that the values that it has left for %s are enough: %,d.",
                            room.column(),
                            name.toSql(),
                            room.values() - margin.values()));
        }
        ids.columns().forEach(column -> withEvidence.add("  " + column));
    }

    /** Adds a sequence without documents or ids. */
    public void add(QualifiedName name, SequenceDefinition definition, Margin margin) {
        withMargin.add(status(name, margin, false) + skips(margin) + ".");
        if (definition.accounts() && margin.values() > 0) {
            jumps.add(String.format(Locale.ROOT, "%s by %,d", name.toSql(), margin.values()));
            newCountersJump |= definition.numbering().hasCounters();
        }
    }

    /** Notes how sure a position is, and returns the beginning of its line. */
    private String status(QualifiedName name, Margin margin, boolean hasProof) {
        boolean proven = hasProof && !lostRows;
        hasProven |= proven;
        hasEstimated |= !proven;
        if (margin.isNarrow()) {
            narrow.add(name.toSql() + skips(margin));
        }
        return (proven ? PROVEN : ESTIMATED) + name.toSql();
    }

    private static String skips(Margin margin) {
        return String.format(Locale.ROOT, " skips %,d values", margin.values());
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
                    "action: Stop the clients of "
                            + name.toSql()
                            + ", and run this command again. The sequence was dropped or set back during the load, and can issue numbers twice:");
            behind.addAll(counters);
        }
    }

    /** Adds a further step, as a sentence that begins with the action. */
    public void require(String step) {
        actions.add("action: " + step);
    }

    /** Asks to widen the range of a sequence that its margin has exhausted. */
    public void requireWiderRange(String name) {
        require(
                "Widen the range of "
                        + name
                        + " with ALTER SEQUENCE: the margin exhausts it or some of its counters.");
    }

    /**
     * Asks to end NEW COUNTERS SKIP.
     *
     * @param lastKnown such as "this dump was taken"
     */
    public void requireEndOfSkip(String lastKnown) {
        require(
                lostRows
                        ? "Decide when to end NEW COUNTERS SKIP. Until then, every new series and period skips the margin, because the lost rows may have used it, so next year does not begin at 1; see docs/reference/disasters.md#the-margin-of-counters"
                        : MarginRule.NEW_COUNTERS.formatted(lastKnown));
    }

    /**
     * Says that no statement is known after a time.
     *
     * @param lastKnown such as "the dump"
     */
    public void assumeNoChanges(String lastKnown) {
        note(
                "If a CREATE or ALTER SEQUENCE statement is newer than "
                        + lastKnown
                        + ", give it to --changes; running it yourself can issue numbers twice. See docs/reference/disasters.md#changes-since-the-backup");
    }

    /** Adds a sentence that needs no action. */
    public void note(String note) {
        notes.add(note);
    }

    /** Whether {@link #verify} has found a sequence that is behind. */
    public boolean isFailure() {
        return !behind.isEmpty();
    }

    /**
     * The line about sequences with accounts that jump, if there are any. A plan begins with it.
     */
    public List<String> headline() {
        return jumps.isEmpty() ? List.of() : List.of("WARNING: " + jumping());
    }

    private String jumping() {
        return "Check that a gap is acceptable in these sequences. They keep accounts, but you have given no --table-file or --documents for them, so their NUMBERS JUMP: "
                + some(jumps)
                + (newCountersJump ? ". New series and future periods jump too." : ".");
    }

    private static String some(List<String> all) {
        return String.join("; ", all.subList(0, Math.min(NAMED_MAX, all.size())))
                + (all.size() > NAMED_MAX ? "; and " + (all.size() - NAMED_MAX) + " more" : "");
    }

    public List<String> lines() {
        List<String> lines = actionLines();
        String first =
                lines.isEmpty()
                        ? "Verdict: no action is needed."
                        : "Verdict: action is needed. Do what the following lines say "
                                + deadline
                                + ".";
        lines.addAll(withEvidence);
        lines.addAll(withMargin.subList(0, Math.min(ESTIMATED_LISTED_MAX, withMargin.size())));
        if (withMargin.size() > ESTIMATED_LISTED_MAX) {
            lines.add(
                    ESTIMATED
                            + "all other sequences: "
                            + (withMargin.size() - ESTIMATED_LISTED_MAX));
        }
        if (!kept.isEmpty()) {
            lines.add(
                    PROVEN
                            + "the sequences that this cluster has kept since the dump. They stay as they are: "
                            + some(kept)
                            + ".");
        }
        if (hasProven) {
            lines.add(
                    "A proven position rests on these facts: the applications were stopped, you have named every table that stores the numbers, and the database has lost no rows. If it was restored from a backup, or is a replica, run this command with --lost-rows.");
        }
        if (hasEstimated) {
            lines.add(
                    "An estimated position is safe unless the sequence has issued more values than it skips. If its numbers must stay short, as in a text of six digits, choose a --margin SEQUENCE=N; see docs/reference/disasters.md#the-margin");
        }
        lines.addAll(notes);
        lines.replaceAll(line -> "  " + line);
        lines.add(0, first);
        return lines;
    }

    private List<String> actionLines() {
        List<String> lines = new ArrayList<>(behind);
        if (!jumps.isEmpty()) {
            lines.add("action: " + jumping());
        }
        if (!narrow.isEmpty()) {
            lines.add(
                    "action: Check that these margins exceed what each sequence may have issued beyond its last known number: "
                            + some(narrow)
                            + ". If one does not, run the same command again, and add a larger --margin SEQUENCE=N."
                            + (lostRows
                                    ? ""
                                    : "  For documents, a --table-file or --documents can prove the position instead."));
        }
        if (hasLostDocuments) {
            lines.add(
                    "action: Find the documents that the database has lost, because customers may hold them; see docs/reference/disasters.md#4-account-for-each-lost-number");
        }
        lines.addAll(actions);
        return lines;
    }
}
