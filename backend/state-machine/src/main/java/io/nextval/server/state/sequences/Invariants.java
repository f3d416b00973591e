package io.nextval.server.state.sequences;

import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Positions;
import io.nextval.server.state.view.Violation;
import io.nextval.server.state.view.Violation.Rule;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What must hold for a sequence, a counter, its keys and its accounts. Stateless.
 *
 * <p>A <em>position</em> is the last value of a sequence or counter, and whether that value was
 * issued. The rules are:
 *
 * <ol>
 *   <li>{@link Rule#DEFINITION}: CREATE SEQUENCE would accept the definition.
 *   <li>{@link Rule#ONE_ACCOUNT_PER_NUMBER}: the accounts are in the order of the sequence, come
 *       after the forgotten ones, and do not overlap.
 *   <li>{@link Rule#PAST_ACCOUNTS}: the position {@linkplain Positions#hasPassed has passed} every
 *       number that has or had an account.
 *   <li>{@link Rule#PAST_KEYS}: the position has passed the number of every key that is kept. A
 *       sequence with CYCLE is exempt, and so is a closed period, which issues nothing.
 *   <li>{@link Rule#WITHIN_BOUNDS}: the position lies between MINVALUE and MAXVALUE.
 * </ol>
 *
 * <p>A draw only moves a position forward, and the rules do not depend on the size of INCREMENT. So
 * while they hold, no number gets a second account or a second key, whatever is altered later.
 *
 * <p>Each command keeps the rules: it refuses, or forgets the keys whose numbers will be issued
 * again. A dump is loaded through such commands. Snapshots and transfers are {@linkplain #check
 * checked} after they are read, and {@link Damage} isolates what breaks a rule. Their readers
 * refuse only what no command could work on: bytes that do not parse, an id or a counter that
 * nothing can select, and a range without arithmetic, such as INCREMENT 0.
 */
public final class Invariants {

    private final SequenceTable table;

    /** By sequence id, then by counter. */
    private final Map<Long, Map<Long, Violation>> found = new TreeMap<>();

    private Invariants(SequenceTable table) {
        this.table = table;
    }

    /**
     * Whether the sequence, or the counter that the tag names, never issues a key's number again.
     */
    public static boolean hasPassedKey(Sequence sequence, long tag, long number) {
        Counters counters = sequence.counters();
        if (counters == null) {
            return sequence.hasPassed(number);
        }
        SequenceDefinition definition = sequence.definition();
        long key = CounterKeys.keyOfTag(tag, definition.numbering());
        return counters.any(key, counter -> counter.hasPassed(number, definition.increment()))
                || counters.isClosed(CounterKeys.day(key), definition.numbering());
    }

    /**
     * The violations of some sequences, by id; a sound sequence has no entry. If one of them has
     * keys, this reads the group's whole table of keys.
     */
    static Map<Long, List<Violation>> check(
            SequenceTable table, Iterable<Sequence> sequences, long nowMillis) {
        Invariants check = new Invariants(table);
        Map<Integer, Sequence> withKeys = new HashMap<>();
        for (Sequence sequence : sequences) {
            check.sequence(sequence);
            if (sequence.keyCount() > 0 && !sequence.definition().cycle()) {
                withKeys.put(sequence.keyHistory(), sequence);
            }
        }
        if (!withKeys.isEmpty()) {
            check.keys(withKeys, nowMillis);
        }
        Map<Long, List<Violation>> all = new TreeMap<>();
        check.found.forEach((id, byCounter) -> all.put(id, List.copyOf(byCounter.values())));
        return all;
    }

    private void sequence(Sequence sequence) {
        SequenceDefinition definition = sequence.definition();
        Counters counters = sequence.counters();
        if (DefinitionCheck.problemOf(definition) != null) {
            add(sequence, new Violation(Violation.WHOLE, Rule.DEFINITION, 0));
        }
        add(
                sequence,
                ofPosition(
                        definition,
                        Violation.WHOLE,
                        sequence.lastValue(),
                        sequence.isCalled(),
                        sequence.accounts()));
        for (Counter counter : counters == null ? List.<Counter>of() : counters.all()) {
            add(
                    sequence,
                    ofPosition(
                            definition,
                            counter.key(),
                            counter.lastValue(),
                            counter.isCalled(),
                            counter.accounts()));
        }
    }

    /** Checks the rules that concern one position and its accounts; null if they hold. */
    public static @Nullable Violation ofPosition(
            SequenceDefinition definition,
            long counter,
            long lastValue,
            boolean isCalled,
            @Nullable Accounts accounts) {
        if (accounts != null && !accounts.isOrdered()) {
            return new Violation(counter, Rule.ONE_ACCOUNT_PER_NUMBER, accounts.furthest());
        } else if (accounts != null && !accounts.goOn(lastValue, isCalled)) {
            return new Violation(counter, Rule.PAST_ACCOUNTS, accounts.furthest());
        }
        long bounded = Math.max(definition.minValue(), Math.min(definition.maxValue(), lastValue));
        return bounded == lastValue ? null : new Violation(counter, Rule.WITHIN_BOUNDS, bounded);
    }

    private void keys(Map<Integer, Sequence> byHistory, long nowMillis) {
        Keys keys = table.keys();
        PassedKeys passed = new PassedKeys(keys.tags().size());
        keys.table()
                .look(
                        0,
                        KeyTable.SEGMENTS,
                        (high, low, number, mark) -> {
                            Sequence sequence = byHistory.get(Keys.historyOf(mark));
                            if (sequence == null) {
                                return;
                            }
                            long tag =
                                    sequence.counters() == null ? Keys.NO_TAG : keys.tag(high, low);
                            // A key without a tag selects no counter, so no counter can issue its
                            // number again.
                            boolean selects = sequence.counters() == null || fits(sequence, tag);
                            if (selects
                                    && !passed.test(sequence, tag, number)
                                    && !keys.isExpired(high, low, number, mark, nowMillis)) {
                                long counter =
                                        tag == Keys.NO_TAG
                                                ? Violation.WHOLE
                                                : CounterKeys.keyOfTag(
                                                        tag, sequence.definition().numbering());
                                add(sequence, new Violation(counter, Rule.PAST_KEYS, number));
                            }
                        });
    }

    /**
     * {@link #hasPassedKey} for millions of keys in random order. It remembers the furthest number
     * that each counter was found to have passed, because a search for the counter of each key
     * would take a quarter of a node's start.
     */
    private static final class PassedKeys {
        private static final int SLOTS_MAX = 1 << 17;

        /** For each slot the history, the key of the counter and the number. */
        private final long[] slots;

        PassedKeys(int keys) {
            slots = new long[3 * Math.min(SLOTS_MAX, Integer.highestOneBit(keys | 1))];
        }

        boolean test(Sequence sequence, long tag, long number) {
            if (sequence.counters() == null) {
                return hasPassedKey(sequence, tag, number);
            }
            SequenceDefinition definition = sequence.definition();
            long counter = CounterKeys.keyOfTag(tag, definition.numbering());
            int at =
                    3 * ((Long.hashCode(counter) + sequence.keyHistory()) & (slots.length / 3 - 1));
            if (slots[at] == sequence.keyHistory()
                    && slots[at + 1] == counter
                    && Positions.hasPassed(slots[at + 2], true, definition.increment(), number)) {
                return true;
            } else if (!hasPassedKey(sequence, tag, number)) {
                return false;
            }
            slots[at] = sequence.keyHistory();
            slots[at + 1] = counter;
            slots[at + 2] = number;
            return true;
        }
    }

    /** Whether a key of the sequence can have this tag. */
    public static boolean fits(Sequence sequence, long tag) {
        return sequence.counters() == null
                ? tag == Keys.NO_TAG
                : CounterKeys.isTag(tag)
                        && (CounterKeys.day(tag) != Days.NONE)
                                == sequence.definition().numbering().needsDate();
    }

    private void add(Sequence sequence, @Nullable Violation violation) {
        if (violation != null) {
            found.computeIfAbsent(sequence.id(), id -> new TreeMap<>())
                    .merge(
                            violation.counter(),
                            violation,
                            (a, b) -> merged(a, b, sequence.definition().increment()));
        }
    }

    private static Violation merged(Violation a, Violation b, long increment) {
        Violation first = a.rule().compareTo(b.rule()) <= 0 ? a : b;
        long furthest =
                Positions.hasPassed(a.reached(), true, increment, b.reached())
                        ? a.reached()
                        : b.reached();
        return first.rule() == Rule.DEFINITION
                ? first
                : new Violation(first.counter(), first.rule(), furthest);
    }
}
