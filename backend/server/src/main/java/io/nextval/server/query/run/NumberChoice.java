package io.nextval.server.query.run;

import io.nextval.server.state.SequenceName;

import java.util.function.Predicate;

/**
 * Which numbers with accounts a query needs, as far as that is known ahead. It may get more. One
 * thread.
 *
 * @param sequences passes the names of all that matter
 * @param least number
 * @param greatest number
 * @param openOnly whether only those matter that are open
 * @param most how many of each sequence
 * @param greatestFirst whether these are the greatest and not the least ones; or, if {@code
 *     byTime}, those drawn last
 * @param byTime whether the draws' order counts, which is that of the numbers unless they fall
 */
public record NumberChoice(
        Predicate<SequenceName> sequences,
        long least,
        long greatest,
        boolean openOnly,
        long most,
        boolean greatestFirst,
        boolean byTime) {}
