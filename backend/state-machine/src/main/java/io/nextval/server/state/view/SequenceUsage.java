package io.nextval.server.state.view;

import io.nextval.server.state.Answer;
import io.nextval.server.state.NoticeText;
import io.nextval.server.state.Quota;

import org.jspecify.annotations.Nullable;

/**
 * What a sequence holds besides its position.
 *
 * @param keys how many idempotency keys; expired ones count until the sweep has removed them
 * @param accounts how many accounts; a skipped range is one
 * @param forgotten the last number whose account was forgotten, null if none was
 */
public record SequenceUsage(long keys, long accounts, @Nullable Long forgotten, Quota quota) {
    public static final SequenceUsage NONE = new SequenceUsage(0, 0, null, Quota.DEFAULTS);

    /** The warning that a statement has forgotten so much of {@code what}; null if nothing. */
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
