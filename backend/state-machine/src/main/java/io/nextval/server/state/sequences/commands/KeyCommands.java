package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Summaries;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.sequences.AccountAnswers;
import io.nextval.server.state.sequences.CounterAccess;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Invariants;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceRefusals;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.reads.Codes;
import io.nextval.server.state.sequences.reads.CounterReads;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.Caller;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Gives idempotency keys their numbers. The applying thread only. */
public final class KeyCommands {
    private final SequenceTable table;
    private final SequenceCommands commands;

    public KeyCommands(SequenceTable table, SequenceCommands commands) {
        this.table = table;
        this.commands = commands;
    }

    /**
     * Returns the number that an idempotency key has in the sequence's current history, or draws
     * the next one.
     *
     * @param asCode whether the answer includes the formatted text
     */
    public Answer numberFor(
            NumberForCommand command, CounterChoice choice, boolean asCode, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToDraw(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!Caller.of(command).may(SequenceCommands.DRAW, sequence.access())) {
            return AccessRefusals.denied("sequence " + name.name());
        }
        answer = CounterRefusals.ofSeries(sequence, choice);
        if (answer != null) {
            return answer;
        }
        KeyId hash = CounterKeys.keyId(choice.series(), command.key());
        Long known = table.keys().find(hash, sequence.keyHistory(), nowMillis);
        int day = choice.day();
        if (known != null) {
            day = CounterKeys.day(table.keys().tag(hash, sequence.keyHistory()));
            answer = known(sequence, new CounterChoice(choice.series(), day), known, choice.day());
        } else {
            answer =
                    table.counterAccess()
                            .run(
                                    sequence,
                                    choice,
                                    CounterAccess.Use.DRAW,
                                    one -> {
                                        Answer refusal = asCode ? Codes.refusalOfNext(one) : null;
                                        return refusal != null
                                                ? refusal
                                                : draw(one, command, hash, nowMillis);
                                    });
        }
        return asCode ? Codes.of(answer, sequence, choice.series(), day) : answer;
    }

    private Answer draw(Sequence sequence, NumberForCommand command, KeyId hash, long nowMillis) {
        Answer refusal =
                command.known()
                        ? SequenceRefusals.tooManyKeys()
                        : noRoom(sequence, 1, true, nowMillis);
        if (refusal != null) {
            return refusal;
        }
        Answer drawn = commands.draw(sequence, 1, true, nowMillis, command.key());
        if (drawn instanceof Answer.Rejected) {
            return drawn;
        }
        long number = sequence.lastValue();
        int history = table.keyOwners().historyOf(sequence);
        table.keys().put(hash, history, sequence.keyTag(sequence.day()), number, nowMillis);
        return new Answer.Granted(
                sequence.id(), number, 1, sequence.definition().increment(), null);
    }

    private static Answer known(Sequence sequence, CounterChoice first, long number, int askedDay) {
        Answer.Granted value = new Answer.Granted(sequence.id(), number, 1, 0, null);
        Accounts accounts = CounterReads.accounts(sequence, first);
        Account account = accounts == null ? null : accounts.find(number);
        NoticeText warning =
                account != null && account.state() == Account.State.VOID
                        ? AccountAnswers.voidKey(sequence.name(), account)
                        : AccountAnswers.otherPeriod(sequence, number, first.day(), askedDay);
        return warning == null ? value : new Answer.Warned(value, warning);
    }

    private @Nullable Answer noRoom(
            Sequence sequence, int more, boolean withinQuota, long nowMillis) {
        if (withinQuota && Quotas.refusal(table, sequence, more, 0, 0) != null) {
            table.keys().sweepForQuota(nowMillis);
        }
        if (table.keys().isFull(more)) {
            return SequenceRefusals.tooManyKeys();
        } else if (!table.memory().hasRoom(more * Quotas.keyBytes(sequence))) {
            return Refusals.noMemory(more == 1 ? "another key" : "more keys");
        }
        return withinQuota ? Quotas.refusal(table, sequence, more, 0, 0) : null;
    }

    /** One key of {@link PackedKeys}. */
    private record Added(KeyId hash, long number, long ageSeconds, long tag) {}

