package io.nextval.server.state.accounts;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces settled accounts with ranges. Stateless. The result is replicated state, so the rules
 * here cannot change without a new command.
 *
 * <p>A range has consecutive settled numbers only, so an open, void or skipped number ends it. It
 * also ends before the first date of a later month, so that an audit of a month or a quarter finds
 * whole ranges. A back-dated document does not end it: otherwise the number of ranges would follow
 * the number of documents.
 *
 * <p>Either all accounts of a range had the time of their draw, or none had. An account without one
 * was restored from a document, and may have only the first date that fits its text. An audit must
 * know that, or it would take the true date for a changed one.
 */
public final class Summaries {

    /** A page that has accounts to summarize: one of its numbers, and how many accounts it has. */
    public record DuePage(long number, int accounts) {}

    private Summaries() {}

    /** The pages with an account that was settled at or before this time. Unpacks nothing. */
    public static List<DuePage> duePages(Accounts accounts, long untilMillis) {
        List<DuePage> due = new ArrayList<>(0);
        for (int i = 0; i < accounts.pageCount(); i++) {
            AccountPage page = accounts.page(i);
            if (page.hasSettled(untilMillis)) {
                due.add(new DuePage(page.first(), page.count()));
            }
        }
        return due;
    }

    /**
     * Summarizes settled accounts on the page that has this number, and returns how many.
     *
     * @param step the sequence's increment; numbers at another distance are not joined
     * @param untilMillis the time by which an account must have been settled
     * @param release is asked once for each such account, which is summarized if it agrees
     */
    public static int summarize(
            Accounts accounts,
            long number,
            long step,
            long untilMillis,
            Predicate<Account> release,
            AccountBook book) {
        int at = accounts.pageOf(number);
        if (at < 0) {
            return 0;
        }
        int summarized = 0;
        List<Account> result = new ArrayList<>();
        AccountPage page = accounts.own(at);
        AccountPage.Front front = page.front(untilMillis);
        for (Account account : front.accounts()) {
            boolean goes =
                    account.state() == Account.State.SETTLED
                            && account.endedMillis() <= untilMillis
                            && release.test(account);
            append(result, goes ? rangeOf(account, step) : account);
            summarized += goes ? 1 : 0;
        }
        if (summarized == 0) {
            return 0;
        }
        int later = page.count() - front.accounts().size();
        boolean joins =
                at > 0
                        && accounts.page(at - 1).count() + result.size() + later
                                <= AccountPage.ACCOUNTS_MAX;
        if (later > 0 && !joins) {
            keepOneLastKey(result);
            long bytesBefore = page.bytes();
            page.replace(front, result);
            accounts.took(
                    result.size() - front.accounts().size(), page.bytes() - bytesBefore, 0, book);
            return summarized;
        } else if (later > 0) {
            result.addAll(
                    Arrays.asList(page.accounts()).subList(front.accounts().size(), page.count()));
        }
        int from = at;
        if (joins) {
            from--;
            List<Account> both = new ArrayList<>(Arrays.asList(accounts.page(from).accounts()));
            result.forEach(account -> append(both, account));
            result = both;
        }
        keepOneLastKey(result);
        accounts.replacePages(from, at + 1, result, book);
        return summarized;
    }

    /** Whether the number is summarized. Unpacks nothing on a page without summaries. */
    public static boolean covers(Accounts accounts, long number) {
        int at = accounts.pageOf(number);
        Account account =
                at >= 0 && accounts.page(at).hasSummaries() ? accounts.findAdjacent(number) : null;
        return account != null && account.summary() != null && Accounts.isOf(account, number);
    }

    static Stream<Account> rangesOf(Accounts accounts) {
        return IntStream.range(0, accounts.pageCount())
                .mapToObj(accounts::page)
                .filter(AccountPage::hasSummaries)
                .flatMap(page -> Arrays.stream(page.accounts(), 0, page.count()))
                .filter(account -> account.summary() != null);
    }

