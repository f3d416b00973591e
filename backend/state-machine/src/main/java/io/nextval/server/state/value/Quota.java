package io.nextval.server.state.value;

/**
 * How many idempotency keys and accounts a sequence may hold. Lowering it deletes nothing.
 *
 * @param keys a count, or {@link #DEFAULT}
 * @param accounts likewise; a skipped range is one account
 */
public record Quota(long keys, long accounts) {
    /** No fixed limit, but the sequence leaves a reserve for the others. */
    public static final long DEFAULT = -1;

    /** With the default quota, a sequence leaves one part in so many of its own size free. */
    public static final int RESERVE_PART = 8;

    public static final Quota DEFAULTS = new Quota(DEFAULT, DEFAULT);
}