    /**
     * Adds the keys of a dump: all of them, or none if one has another number here. A key whose
     * number the sequence is still to issue is left out, with a warning: it was drawn while the
     * dump was written, beyond the margin.
     */
    public Answer addKeys(AddKeysCommand command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Answers.relationDoesNotExist(name); // dropped while the dump was written
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn("sequence " + name.name());
        }
        boolean tagged = PackedKeys.isTagged(command.packed());
        List<Added> added = new ArrayList<>();
        for (ByteBuffer packed = PackedKeys.read(command.packed()); packed.hasRemaining(); ) {
            added.add(
                    new Added(
                            new KeyId(packed.getLong(), packed.getLong()),
                            packed.getLong(),
                            Math.max(0, packed.getInt()),
                            tagged ? packed.getLong() : Keys.NO_TAG));
        }
        if (!added.stream().allMatch(key -> Invariants.fits(sequence, key.tag()))) {
            return CounterRefusals.invalid(
                    "these keys belong to a sequence whose SERIES, PER or FORMAT differs from that of "
                            + CounterRefusals.shown(sequence),
                    "");
        }
        int more = added.size();
        if (table.stamped()) {
            Conflicts conflicts = new Conflicts(name);
            more = check(sequence, added, conflicts, nowMillis);
            if (conflicts.any()) {
                return conflicts.refusal();
            }
        }
        Answer refusal = noRoom(sequence, more, !caller.unchecked(), nowMillis);
        return refusal != null ? refusal : add(sequence, added, nowMillis);
    }

    /** Records the conflicts, and returns how many of the keys are new. */
    private int check(Sequence sequence, List<Added> added, Conflicts conflicts, long nowMillis) {
        int unknown = 0;
        Accounts accounts = sequence.accounts();
        for (Added key : added) {
            Long known = table.keys().find(key.hash(), sequence.keyHistory(), nowMillis);
            if (known != null && known != key.number()) {
                if (reassigns(sequence, key, known)) {
                    continue;
                }
                conflicts.add(
                        "the key of number " + key.number() + " has number " + known + " here");
            } else if (known != null
                    && !sequence.definition().loading()
                    && table.keys().tag(key.hash(), sequence.keyHistory()) != key.tag()) {
                conflicts.add("the key of number " + key.number() + " has another date here");
            } else if (known == null && !isSummarized(sequence, key)) {
                unknown++;
                Account account = accounts == null ? null : accounts.find(key.number());
                if (account != null
                        && account.key() != null
                        && !KeyId.hash(account.key()).equals(key.hash())) {
                    conflicts.add(
                            "number "
                                    + key.number()
                                    + " has "
                                    + Conflicts.shown(account.key())
                                    + " here, and another key there");
                }
            }
        }
        return unknown;
    }

    /**
     * A load derives keys from the accounts before it gets the keys themselves. The dates differ if
     * a key was reconciled with an account of another date; the key's own date gives its text.
     */
    private boolean redates(Sequence sequence, Added key, int history) {
        return sequence.definition().loading()
                && table.keys().tag(key.hash(), history) != key.tag();
    }

    /**
     * A key that a load has derived gets its true age, so that its account is summarized on time.
     */
    private boolean ages(Sequence sequence, Added key, int history, long nowMillis) {
        return table.knowsSummaries()
                && sequence.definition().loading()
                && table.keys()
                        .isYounger(key.hash(), history, nowMillis - key.ageSeconds() * 1_000);
    }

    /**
     * Older versions could give a key two accounts. A load derives it from the first one, and the
     * key of the dump then decides which number it keeps.
     */
    private boolean reassigns(Sequence sequence, Added key, long known) {
        Accounts accounts = sequence.accounts();
        if (known == key.number()
                || accounts == null
                || !table.knowsSummaries()
                || !sequence.definition().loading()) {
            return false;
        }
        Account account = accounts.find(key.number());
        return account != null
                && account.key() != null
                && KeyId.hash(account.key()).equals(key.hash());
    }

    /**
     * Whether a summary has ended the key, which would never expire here, because its number has an
     * account. A key that no account recorded outlives the summary, and KEEP KEYS still covers it.
     */
    private static boolean isSummarized(Sequence sequence, Added key) {
        boolean old = key.ageSeconds() > sequence.definition().keepKeysSeconds();
        Counters counters = sequence.counters();
        return counters == null
                ? isSummarized(sequence.accounts(), key.number(), old)
                : counters.any(
                        CounterKeys.keyOfTag(key.tag(), sequence.definition().numbering()),
                        counter -> isSummarized(counter.accounts(), key.number(), old));
    }

    private static boolean isSummarized(@Nullable Accounts accounts, long number, boolean old) {
        Account range =
                accounts != null && Summaries.covers(accounts, number)
                        ? accounts.find(number)
                        : null;
        Summary summary = range == null ? null : range.summary();
        return summary != null && (old || summary.keyDigest() != null);
    }

    private Answer add(Sequence sequence, List<Added> added, long nowMillis) {
        int history = table.keyOwners().historyOf(sequence);
        int ahead = 0;
        for (Added key : added) {
            Long known = table.keys().find(key.hash(), history, nowMillis);
            if (!Invariants.hasPassedKey(sequence, key.tag(), key.number())) {
                ahead++;
            } else if (known == null
                    ? !isSummarized(sequence, key)
                    : redates(sequence, key, history)
                            || ages(sequence, key, history, nowMillis)
                            || reassigns(sequence, key, known)) {
                table.keys()
                        .put(
                                key.hash(),
                                history,
                                key.tag(),
                                key.number(),
                                nowMillis - key.ageSeconds() * 1_000);
            }
        }
        return ahead == 0 || !table.stamped()
                ? Answers.DONE
                : new Answer.Done(
                        List.of(
                                new NoticeText(
                                        Answer.FORGOTTEN,
                                        "left out "
                                                + ahead
                                                + " of the keys: sequence \""
                                                + sequence.name().name()
                                                + "\" will issue their numbers again; advance it, then import the dump")));
    }
}
