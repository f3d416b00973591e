package io.nextval.server.state.sequences;

/**
 * Counts the recent draws of one sequence, per hour and day of log time. A CACHE block counts when
 * it is reserved, and what a leader returns is subtracted. The applying thread only.
 *
 * <p>A group may have a million instances, and every draw updates one. So there are only four
 * counters, and only the first changes within an hour. A read approximates a sliding window: the
 * current hour, plus the fraction of the previous hour that is less than an hour ago; likewise for
 * days. Counters saturate at 2^63 − 1.
 *
 * <p>Reading changes nothing, so replicas with the same log have identical snapshots, see {@code
 * GroupState.snapshot}.
 */
public final class RecentDraws {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int DAY_HOURS = 24;
    private static final long DAY_MILLIS = DAY_HOURS * HOUR_MILLIS;

    /** The hour of the last draw. */
    private int hour;

    private long inHour;
    private long inHourBefore;

    /** Draws in the day of {@link #hour}, before that hour. */
    private long earlierInDay;

    private long inDayBefore;

    RecentDraws(int hour) {
        this.hour = hour;
    }

    /** Restores the counters from a snapshot. */
    RecentDraws(int hour, long inHour, long inHourBefore, long earlierInDay, long inDayBefore) {
        this.hour = hour;
        this.inHour = inHour;
        this.inHourBefore = inHourBefore;
        this.earlierInDay = earlierInDay;
        this.inDayBefore = inDayBefore;
    }

    /** Approximately the same counts, converted to another group's log time. */
    public RecentDraws shifted(long fromMillis, long toMillis) {
        long lastHour = inLastHour(fromMillis);
        return new RecentDraws(
                hourOf(toMillis), lastHour, 0, Math.max(0, inLastDay(fromMillis) - lastHour), 0);
    }

    RecentDraws copy() {
        return new RecentDraws(hour, inHour, inHourBefore, earlierInDay, inDayBefore);
    }

    /** The hour that contains a log time. Saturates after 245,000 years. */
    static int hourOf(long millis) {
        return (int) Math.min(millis / HOUR_MILLIS, Integer.MAX_VALUE);
    }

    void add(long count, int hourNow) {
        if (hour != hourNow) {
            begin(hourNow);
        }
        inHour = sum(inHour, count);
    }

    /** Takes back values of the last {@link #add}. */
    void subtract(long count) {
        inHour = Math.max(0, inHour - count);
    }

    private void begin(int hourNow) {
        int days = hourNow / DAY_HOURS - hour / DAY_HOURS;
        long inDay = sum(earlierInDay, inHour);
        earlierInDay = days == 0 ? inDay : 0;
        inDayBefore = days == 0 ? inDayBefore : days == 1 ? inDay : 0;
        inHourBefore = hourNow - hour == 1 ? inHour : 0;
        inHour = 0;
        hour = hourNow;
    }

    long inLastHour(long nowMillis) {
        int hours = hourOf(nowMillis) - hour;
        return window(
                hours == 0 ? inHour : 0,
                hours == 0 ? inHourBefore : hours == 1 ? inHour : 0,
                nowMillis,
                HOUR_MILLIS);
    }

    long inLastDay(long nowMillis) {
        int days = hourOf(nowMillis) / DAY_HOURS - hour / DAY_HOURS;
        long inDay = sum(earlierInDay, inHour);
        return window(
                days == 0 ? inDay : 0,
                days == 0 ? inDayBefore : days == 1 ? inDay : 0,
                nowMillis,
                DAY_MILLIS);
    }

    private static long window(long now, long before, long nowMillis, long periodMillis) {
        double counts = 1 - (double) (nowMillis % periodMillis) / periodMillis;
        return sum(now, Math.round(before * counts));
    }

    /** Whether the last draw has left both windows, so that all counts stay 0. */
    boolean isOver(long nowMillis) {
        return hourOf(nowMillis) / DAY_HOURS - hour / DAY_HOURS > 1;
    }

    int hour() {
        return hour;
    }

    /** The counters, in the order of the constructor. */
    long[] counters() {
        return new long[] {inHour, inHourBefore, earlierInDay, inDayBefore};
    }

    private static long sum(long a, long b) {
        long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }
}
