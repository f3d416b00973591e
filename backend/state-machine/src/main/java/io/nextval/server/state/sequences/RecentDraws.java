package io.nextval.server.state.sequences;

import io.nextval.server.state.GroupState;

/**
 * How many numbers were drawn from a sequence lately, by hours and days of log time; blocks of
 * CACHE count when they are reserved. The applying thread only.
 *
 * <p>There may be a million of these, and each draw comes by, so there are four counters, and only
 * the first is touched while the hour is the same. What is read is a sliding window: the present
 * hour, and the part of the one before that is less than an hour ago; and so with days. Counters
 * stop at 2^63 − 1.
 *
 * <p>Nothing here depends on when it is read, so that members with the same log have the same
 * bytes, see {@link GroupState#snapshot}.
 */
final class RecentDraws {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int DAY_HOURS = 24;
    private static final long DAY_MILLIS = DAY_HOURS * HOUR_MILLIS;

    /** The hour of the last draw. */
    private int hour;

    private long inHour;
    private long inHourBefore;

    /** In the day of {@link #hour}, up to that hour. */
    private long earlierInDay;

    private long inDayBefore;

    RecentDraws(int hour) {
        this.hour = hour;
    }

    /** As they were written to a snapshot. */
    RecentDraws(int hour, long inHour, long inHourBefore, long earlierInDay, long inDayBefore) {
        this.hour = hour;
        this.inHour = inHour;
        this.inHourBefore = inHourBefore;
        this.earlierInDay = earlierInDay;
        this.inDayBefore = inDayBefore;
    }

    /** About the same counts for a group with another log time. */
    RecentDraws shifted(long fromMillis, long toMillis) {
        long lastHour = inLastHour(fromMillis);
        return new RecentDraws(
                hourOf(toMillis), lastHour, 0, Math.max(0, inLastDay(fromMillis) - lastHour), 0);
    }

    RecentDraws copy() {
        return new RecentDraws(hour, inHour, inHourBefore, earlierInDay, inDayBefore);
    }

    /** The hour at a time; the last one there is, 245,000 years on, does not end. */
    static int hourOf(long millis) {
        return (int) Math.min(millis / HOUR_MILLIS, Integer.MAX_VALUE);
    }

    void add(long count, int hourNow) {
        if (hour != hourNow) {
            begin(hourNow);
        }
        inHour = sum(inHour, count);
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

    /** Whether the last draw is so long ago that it counts no more, now and for ever. */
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