    /** A settled account as a range of one number. */
    public static Account rangeOf(Account settled, long step) {
        long number = settled.number();
        return Account.summarized(
                number,
                new Account.Span(number, step, Summary.of(number, settled.day(), settled.key())),
                settled.drawnMillis(),
                settled.endedMillis());
    }

    private static void append(List<Account> accounts, Account next) {
        int last = accounts.size() - 1;
        if (last >= 0 && continues(accounts.get(last), next)) {
            Account range = accounts.get(last);
            Summary both = requireNonNull(range.summary()).plus(requireNonNull(next.summary()));
            accounts.set(
                    last,
                    with(
                            range,
                            next.last(),
                            both,
                            Math.max(range.endedMillis(), next.endedMillis())));
        } else {
            accounts.add(next);
        }
    }

    private static boolean continues(Account range, Account next) {
        Summary before = range.summary();
        Summary after = next.summary();
        if (before == null || after == null || !before.isLike(after)) {
            return false;
        }
        long step = requireNonNull(range.span()).step();
        return requireNonNull(next.span()).step() == step
                && next.number() - range.last() == step
                && (range.drawnMillis() == 0) == (next.drawnMillis() == 0)
                && range.count() + next.count() <= Summary.NUMBERS_MAX
                && month(next, after) <= month(range, before);
    }

    /** The month of the latest document. Without dates, it is that of the first draw in UTC. */
    private static int month(Account range, Summary summary) {
        long millis = range.drawnMillis() == 0 ? range.endedMillis() : range.drawnMillis();
        return Days.month(summary.hasDates() ? summary.lastDay() : Days.ofMillis(millis));
    }

    /** A key takes more memory than the rest of a summary, and one shows the table's name. */
    private static void keepOneLastKey(List<Account> accounts) {
        boolean kept = false;
        for (int i = accounts.size() - 1; i >= 0; i--) {
            Account range = accounts.get(i);
            Summary summary = range.summary();
            if (summary != null && !summary.lastKey().isEmpty()) {
                if (kept) {
                    accounts.set(
                            i,
                            with(
                                    range,
                                    range.last(),
                                    summary.withoutLastKey(),
                                    range.endedMillis()));
                }
                kept = true;
            }
        }
    }

    private static Account with(Account range, long last, Summary summary, long endedMillis) {
        Account.Span span = new Account.Span(last, requireNonNull(range.span()).step(), summary);
        return Account.summarized(range.number(), span, range.drawnMillis(), endedMillis);
    }

    /**
     * Stores the summary of a backup in place of the accounts of its numbers. Of the accounts that
     * it overlaps, only skipped ranges with the same steps may reach beyond it.
     */
    public static void restore(Accounts accounts, Account range, AccountBook book) {
        if (accounts.isNew(range.number())) {
            accounts.put(range, book);
            return;
        }
        int from = Math.max(0, accounts.pageOf(range.number()));
        int to = Math.max(from, accounts.pageOf(range.last())) + 1;
        long step = requireNonNull(range.span()).step();
        List<Account> before = new ArrayList<>();
        List<Account> after = new ArrayList<>();
        for (int i = from; i < to; i++) {
            for (Account account : accounts.page(i).accounts()) {
                if (accounts.before(account.last(), range.number())) {
                    before.add(account);
                } else if (accounts.before(account.number(), range.number())) {
                    before.add(account.part(account.number(), range.number() - step));
                }
                if (accounts.before(range.last(), account.number())) {
                    after.add(account);
                } else if (accounts.before(range.last(), account.last())) {
                    after.add(account.part(range.last() + step, account.last()));
                }
            }
        }
        before.add(range);
        before.addAll(after);
        accounts.replacePages(from, to, before, book);
        accounts.doubtTimeOrder();
    }

    /** Whether a summarized range of a snapshot has only what this class can give it. */
    static boolean isPossible(Account range) {
        return AccountEntry.isSummarizedRange(
                        range.number(), range.last(), requireNonNull(range.span()).step())
                && range.key() == null
                && range.day() == Days.NONE
                && range.drawer() == 0
                && range.ender() == 0;
    }
}
