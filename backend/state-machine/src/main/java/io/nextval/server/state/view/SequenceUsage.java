package io.nextval.server.state.view;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Quota;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * How many idempotency keys and accounts a sequence holds.
 *
 * @param keys includes expired keys until the sweep removes them
 * @param accounts a skipped range counts as one
 * @param forgotten the last number whose account was forgotten; null if there is none
 * @param counters null unless the sequence has counters, whose accounts are counted together
 * @param violations the invariants that it breaks, by counter; empty unless it is damaged
 */
public record SequenceUsage(
        long keys,
        long accounts,
        @Nullable Long forgotten,
        Quota quota,
        @Nullable CounterSummary counters,
        List<Violation> violations) {
    public static final SequenceUsage NONE =
            new SequenceUsage(0, 0, null, Quota.DEFAULTS, null, List.of());

    /**
     * The warning that a statement deleted keys or accounts of {@code what}; null if it deleted
     * none.
     */
    public static @Nullable NoticeText loss(String what, long keys, long accounts) {
        if (keys == 0 && accounts == 0) {
            return null;
        }
        String lost =
                (keys == 0 ? "" : counted(keys, "idempotency key"))
                        + (keys == 0 || accounts == 0 ? "" : " and ")
                        + (accounts == 0 ? "" : counted(accounts, "account"));
        return new NoticeText(
                Answer.FORGOTTEN,
                "forgot "
                        + lost
                        + " of "
                        + what
                        + (keys == 0 ? "" : "; a forgotten key gets a new number"));
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
