package io.nextval.client.blocks;

import io.nextval.wire.Reserved;

/**
 * The values that a server has reserved, and the start of their lease by {@link System#nanoTime}
 * and by the wall clock. Both clocks were read before the request was first sent.
 *
 * @param restores the {@linkplain Restores#count count of restores} before the first attempt
 */
public record Reservation(
        Reserved values, long begunNanos, long begunMillis, long restores, BlockServer server) {}
