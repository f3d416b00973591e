package io.nextval.server.state.accounts;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountRate;

import java.util.Arrays;

/**
 * Derives the {@link AccountRate} of one sequence from the times in its accounts, so a node knows
 * the rate as soon as it has loaded its state. It unpacks only the pages of the last 13 weeks. Used
 * by one thread, which need not be the applying thread.
 *
 * <p><b>The rate</b> is the higher of two. The mean of 13 weeks covers monthly billing runs, and
 * dilutes a bulk load. The quietest of the last three weeks follows a lasting rise sooner. A
 * sequence that is too young for that has its last week instead, without its first day, on which
 * existing documents are usually numbered. Weeks consist of whole days in UTC, so nights and
 * weekends change nothing.
 *
 * <p><b>A burst</b> is the draws of the last five minutes, or of the last hour, if they take a
 * twentieth of the free memory. Fewer say nothing about the coming hours. Restored accounts have
 * their old times or none, so a restore is no burst.
 */
public final class AccountRateMeter {
    private static final long DAY_MILLIS = 86_400_000;
    private static final int WEEK = 7;
    private static final int DAYS = 13 * WEEK;
    private static final int RECENT_WEEKS = 3;
    private static final int MONTH = 30;
    private static final int SPAN = 9 * WEEK;
    private static final int RANGE_BYTES = AccountBytes.of(rangeOfOne());

    private static final long[] BURST_MILLIS = {300_000, 3_600_000};
    private static final int BURST_PART = 20;

    private final long nowMillis;
    private final long keyBytes;

    /** The draws by their age in days; today's come first. */
    private final double[] draws = new double[DAYS + 1];

    /** The bytes of new counters, and of the ranges that the draws would take, in the same way. */
    private final double[] counters = new double[DAYS + 1];

    private final double[] ranges = new double[DAYS + 1];

    /** The draws within each of {@link #BURST_MILLIS}. */
    private final double[] latestDraws = new double[BURST_MILLIS.length];

    /** Whether each counter has forgotten all accounts that are older than 13 weeks. */
    private boolean forgetsRegularly = true;

    private int firstDrawDays;
    private double settledDraws;
    private double lastingDraws;
    private double settledBytes;
    private double lastingBytes;
    private long firstSettledMillis = Long.MAX_VALUE;
    private long summarizedBytes;

    /**
     * @param keyBytes what one idempotency key of the sequence takes besides its account
     */
    public AccountRateMeter(long nowMillis, long keyBytes) {
        this.nowMillis = nowMillis;
        this.keyBytes = keyBytes;
    }

    private static Account rangeOfOne() {
        return Summaries.rangeOf(Account.drawn(1, 1, 0, null).ended(null, 1, 0), 1);
    }

    /**
     * Adds the accounts of one counter, or of a sequence without counters.
     *
     * @param counterBytes what the creation of the counter counts
     */
    public void add(Accounts accounts, long counterBytes) {
        boolean recent = true;
        long laterMonth = -1;
        int days = 0;
        for (int i = accounts.pageCount() - 1; i >= 0; i--) {
            AccountPage page = accounts.page(i);
            firstSettledMillis = Math.min(firstSettledMillis, page.firstSettledMillis());
            if (page.firstSettledMillis() == Long.MAX_VALUE && page.hasSummaries()) {
                summarizedBytes += page.bytes();
            }
            recent &= !accounts.inTimeOrder() || daysAgo(accounts.latestMillis) <= DAYS;
            if (recent) {
                Account[] all = page.accounts();
                for (int j = all.length - 1; j >= 0; j--) {
                    days = daysAgo(all[j].drawnMillis());
                    count(all[j], days);
                    // Each month in which a counter draws takes a range of its own.
                    long month = all[j].drawnMillis() / (MONTH * DAY_MILLIS);
                    if (days <= DAYS && month != laterMonth) {
                        ranges[days] += RANGE_BYTES;
                    }
                    laterMonth = month;
                    firstDrawDays = Math.max(firstDrawDays, days);
                    recent = days <= DAYS;
                }
            } else {
                firstDrawDays = DAYS + 1;
            }
        }
        if (recent) {
            counters[days] += counterBytes;
        }
        forgetsRegularly &= recent && accounts.forgotten() != null;
    }

