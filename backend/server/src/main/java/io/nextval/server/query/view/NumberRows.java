package io.nextval.server.query.view;

import io.nextval.server.command.value.Summary;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.CodeLookup;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.NumberChoice;
import io.nextval.server.query.run.NumberRange;
import io.nextval.server.query.run.Operator;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The rows of {@code nextval.numbers}, produced lazily: there may be many millions. Each counter
 * has its own accounts, so the bounds and the limit of a {@link NumberChoice} apply to each counter
 * separately. One run, one thread.
 */
public final class NumberRows implements Operator.Cursor {
    private static final int CODE = CatalogView.NUMBERS.column("code");

    private final Execution run;
    private final NumberChoice choice;
    private final CounterCursor counters;
    private final boolean needsCode;
    private final Map<Long, String> users = new HashMap<>();
    private final Map<Numbering, CodeLookup> lookups = new HashMap<>();
    private @Nullable CounterInfo counter;
    private Iterator<Account> accounts = Collections.emptyIterator();
    private long left;

    /**
     * @param used selects the columns that the query uses; the others may be null
     */
    public NumberRows(Execution run, NumberChoice choice, IntPredicate used) {
        this.run = run;
        this.choice = choice;
        counters =
                new CounterCursor(
                        run, choice.counters(), sequence -> sequence.definition().accounts());
        needsCode = used.test(CODE);
    }

    @Override
    public @Nullable Object @Nullable [] next() {
        while (true) {
            while (left > 0 && accounts.hasNext()) {
                Account account = accounts.next();
                if (choice.lastNumbers().contains(account.last())) {
                    left--;
                    return row(counters.sequence(), Objects.requireNonNull(counter), account);
                }
            }
            CounterInfo next = counters.next();
            if (next == null) {
                return null;
            }
            counter = next;
            open(next);
        }
    }

    private void open(CounterInfo of) {
        String code = choice.code();
        if (code != null) {
            Numbering numbering = counters.sequence().definition().numbering();
            CodeLookup lookup =
                    lookups.computeIfAbsent(numbering, unused -> new CodeLookup(numbering, code));
            accounts = Stream.ofNullable(lookup.in(of)).iterator();
            left = Long.MAX_VALUE;
            return;
        }
        AccountList all = of.accounts();
        String key = choice.key();
        if (all == null) {
            left = 0;
        } else if (key != null) {
            accounts = all.withKey(key).iterator();
            left = Long.MAX_VALUE;
        } else if (choice.summarizedOnly()) {
            accounts = all.summaries();
            left = Long.MAX_VALUE;
        } else {
            boolean latestFirst = choice.greatestFirst() != (all.downwards() && !choice.byTime());
            NumberRange numbers = firstNumbers(all);
            accounts =
                    all.between(
                            numbers.least(), numbers.greatest(), choice.openOnly(), latestFirst);
            left = choice.byTime() && !all.inTimeOrder() ? Long.MAX_VALUE : choice.most();
        }
    }

    /**
     * Where the wanted accounts begin. A bound on the last number also bounds the first one, except
     * that a range around the bound may begin outside it.
     */
    private NumberRange firstNumbers(AccountList all) {
        long least = choice.lastNumbers().least();
        long greatest = choice.lastNumbers().greatest();
        Account low = least == Long.MIN_VALUE ? null : all.find(least);
        Account high = greatest == Long.MAX_VALUE ? null : all.find(greatest);
        return choice.numbers()
                .within(
                        low == null ? least : Math.min(least, low.number()),
                        high == null ? greatest : Math.max(greatest, high.number()));
    }

    private @Nullable Object[] row(SequenceInfo sequence, CounterInfo of, Account account) {
        Summary summary = account.summary();
        return new @Nullable Object[] {
            sequence.schema(),
            sequence.name(),
            account.number(),
            account.state().word(),
            account.key(),
            user(of, account.drawer()),
            time(account.drawnMillis()),
            account.open() ? null : user(of, account.ender()),
            time(account.endedMillis()),
            account.reason(),
            account.last(),
            account.count(),
            SeriesRows.series(of),
            SeriesRows.date(of.periodStart()),
            SeriesRows.date(account.day()),
            needsCode
                    ? sequence.definition()
                            .numbering()
                            .codeIfKnown(
                                    of.series(), of.periodStart(), account.day(), account.number())
                    : null,
            summary == null ? null : SeriesRows.date(summary.firstDay()),
            summary == null ? null : SeriesRows.date(summary.lastDay()),
            summary == null || !summary.hasDates() ? null : hex(summary.dateDigest()),
            summary == null ? null : hex(summary.keyDigest()),
            summary == null ? null : CatalogRows.known(summary.lastKey())
        };
    }

    private static @Nullable String hex(@Nullable Long digest) {
        return digest == null ? null : HexFormat.of().toHexDigits(digest.longValue());
    }

    private static @Nullable Instant time(long millis) {
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }

    /** Returns the user's name, or null for an anonymous client. */
    private @Nullable String user(CounterInfo of, long id) {
        if (id < 0) {
            return Objects.requireNonNull(of.accounts()).restoredUser(id);
        }
        return id == Actor.NOBODY
                ? null
                : users.computeIfAbsent(
                        id, user -> run.data().catalog().userName(user, run.session()));
    }
}
