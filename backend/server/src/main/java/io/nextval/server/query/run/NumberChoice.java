package io.nextval.server.query.run;

import org.jspecify.annotations.Nullable;

/**
 * Which numbers with accounts a query needs, as far as that is known ahead. It may get more. One
 * thread.
 *
 * @param counters those that matter; a sequence without counters counts as one
 * @param least number
 * @param greatest number
 * @param openOnly whether only those matter that are open
 * @param most how many of each counter
 * @param greatestFirst whether these are the greatest and not the least ones; or, if {@code
 *     byTime}, those drawn last
 * @param byTime whether the draws' order counts, which is that of the numbers unless they fall
 * @param code the text that the numbers must have; null for any
 */
public record NumberChoice(
        CounterFilter counters,
        long least,
        long greatest,
        boolean openOnly,
        long most,
        boolean greatestFirst,
        boolean byTime,
        @Nullable String code) {}
