package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Plan.Reason;

import java.time.Duration;

/** Decides the size of a range, in ids. Pure. */
public final class Sizes {
    /** The most that a user may request; one statement of the cluster draws up to a billion. */
    public static final long REQUEST_MAX = 900_000_000;

    /** Every size is a multiple of this, so the bounds of a range differ from a user's own. */
    static final long UNIT = 10_000;

    private static final long MAX = 1_000_000_000;
    static final long OF_INTEGER = 1_000_000;
    private static final long OF_BIGINT = 10_000_000;
    private static final int BLOCKS_MIN = 100;
    private static final Duration WEEK = Duration.ofDays(7);

    private Sizes() {}

    /** Returns the size of a first range, if no id may exceed the limit. */
    static long initial(long limit) {
        return limit <= Integer.MAX_VALUE ? OF_INTEGER : OF_BIGINT;
    }

    /** Returns the least useful size. Each session takes a block of its own from the sequence. */
    static long least(Holding holding) {
        double block = (double) holding.increment() * holding.member().sequence().cache();
        return roundedUp((long) Math.min(BLOCKS_MIN * block, MAX));
    }

    /** Returns the size that follows a range: doubled if it was too short, halved if too long. */
    static long next(Holding holding, Reason reason, long limit) {
        RangeRecord record = holding.record();
        long size = 0;
        if (record != null && reason != Reason.COPY) {
            size = Math.min(record.last() - record.first() + 1, MAX);
            Duration lasted = Duration.between(record.since(), holding.now());
            if (reason == Reason.HALF_USED && lasted.compareTo(WEEK) < 0) {
                size *= 2;
            } else if (lasted.compareTo(WEEK.multipliedBy(4)) > 0) {
                size /= 2;
            }
        }
        return roundedUp(Math.max(size, Math.max(initial(limit), least(holding))));
    }

    /**
     * Returns the most that one sequence may take of the remaining ids. All of them and a gap
     * together take half, which leaves enough for a second run at the same time.
     */
    static long share(long top, long ceiling, int sequences) {
        return Math.max(0, ceiling - top) / (2L * (sequences + 1)) / UNIT * UNIT;
    }

    static long roundedUp(long ids) {
        return Math.min((ids + UNIT - 1) / UNIT * UNIT, MAX);
    }

    /** Adds without overflow. */
    static long plus(long id, long distance) {
        return distance > 0 && id > Long.MAX_VALUE - distance ? Long.MAX_VALUE : id + distance;
    }
}
