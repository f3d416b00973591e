package io.nextval.server.query.run;

import org.jspecify.annotations.Nullable;

/**
 * The accounts that a query needs, as far as that is known before it runs. The scan may return
 * more. Not thread-safe.
 *
 * @param counters the counters to read; a sequence without counters counts as one
 * @param numbers the bounds of an account's first number
 * @param lastNumbers the bounds of its last number
 * @param openOnly whether only open accounts are needed
 * @param summarizedOnly whether only summarized ranges are needed
 * @param most the limit on accounts per counter
 * @param greatestFirst whether the limit keeps the greatest numbers instead of the least; with
 *     {@code byTime}, those drawn last
 * @param byTime whether to order by draw, which is the numbers' order unless they descend
 * @param code the code that the numbers must have; null for any
 * @param key the idempotency key that they must have; null for any
 */
public record NumberChoice(
        CounterFilter counters,
        NumberRange numbers,
        NumberRange lastNumbers,
        boolean openOnly,
        boolean summarizedOnly,
        long most,
        boolean greatestFirst,
        boolean byTime,
        @Nullable String code,
        @Nullable String key) {}