    private void countLatest(Account account) {
        boolean isRange = account.summary() != null;
        long first = account.drawnMillis();
        long last = isRange ? Math.max(first, account.endedMillis()) : first;
        for (int i = 0; i < BURST_MILLIS.length && first != 0; i++) {
            long since = Math.max(first, nowMillis - BURST_MILLIS[i]);
            if (since <= last) {
                latestDraws[i] +=
                        isRange ? account.count() * (last - since + 1.0) / (last - first + 1) : 1;
            }
        }
    }

    private void count(Account account, int days) {
        countLatest(account);
        if (account.summary() != null) {
            int lastDays = Math.min(days, daysAgo(account.endedMillis()));
            for (int day = lastDays; day <= Math.min(days, DAYS); day++) {
                draws[day] += (double) account.count() / (days - lastDays + 1);
            }
        } else if (days <= DAYS) {
            draws[days]++;
            long bytes = Accounts.heapBytesOf(account) + (account.key() == null ? 0 : keyBytes);
            if (account.state() == Account.State.SETTLED || (account.open() && days <= 1)) {
                settledDraws++;
                settledBytes += bytes;
            } else {
                lastingBytes += bytes;
                ranges[days] += account.open() ? 0 : RANGE_BYTES;
                lastingDraws++;
            }
        }
    }

    private int daysAgo(long millis) {
        return (int) Math.max(0, nowMillis / DAY_MILLIS - millis / DAY_MILLIS);
    }

    /**
     * The rate of all accounts that were added.
     *
     * @param freeBytes the part of the memory budget that no group uses
     */
    public AccountRate rate(long freeBytes) {
        double all = Math.max(1, sum(0, DAYS + 1));
        // Summaries hide the size of the settled accounts, but not how many there were.
        double settledEach = settledBytes / Math.max(1, settledDraws);
        double perDay = Math.max(mean(draws), recentWeek() / WEEK);
        double burstPerDay = 0;
        for (int i = 0; i < BURST_MILLIS.length; i++) {
            if (latestDraws[i] * settledEach * BURST_PART >= freeBytes) {
                burstPerDay = Math.max(burstPerDay, latestDraws[i] * DAY_MILLIS / BURST_MILLIS[i]);
            }
        }
        double rangeBytes =
                (double) RANGE_BYTES / Summary.NUMBERS_MAX
                        + (perDay == 0 ? 0 : mean(ranges) / perDay);
        return new AccountRate(
                perDay,
                burstPerDay,
                settledEach * (1 - lastingDraws / all),
                lastingBytes / all + (perDay == 0 ? 0 : mean(counters) / perDay),
                forgetsRegularly ? 0 : rangeBytes,
                firstSettledMillis,
                summarizedBytes);
    }

    /**
     * The mean per day. A plain window would hold two, three or four monthly runs, depending on the
     * date. So this averages windows of nine weeks that end on each day of the last month, unless
     * the whole history is shorter than that.
     */
    private double mean(double[] byDay) {
        if (firstDrawDays < DAYS - WEEK) {
            return Arrays.stream(byDay).sum() / DAYS;
        }
        double sum = 0;
        for (int end = 0; end < MONTH; end++) {
            sum += Arrays.stream(byDay, end, end + SPAN).sum();
        }
        return sum / MONTH / SPAN;
    }

    private double recentWeek() {
        if (firstDrawDays <= RECENT_WEEKS * WEEK) {
            return sum(1, Math.max(1, Math.min(WEEK + 1, firstDrawDays)));
        }
        double least = Double.MAX_VALUE;
        for (int week = 0; week < RECENT_WEEKS; week++) {
            least = Math.min(least, sum(1 + week * WEEK, 1 + (week + 1) * WEEK));
        }
        return least;
    }

    private double sum(int fromDays, int toDays) {
        return Arrays.stream(draws, fromDays, toDays).sum();
    }
}
