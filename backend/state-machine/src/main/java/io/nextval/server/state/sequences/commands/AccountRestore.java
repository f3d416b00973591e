package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.AccountEntry.Kind;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Summaries;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Selection;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.CodedText;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.view.Account;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Adds one {@link AccountBatch} to a sequence that keeps accounts. The applying thread only.
 *
 * <p>It first plans every change and looks for conflicts, then checks the capacity, and only then
 * changes anything. The entries are in the order of the sequence and do not overlap, so the plan
 * for one cannot depend on another. Existing data is kept: an entry only fills a gap, takes a
 * number out of a skipped range, or ends an open account. So loading a batch is idempotent. Quotas
 * do not apply, because a backup must load whole.
 */
final class AccountRestore {
    private final SequenceTable table;
    private final Sequence sequence;
    private final Accounts accounts;
    private final AccountBook book;
    private final long nowMillis;
    private final Conflicts conflicts;

    /**
     * Whether the restore advances the position past the accounts. This is safe for a closed
     * period, which issues no numbers. It is necessary because CLOSE BEFORE frees a counter whose
     * accounts are missing.
     */
    private final boolean positionFollows;

    private final List<Account> planned = new ArrayList<>();
    private final List<SummaryRestore> summaries = new ArrayList<>();

    /** The first conflict that involves a summary, as a {@link CodedText}. */
    private @Nullable String summaryConflict;

    /** The number of a key, and its tag, see {@link CounterKeys}. */
    private record Keyed(long number, long tag) {}

    private final Map<KeyId, Keyed> newKeys = new LinkedHashMap<>();
    private final Map<String, Long> userIds = new HashMap<>();
    private final List<String> newUsers = new ArrayList<>();
    private @Nullable Long forgotten;
    private long bytes;

    AccountRestore(SequenceTable table, Sequence sequence, boolean backup, long nowMillis) {
        Selection counter = sequence.selection();
        this.positionFollows = backup && counter != null && counter.isPeriodClosed();
        this.table = table;
        this.sequence = sequence;
        this.accounts = Objects.requireNonNull(sequence.accounts());
        this.book = table.accountBook();
        this.nowMillis = nowMillis;
        this.conflicts = new Conflicts(sequence.name());
    }

    /** Answers how many entries changed something, or would in a check. */
    Answer add(AccountBatch batch) {
        int changed = 0;
        AccountEntry before = null;
        for (AccountEntry entry : batch.entries()) {
            if (!follows(entry, before)) {
                return Refusals.rejected(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "the account of number "
                                + entry.number()
                                + " is not in the order of sequence \""
                                + sequence.name().name()
                                + '"',
                        "Nothing was added.",
                        "Check the sign of its INCREMENT.");
            }
            int changes = changes();
            plan(entry, batch.checkOnly());
            changed += changes() > changes ? 1 : 0;
            before = entry;
        }
        if (conflicts.any()) {
            return conflicts.refusal();
        } else if (summaryConflict != null) {
            return Refusals.rejected(SqlState.UNIQUE_VIOLATION, summaryConflict, "", "");
        }
        Answer refusal = batch.checkOnly() ? null : apply();
        return refusal != null ? refusal : new Answer.Created(changed);
    }

    private int changes() {
        return planned.size() + summaries.size() + newKeys.size();
    }

    private boolean follows(AccountEntry entry, @Nullable AccountEntry before) {
        return (entry.step() == 0 || entry.step() < 0 == accounts.downwards())
                && (before == null
                        || (before.kind() != Kind.MARGIN
                                && accounts.before(before.last(), entry.number())));
    }

    /** A check of a backup runs before the sequence is moved, so its numbers may be ahead. */
    private void plan(AccountEntry entry, boolean checkOnly) {
        if (!isOfThisPeriod(entry.day())) {
            conflicts.add(
                    "number "
                            + entry.number()
                            + " is dated "
                            + Days.text(entry.day())
                            + ", which is in another period");
        } else if (entry.kind() == Kind.MARGIN) {
            planMargin(entry);
        } else if (!sequence.hasPassed(entry.last())
                && !canFollow(entry)
                && (entry.kind() == Kind.STORED || !checkOnly)) {
            conflicts.add("number " + entry.last() + " has been neither issued nor skipped");
        } else if (entry.kind() == Kind.FORGOTTEN) {
            forgotten = entry.number();
        } else if (entry.kind() == Kind.SKIPPED) {
            fillGaps(restored(entry), false);
        } else if (entry.summary() != null) {
            planSummary(entry, entry.summary());
        } else if (isSummarized(entry.number())) {
            if (entry.kind() == Kind.VOID) {
                conflict(CodedText.VOID_IN_SUMMARY.with(entry.number(), sequence.name()));
            }
        } else if (entry.kind() == Kind.STORED) {
            planStored(entry.number(), entry.key(), day(entry.day()));
        } else if (!accounts.isForgotten(entry.number())) {
            planRestored(restored(entry));
        }
    }

