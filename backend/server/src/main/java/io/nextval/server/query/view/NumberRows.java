package io.nextval.server.query.view;

import io.nextval.server.command.Privileges;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.Execution;
import io.nextval.server.query.run.NumberChoice;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.SequenceAccounts;
import io.nextval.server.state.view.SequenceInfo;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The rows of {@code nextval.numbers}, one at a time: there may be many millions. Those of
 * sequences that the user may not read are left out. One run, one thread.
 */
public final class NumberRows implements Iterator<@Nullable Object[]> {
    private static final int READING = Privileges.USAGE | Privileges.SELECT;

    private final Execution run;
    private final NumberChoice choice;
    private final Iterator<SequenceAccounts> sequences;
    private final Map<Long, String> users = new HashMap<>();
    private @Nullable SequenceInfo sequence;
    private @Nullable AccountList list;
    private Iterator<Account> accounts = Collections.emptyIterator();
    private long left;

    private NumberRows(Execution run, NumberChoice choice) {
        this.run = run;
        this.choice = choice;
        Actor actor = run.session().actor();
        List<SequenceAccounts> readable =
                run.data().accounts().stream()
                        .filter(s -> actor.may(READING, s.sequence()))
                        .filter(s -> choice.sequences().test(s.sequence().fullName()))
                        .toList();
        sequences = readable.iterator();
    }

    public static Iterator<@Nullable Object[]> of(Execution run, NumberChoice choice) {
        return new NumberRows(run, choice);
    }

    @Override
    public boolean hasNext() {
        while (left == 0 || !accounts.hasNext()) {
            if (!sequences.hasNext()) {
                return false;
            }
            SequenceAccounts next = sequences.next();
            AccountList all = next.accounts();
            boolean latestFirst = choice.greatestFirst() != (all.downwards() && !choice.byTime());
            sequence = next.sequence();
            list = all;
            accounts =
                    all.between(choice.least(), choice.greatest(), choice.openOnly(), latestFirst);
            left = choice.byTime() && !all.inTimeOrder() ? Long.MAX_VALUE : choice.most();
        }
        return true;
    }

    @Override
    public @Nullable Object[] next() {
        Account account = accounts.next();
        left--;
        SequenceInfo of = sequence;
        boolean ended = !account.open();
        return new @Nullable Object[] {
            of == null ? null : of.schema(),
            of == null ? null : of.name(),
            account.number(),
            account.state().word(),
            account.key(),
            user(account.drawer()),
            time(account.drawnMillis()),
            ended ? user(account.ender()) : null,
            time(account.endedMillis()),
            account.reason(),
            account.last(),
            account.count()
        };
    }

    private static @Nullable Instant time(long millis) {
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }

    /** The user's name, null if nobody had logged in. */
    private @Nullable String user(long id) {
        if (id < 0) {
            return Objects.requireNonNull(list).restoredUser(id);
        }
        return id == Actor.NOBODY
                ? null
                : users.computeIfAbsent(
                        id, user -> run.data().catalog().userName(user, run.session()));
    }
}
