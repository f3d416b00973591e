package io.nextval.server.state.sequences.commands;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Summaries;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Compares one summarized range of a backup with the accounts that a counter has, and adds it. The
 * applying thread only.
 *
 * <p>The counter may have some of the numbers: the source can summarize while a dump reads it, and
 * the target can be the cluster that the dump came from. Accounts that prove as much as the range
 * stay. Otherwise the range replaces them.
 */
final class SummaryRestore {
    /** What a range means for the counter. */
    enum Outcome {
        KNOWN,
        NEW,
        CONFLICT
    }

    private final Sequence counter;
    private final Accounts accounts;
    private final Account range;
    private final long step;
    private final List<Account> overlapped = new ArrayList<>();

    SummaryRestore(Sequence counter, Account range) {
        this.counter = counter;
        this.accounts = requireNonNull(counter.accounts());
        this.range = range;
        this.step = requireNonNull(range.span()).step();
        Account around = accounts.find(range.number());
        if (around != null && around.number() != range.number()) {
            overlapped.add(around);
        }
        accounts.between(
                        Math.min(range.number(), range.last()),
                        Math.max(range.number(), range.last()),
                        false,
                        false)
                .forEachRemaining(overlapped::add);
    }

    Outcome outcome() {
        if (accounts.isForgotten(range.number())) {
            return Outcome.KNOWN; // as for single accounts, a backup does not undo forget
        }
        long settled = 0;
        boolean reachesBeyond = false;
        for (Account account : overlapped) {
            if (account.state() == Account.State.VOID || !isOnSteps(account)) {
                return Outcome.CONFLICT;
            } else if (account.state() == Account.State.SETTLED || account.summary() != null) {
                long first =
                        accounts.before(account.number(), range.number())
                                ? range.number()
                                : account.number();
                long last =
                        accounts.before(range.last(), account.last())
                                ? range.last()
                                : account.last();
                settled += range.part(first, last).count();
                reachesBeyond |= first != account.number() || last != account.last();
            }
        }
        if (settled < range.count()) {
            return reachesBeyond ? Outcome.CONFLICT : Outcome.NEW;
        }
        return reachesBeyond || digestsAgree() ? Outcome.KNOWN : Outcome.CONFLICT;
    }

    /** Whether the account has no number that lies between two numbers of the range. */
    private boolean isOnSteps(Account account) {
        boolean startsInside = !accounts.before(account.number(), range.number());
        return (account.count() == 1 || requireNonNull(account.span()).step() == step)
                && (startsInside
                        ? Accounts.isOf(range, account.number())
                        : Accounts.isOf(account, range.number()));
    }

    /** Accounts that were rebuilt from documents may lack keys, which then proves nothing. */
    private boolean digestsAgree() {
        Summary there = requireNonNull(range.summary());
        @Nullable Summary here = null;
        for (Account account : overlapped) {
            Summary next =
                    requireNonNull(
                            (account.summary() == null ? Summaries.rangeOf(account, step) : account)
                                    .summary());
            if (!next.isLike(there)) {
                return true;
            }
            here = here == null ? next : here.plus(next);
        }
        return here != null
                && here.dateDigest() == there.dateDigest()
                && Objects.equals(here.keyDigest(), there.keyDigest());
    }

    /** An upper bound on the memory that {@link #apply} takes; it may divide a skipped range. */
    long moreBytes() {
        long bytes = Accounts.heapBytesOf(range);
        for (Account account : overlapped) {
            bytes +=
                    (account.state() == Account.State.SKIPPED ? 1 : -1)
                            * Accounts.heapBytesOf(account);
        }
        return bytes;
    }

    /** Stores a range that is {@link Outcome#NEW}. The keys of the replaced accounts go too. */
    void apply(SequenceTable table) {
        for (Account account : overlapped) {
            String key = account.key();
            if (key != null) {
                table.keys()
                        .remove(
                                CounterKeys.keyId(counter.series(), key),
                                counter.keyHistory(),
                                account.number());
            }
        }
        Summaries.restore(accounts, range, table.accountBook());
    }
}
