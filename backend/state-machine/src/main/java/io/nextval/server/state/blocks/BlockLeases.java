package io.nextval.server.state.blocks;

import io.nextval.server.state.value.Answer;

/**
 * Computes when the lease of a CACHE block expires, in log time, and holds answers until then; see
 * {@code docs/internals/blocks.md}. Stateless.
 */
public final class BlockLeases {
    /** Clock rates may differ by one part in this many. */
    private static final long RATE_MARGIN = 100;

    /** Covers rounding to milliseconds and short delays. */
    private static final long MARGIN_MILLIS = 50;

    private BlockLeases() {}

    /** When a block that is reserved now has certainly expired. */
    public static long endOfBlock(long nowMillis, long validMillis) {
        return until(nowMillis, validMillis + validMillis / RATE_MARGIN + MARGIN_MILLIS);
    }

    /** The log time after this many milliseconds, capped at its maximum. */
    public static long until(long nowMillis, long millis) {
        return nowMillis > Long.MAX_VALUE - millis ? Long.MAX_VALUE : nowMillis + millis;
    }

    /** The answer, held until the given time unless that has passed. */
    public static Answer hold(long untilMillis, long nowMillis, Answer answer) {
        return untilMillis > nowMillis ? new Answer.Held(untilMillis, answer) : answer;
    }
}