    private void planSummary(AccountEntry entry, Summary summary) {
        Account.Span span = new Account.Span(entry.last(), entry.step(), summary);
        SummaryRestore range =
                new SummaryRestore(
                        sequence,
                        Account.summarized(
                                entry.number(), span, entry.drawnMillis(), entry.endedMillis()));
        SummaryRestore.Outcome outcome = range.outcome();
        if (outcome == SummaryRestore.Outcome.CONFLICT
                || !isOfThisPeriod(summary.firstDay())
                || !isOfThisPeriod(summary.lastDay())) {
            conflict(
                    CodedText.SUMMARY_CONFLICT.with(entry.number(), entry.last(), sequence.name()));
        } else if (outcome == SummaryRestore.Outcome.NEW) {
            summaries.add(range);
            bytes += range.moreBytes();
        }
    }

    /** A summarized number is settled. Its account and its key do not come back. */
    private boolean isSummarized(long number) {
        return Summaries.covers(accounts, number);
    }

    private void conflict(String coded) {
        summaryConflict = summaryConflict == null ? coded : summaryConflict;
    }

    /** A dump reads the position of a sequence without counters early; a summary may outgrow it. */
    private boolean canFollow(AccountEntry entry) {
        long number = entry.last();
        boolean grew =
                entry.summary() != null
                        && sequence.selection() == null
                        && sequence.definition().loading()
                        && sequence.hasPassed(entry.number());
        return (positionFollows || grew)
                && number >= sequence.definition().minValue()
                && number <= sequence.definition().maxValue();
    }

    private boolean isOfThisPeriod(int day) {
        Numbering numbering = sequence.definition().numbering();
        return day == Days.NONE
                || numbering.periodStart(day) == numbering.periodStart(sequence.day());
    }

    /** The entry's date, defaulting to the batch's; none if the sequence needs no dates. */
    private int day(int given) {
        return given == Days.NONE || sequence.day() == Days.NONE ? sequence.day() : given;
    }

    private void planMargin(AccountEntry entry) {
        Grid grid = new Grid(entry.number(), sequence.definition().increment());
        Long last =
                sequence.isCalled()
                        ? grid.upTo(sequence.lastValue())
                        : grid.before(sequence.lastValue());
        if (last != null && !accounts.isForgotten(entry.number())) {
            Account.Span span = new Account.Span(last, grid.step());
            fillGaps(
                    Account.skipped(
                            entry.number(), span, book.wallMillis(), book.user(), entry.reason()),
                    true);
        }
    }

    /** Plans the parts of a range that no account covers: all, or only one at its beginning. */
    private void fillGaps(Account range, boolean firstOnly) {
        Grid grid = new Grid(range.number(), Objects.requireNonNull(range.span()).step());
        Account around = accounts.find(range.number());
        if (around != null && firstOnly) {
            return;
        }
        Long covered = around != null ? (Long) around.last() : accounts.forgotten();
        Long from = covered == null ? (Long) range.number() : grid.after(covered);
        Iterator<Account> inside =
                accounts.between(
                        Math.min(range.number(), range.last()),
                        Math.max(range.number(), range.last()),
                        false,
                        false);
        while (from != null && inside.hasNext()) {
            Account next = inside.next();
            if (accounts.before(from, next.number())) {
                plan(range.part(from, Objects.requireNonNull(grid.before(next.number()))), null);
            }
            from = firstOnly ? null : grid.after(next.last());
        }
        if (from != null && !accounts.before(range.last(), from)) {
            plan(range.part(from, range.last()), null);
        }
    }

    private void planRestored(Account account) {
        Account there = accounts.findAdjacent(account.number());
        if (there == null || there.span() != null) {
            planInGap(account, there);
        } else if (!isSameDraw(there, account)) {
            conflicts.add(
                    "number "
                            + account.number()
                            + " was drawn with "
                            + Conflicts.shown(there.key())
                            + " here, and "
                            + (there.key() == null && account.key() == null
                                    ? "at another time"
                                    : "with " + Conflicts.shown(account.key()))
                            + " there");
        } else if (there.open() && !account.open()) {
            plan(there.ended(account.reason(), account.endedMillis(), account.ender()), there);
        } else if (!there.open() && !account.open() && there.state() != account.state()) {
            conflicts.add(
                    "number "
                            + account.number()
                            + " is "
                            + there.state().word()
                            + " here, and "
                            + account.state().word()
                            + " there");
        }
        // Older versions could give a key two accounts; the dump's keys decide which one it keeps.
        String key = account.key();
        if (key != null && numberOf(key) == null) {
            addKey(key, account.number(), day(account.day()));
        }
    }

    /** If only one account has a key, it may have been added later, so the draw times decide. */
    private static boolean isSameDraw(Account here, Account there) {
        if (here.key() != null && there.key() != null) {
            return here.key().equals(there.key());
        }
        boolean sameKeys = here.key() == null && there.key() == null;
        boolean unknown = here.drawnMillis() == 0 || there.drawnMillis() == 0;
        return unknown ? sameKeys : here.drawnMillis() == there.drawnMillis();
    }

