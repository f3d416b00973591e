package io.nextval.server.state.sequences;

import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.OrderedAccounts;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.view.DamagedSequence;
import io.nextval.server.state.view.Violation;
import io.nextval.server.state.view.Violation.Rule;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The sequences of a group that break an {@linkplain Invariants invariant}. A damaged sequence or
 * counter refuses draws until its owner moves it forward; all others keep serving. The applying
 * thread only, except for methods marked thread-safe.
 *
 * <p>All replicas must refuse the same draws, whether they replay the log or start from a snapshot.
 * So violations are replicated state, and change only when an entry is applied. A replica that
 * finds an unrecorded one in a snapshot does not act on it: it {@linkplain #wantsCheck asks} for a
 * check through the log. Entries before the group's first check are applied as release 0.2.0
 * applied them, including its faults, because clients have seen those results.
 *
 * <p>A dump cannot wait for that check, because a cluster has none while one of its nodes runs
 * release 0.2.0. It {@linkplain #preview previews} the check instead. No command reads a preview,
 * and no snapshot has it, so it cannot make replicas differ.
 */
public final class Damage {

    private final SequenceTable table;
    private final SortedSet<Long> ids = new TreeSet<>();
    private volatile int count;
    private volatile boolean enforced;

    /** Not replicated. */
    private volatile boolean unrecorded;

    /** The last preview of each sequence with counters, by id. Not replicated. */
    private final Map<Long, List<Violation>> previews = new HashMap<>();

    Damage(SequenceTable table) {
        this.table = table;
    }

    /** Whether the log had a check, so that commands keep the invariants. Thread-safe. */
    public boolean enforced() {
        return enforced;
    }

    /** Called when a snapshot shows that the log had a check. */
    public void setEnforced() {
        enforced = true;
    }

    /** Whether the log should get a {@code CheckSequencesCommand}. Thread-safe. */
    public boolean wantsCheck() {
        return !enforced || unrecorded;
    }

    /** Checks all sequences, and enforces the invariants from now on. */
    public void checkAll(long nowMillis) {
        enforced = true;
        unrecorded = false;
        previews.clear();
        Map<Long, List<Violation>> found = Invariants.check(table, table.look(), nowMillis);
        List.copyOf(ids).forEach(id -> record(id, List.of()));
        found.forEach(this::record);
    }

    /** Checks sequences that have arrived, or that a command may have repaired. */
    public void check(List<Sequence> sequences, long nowMillis) {
        if (enforced) {
            Map<Long, List<Violation>> found = Invariants.check(table, sequences, nowMillis);
            sequences.forEach(one -> record(one.id(), found.getOrDefault(one.id(), List.of())));
        }
    }

    /** Checks a sequence again if it is damaged. */
    public void recheck(Sequence sequence, long nowMillis) {
        if (!sequence.violations().isEmpty()) {
            check(List.of(sequence), nowMillis);
        }
    }

    /** Checks a state that was read from a snapshot, and changes nothing that is replicated. */
    public void checkSnapshot(long nowMillis) {
        unrecorded =
                enforced
                        && !ids.containsAll(
                                Invariants.check(table, table.look(), nowMillis).keySet());
    }

    /**
     * The violations that a check would record now, by id; null if no check is due, so that each
     * sequence has its own.
     */
    public @Nullable Map<Long, List<Violation>> preview(long nowMillis) {
        return wantsCheck() ? Invariants.check(table, table.look(), nowMillis) : null;
    }

    /**
     * The violations that a sequence would have after any check that is due.
     *
     * @param reuse whether its last preview will do. A new one reads all keys of the group, which
     *     is too slow for each page of a dump.
     */
    public List<Violation> preview(Sequence sequence, long nowMillis, boolean reuse) {
        if (!wantsCheck()) {
            return sequence.violations();
        } else if (!reuse) {
            previews.remove(sequence.id());
        }
        return previews.computeIfAbsent(
                sequence.id(),
                id ->
                        Invariants.check(table, List.of(sequence), nowMillis)
                                .getOrDefault(id, List.of()));
    }

    private void record(long id, List<Violation> violations) {
        if (!violations.isEmpty() || ids.contains(id)) {
            Sequence sequence = Objects.requireNonNull(table.find(id));
            sequence.setViolations(violations);
            listed(sequence);
        }
    }

    /** Registers a sequence that was added to the table or whose violations have changed. */
    void listed(Sequence sequence) {
        if (sequence.violations().isEmpty()) {
            unlisted(sequence);
        } else {
            ids.add(sequence.id());
            count = ids.size();
        }
    }

    void unlisted(Sequence sequence) {
        if (count > 0 && ids.remove(sequence.id())) {
            count = ids.size();
        }
    }

    /** How many sequences are damaged. Thread-safe. */
    public int count() {
        return count;
    }

    /** The first of the damaged sequences, by id. */
    public List<DamagedSequence> list(int most, long nowMillis) {
        List<DamagedSequence> damaged = new ArrayList<>();
        for (long id : ids.stream().limit(most).toList()) {
            Sequence sequence = Objects.requireNonNull(table.look(id));
            damaged.add(DamageAnswers.described(sequence, nowMillis));
        }
        return damaged;
    }

    /** The violation of a sequence without counters, or of one counter; null if it has none. */
    public static @Nullable Violation of(Sequence sequence) {
        Selection selection = sequence.selection();
        return of(sequence.whole(), selection == null ? Violation.WHOLE : selection.key());
    }

    public static @Nullable Violation of(Sequence whole, long counter) {
        List<Violation> violations = whole.violations();
        for (int i = 0; i < violations.size(); i++) {
            Violation violation = violations.get(i);
            if (violation.counter() == Violation.WHOLE || violation.counter() == counter) {
                return violation;
            }
        }
        return null;
    }

    /** Why a sequence without counters, or one counter, issues no number now; null if it does. */
    public static @Nullable Answer refusalToDraw(Sequence sequence) {
        if (sequence.definition().loading()) {
            return DamageAnswers.loading(sequence);
        }
        Violation violation = of(sequence);
        return violation == null ? null : DamageAnswers.refusal(sequence.whole(), violation);
    }

    /** Like {@link #refusalToDraw(Sequence)}, but first checks for an existing account. */
    public @Nullable Answer refusalToDraw(Sequence sequence, long nowMillis) {
        Accounts accounts = sequence.accounts();
        if (accounts != null
                && !accounts.goOn(sequence.lastValue(), sequence.isCalled())
                && of(sequence) == null) {
            check(List.of(sequence.whole()), nowMillis);
        }
        return refusalToDraw(sequence);
    }

    /** The refusal if the accounts are out of order, which lookups depend on; otherwise null. */
    public static @Nullable Answer refusalOfAccounts(Sequence sequence) {
        Violation violation = of(sequence);
        return violation != null && violation.rule() == Rule.ONE_ACCOUNT_PER_NUMBER
                ? DamageAnswers.refusal(sequence.whole(), violation)
                : null;
    }

    /**
     * Why a sequence or counter may not be moved to a position: it is damaged, and the position has
     * not passed what it has reached. Null if it may.
     */
    public static @Nullable Answer refusalToMove(Sequence sequence, long value, boolean called) {
        Violation violation = of(sequence);
        return violation == null || repairs(violation, sequence, value, called)
                ? null
                : DamageAnswers.refusal(sequence.whole(), violation);
    }

    private static boolean repairs(
            Violation violation, Sequence sequence, long value, boolean called) {
        SequenceDefinition definition = sequence.definition();
        return violation.rule() != Rule.DEFINITION
                && violation.reached() >= definition.minValue()
                && violation.reached() <= definition.maxValue()
                && Positions.hasPassed(value, called, definition.increment(), violation.reached());
    }

    /**
     * Puts a damaged sequence or counter at the furthest number that it has reached, before a move
     * that {@link #refusalToMove} allows. The caller must {@link #recheck} the sequence.
     *
     * @return the warning about accounts that were deleted; null if none were
     */
    public @Nullable NoticeText repair(Sequence sequence) {
        Violation violation = of(sequence);
        if (violation == null) {
            return null;
        }
        if (violation.rule() == Rule.WITHIN_BOUNDS || !sequence.hasPassed(violation.reached())) {
            sequence.set(violation.reached(), true);
        }
        Accounts accounts = sequence.accounts();
        if (accounts == null || accounts.isOrdered()) {
            return null;
        }
        OrderedAccounts ordered = OrderedAccounts.of(accounts, table.accountBook());
        table.close(accounts);
        sequence.setAccounts(ordered.accounts());
        return ordered.duplicates().isEmpty()
                ? null
                : DamageAnswers.duplicates(sequence, ordered.duplicates());
    }
}
