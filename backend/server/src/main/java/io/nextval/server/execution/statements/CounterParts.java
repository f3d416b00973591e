package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.statement.ShowCounters;
import io.nextval.wire.Frame;
import io.nextval.wire.Result;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs {@code SHOW COUNTERS OF}, which returns one page of a sequence's counters for a dump. A page
 * shows one log entry's state, and its cost does not depend on how many counters there are.
 *
 * <p>A counter has one row for each text of {@link AccountBatch}, and at least one. The last row of
 * a page is no counter: it has the settings, and the cursor of the next page if there is one. Dates
 * are those of {@link Days}; a counter's is its latest one, or else the first of its period.
 */
final class CounterParts {
    static final List<ResultColumn> COLUMNS =
            List.of(
                    new ResultColumn("series", "text"),
                    new ResultColumn("day", "int8"),
                    new ResultColumn("last_value", "int8"),
                    new ResultColumn("is_called", "bool"),
                    new ResultColumn("accounts", "text"),
                    new ResultColumn("more_accounts", "bool"),
                    new ResultColumn("closed_before", "int8"),
                    new ResultColumn("new_counters_skip", "int8"),
                    new ResultColumn("quota", "int8"),
                    new ResultColumn("next", "text"));

    // The group applies no entry while a page is collected.
    private static final int COUNTERS_MAX = 2_000;
    private static final int ACCOUNTS_MAX = 2_000;

    private final ClusterView view;
    private final GroupReads reads;
    private final Executor encoders;

    /**
     * The first counter of a page.
     *
     * @param number its first account on that page; null to begin with its first one
     */
    private record Cursor(long key, @Nullable Long number, String series) {
        static @Nullable Cursor parse(String text) {
            String[] parts = text.isEmpty() ? new String[] {"0", "", ""} : text.split("/", 3);
            try {
                return parts.length < 3
                        ? null
                        : new Cursor(
                                Long.parseLong(parts[0]) & Long.MAX_VALUE,
                                parts[1].isEmpty() ? null : Long.valueOf(parts[1]),
                                parts[2]);
            } catch (NumberFormatException e) {
                return null;
            }
        }

        String text() {
            return key + "/" + (number == null ? "" : number) + "/" + series;
        }
    }

    private record Item(
            CounterChoice counter,
            long lastValue,
            boolean called,
            List<AccountEntry> accounts,
            boolean moreAccounts) {}

    private record Page(List<Item> items, CounterSummary summary, @Nullable Cursor next) {}

    CounterParts(ClusterView view, Executor encoders) {
        this.view = view;
        this.reads = new GroupReads(view);
        this.encoders = encoders;
    }