    private void planStored(long number, String key, int day) {
        Keyed known = numberOf(key);
        if (known != null && known.number() != number) {
            conflicts.add(
                    Conflicts.shown(key) + " has number " + known.number() + ", not " + number);
            return;
        } else if (known != null && !isOfThisPeriod(CounterKeys.day(known.tag()))) {
            conflicts.add(
                    Conflicts.shown(key)
                            + " is dated "
                            + Days.text(CounterKeys.day(known.tag()))
                            + ", not "
                            + Days.text(day));
            return;
        } else if (known == null) {
            addKey(key, number, day);
        }
        if (accounts.isForgotten(number)) {
            return;
        }
        Account there = accounts.findAdjacent(number);
        if (there == null || there.span() != null) {
            planInGap(settled(Account.drawn(number, 0, 0, key).on(day)), there);
        } else if (there.key() != null && !there.key().equals(key)) {
            conflicts.add(
                    "number "
                            + number
                            + " has "
                            + Conflicts.shown(there.key())
                            + ", not "
                            + Conflicts.shown(key));
        } else if (there.state() == Account.State.VOID) {
            conflicts.add("number " + number + " of " + Conflicts.shown(key) + " is void");
        } else if (there.open() || there.key() == null) {
            plan((there.open() ? settled(there) : there).withKey(key), there);
        }
    }

    private Account settled(Account open) {
        return open.ended(null, book.wallMillis(), book.user());
    }

    private void planInGap(Account account, @Nullable Account range) {
        if (range != null && !Accounts.isOf(range, account.number())) {
            conflicts.add("number " + account.number() + " lies between two steps of the sequence");
        } else {
            plan(account, null);
            bytes += range == null ? 0 : Accounts.heapBytesOf(range);
        }
    }

    private void plan(Account account, @Nullable Account replaced) {
        planned.add(account);
        bytes +=
                Accounts.heapBytesOf(account)
                        - (replaced == null ? 0 : Accounts.heapBytesOf(replaced));
    }

    private void addKey(String key, long number, int day) {
        newKeys.put(
                CounterKeys.keyId(sequence.series(), key), new Keyed(number, sequence.keyTag(day)));
    }

    private @Nullable Keyed numberOf(String key) {
        KeyId hash = CounterKeys.keyId(sequence.series(), key);
        Long known = table.keys().find(hash, sequence.keyHistory(), nowMillis);
        return known == null
                ? newKeys.get(hash)
                : new Keyed(known, table.keys().tag(hash, sequence.keyHistory()));
    }

    private Account restored(AccountEntry entry) {
        return new Account(
                entry.number(),
                entry.drawnMillis(),
                user(entry.drawer()),
                entry.key().isEmpty() ? null : entry.key(),
                Account.State.valueOf(entry.kind().name()),
                entry.endedMillis(),
                user(entry.ender()),
                entry.reason().isEmpty() ? null : entry.reason(),
                entry.kind() == Kind.SKIPPED ? new Account.Span(entry.last(), entry.step()) : null,
                sequence.day() == Days.NONE ? Days.NONE : entry.day());
    }

    private long user(String name) {
        return name.isEmpty() ? 0 : userIds.computeIfAbsent(name, this::newUser);
    }

    private long newUser(String name) {
        int index = accounts.restoredUsers().indexOf(name);
        if (index < 0) {
            index = accounts.restoredUsers().size() + newUsers.size();
            newUsers.add(name);
        }
        return -1L - index;
    }

    private @Nullable Answer apply() {
        if (planned.isEmpty()) {
            newUsers.clear();
        }
        if (accounts.restoredUsers().size() + newUsers.size() > Accounts.RESTORED_USERS_MAX) {
            return Refusals.rejected(
                    SqlState.PROGRAM_LIMIT,
                    "restored accounts name more than " + Accounts.RESTORED_USERS_MAX + " users",
                    "Nothing was added.",
                    "");
        }
        long more = bytes + newUsers.stream().mapToLong(HeapBytes::text).sum();
        Answer refusal = Quotas.beyondLimits(table, newKeys.size(), more);
        if (refusal != null) {
            return refusal;
        }
        accounts.addRestoredUsers(newUsers, book);
        planned.forEach(account -> accounts.put(account, book));
        summaries.forEach(range -> range.apply(table));
        if (forgotten != null) {
            accounts.restoreForgotten(forgotten);
        }
        Long last = accounts.last();
        if ((positionFollows || !summaries.isEmpty())
                && last != null
                && !sequence.hasPassed(last)) {
            sequence.set(last, true);
        }
        newKeys.forEach(
                (hash, key) ->
                        table.keys()
                                .put(
                                        hash,
                                        table.keyOwners().historyOf(sequence),
                                        key.tag(),
                                        key.number(),
                                        nowMillis));
        return null;
    }
}