    CompletableFuture<Frame> read(ShowCounters show, String sessionSchema, Actor actor) {
        Cursor from = Cursor.parse(show.cursor());
        if (!actor.mayDump()) {
            return CompletableFuture.completedFuture(
                    FailureFrames.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "only superusers and the dump_user may read the data of a dump"));
        } else if (from == null) {
            return CompletableFuture.completedFuture(
                    FailureFrames.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "the cursor is invalid; pass the column next of the previous page"));
        }
        SequenceName name =
                new SequenceName(
                        Objects.requireNonNullElse(show.name().schema(), sessionSchema),
                        show.name().name());
        CompletableFuture<Optional<Page>> found =
                reads.named(
                        name,
                        (state, sequence) -> {
                            CounterList list =
                                    state.counters()
                                            .listRepaired(
                                                    sequence,
                                                    state.logTimeMillis(),
                                                    !show.cursor().isEmpty());
                            return list == null ? null : page(list, from, show.withAccounts());
                        });
        return found.thenApplyAsync(
                page ->
                        page.isPresent()
                                ? rows(page.get())
                                : FailureFrames.of(
                                        SqlState.UNDEFINED_TABLE,
                                        "there is no sequence \""
                                                + name.display()
                                                + "\" with counters"),
                encoders);
    }

    private Page page(CounterList list, Cursor from, boolean withAccounts) {
        CounterSummary summary = Objects.requireNonNull(list.sequence().counters());
        boolean dated = list.sequence().definition().numbering().needsDate();
        List<Item> items = new ArrayList<>();
        int room = ACCOUNTS_MAX;
        for (Iterator<? extends CounterInfo> all = list.from(from.key()); all.hasNext(); ) {
            CounterInfo counter = all.next();
            int order = counter.key() == from.key() ? counter.series().compareTo(from.series()) : 1;
            if (order < 0) {
                continue;
            } else if (items.size() == COUNTERS_MAX || room <= 0) {
                return new Page(items, summary, new Cursor(counter.key(), null, counter.series()));
            }
            List<AccountEntry> entries = new ArrayList<>();
            AccountList accounts = withAccounts ? counter.accounts() : null;
            Long rest =
                    accounts == null
                            ? null
                            : collect(accounts, order == 0 ? from.number() : null, room, entries);
            room -= entries.size();
            int day =
                    dated
                            ? Math.max(
                                    Math.max(counter.periodStart(), counter.latestDay()), Days.MIN)
                            : Days.NONE;
            items.add(
                    new Item(
                            new CounterChoice(counter.series(), day),
                            counter.lastValue(),
                            counter.isCalled(),
                            entries,
                            rest != null));
            if (rest != null) {
                return new Page(items, summary, new Cursor(counter.key(), rest, counter.series()));
            }
        }
        return new Page(items, summary, null);
    }

    /** Adds accounts from a number on, and returns that of the first one that does not fit. */
    private @Nullable Long collect(
            AccountList accounts, @Nullable Long from, int room, List<AccountEntry> to) {
        Long forgotten = accounts.forgotten();
        if (from == null && forgotten != null) {
            to.add(AccountEntry.forgotten(forgotten));
        }
        // A summarized range may have grown over the end of the previous page.
        Account around = from == null ? null : accounts.find(from);
        Long first = around == null ? from : (Long) around.number();
        long least = first == null || accounts.downwards() ? Long.MIN_VALUE : first;
        long greatest = first == null || !accounts.downwards() ? Long.MAX_VALUE : first;
        for (Iterator<Account> all = accounts.between(least, greatest, false, false);
                all.hasNext(); ) {
            Account account = all.next();
            if (to.size() >= room) {
                return account.number();
            }
            to.add(entry(account, accounts));
        }
        return null;
    }

    private AccountEntry entry(Account account, AccountList list) {
        Account.Span span = account.span();
        Summary summary = account.summary();
        if (span != null && summary != null) {
            return AccountEntry.summarized(
                    account.number(),
                    span.last(),
                    span.step(),
                    account.drawnMillis(),
                    account.endedMillis(),
                    summary);
        }
        return new AccountEntry(
                AccountEntry.Kind.valueOf(account.state().name()),
                account.number(),
                account.last(),
                span == null ? 0 : span.step(),
                account.drawnMillis(),
                user(account.drawer(), list),
                Objects.requireNonNullElse(account.key(), ""),
                account.endedMillis(),
                user(account.ender(), list),
                Objects.requireNonNullElse(account.reason(), ""),
                account.day());
    }

    private String user(long id, AccountList list) {
        if (id <= Actor.NOBODY) {
            return id == Actor.NOBODY ? "" : list.restoredUser(id);
        }
        UserInfo user = view.user(id);
        return user == null ? "unknown (OID=" + id + ')' : user.name();
    }

    private static Frame rows(Page page) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (Item item : page.items()) {
            CounterChoice counter = item.counter();
            List<String> texts = new AccountBatch(false, counter, item.accounts()).pack();
            for (String packed : texts.isEmpty() ? List.of("") : texts) {
                rows.add(
                        row(
                                counter.series(),
                                (long) counter.day(),
                                item.lastValue(),
                                item.called(),
                                packed,
                                item.moreAccounts(),
                                null,
                                null,
                                null,
                                null));
            }
        }
        CounterSummary summary = page.summary();
        Cursor next = page.next();
        rows.add(
                row(
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        (long) summary.closedBefore(),
                        summary.newCountersSkip(),
                        summary.quota(),
                        next == null ? null : next.text()));
        return new Result(COLUMNS, rows, -1, List.of());
    }

    private static List<@Nullable Object> row(@Nullable Object... values) {
        return Arrays.asList(values);
    }
}
