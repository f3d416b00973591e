package io.nextval.server.state.accounts;

import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

/** The result of a request to settle or void a number. */
public enum Ending {
    ENDED,
    /** The number has already ended in the same way, with the same reason. */
    SAID_BEFORE,
    CONTRADICTED,
    /** It is in a skipped range, which would be split. */
    SKIPPED,
    UNKNOWN,
    FORGOTTEN;

    /**
     * What {@link Accounts#end} would do. A summarized number is settled.
     *
     * @param reason why the number is void; null to settle it
     */
    public static Ending of(Accounts accounts, long number, @Nullable String reason) {
        Account account = accounts.find(number);
        if (account == null) {
            return accounts.isForgotten(number) ? FORGOTTEN : UNKNOWN;
        } else if (!Accounts.isOf(account, number)) {
            return UNKNOWN;
        }
        return switch (account.state()) {
            case OPEN -> ENDED;
            case SKIPPED -> SKIPPED;
            case SETTLED, SUMMARIZED -> reason == null ? SAID_BEFORE : CONTRADICTED;
            case VOID ->
                    reason != null && reason.equals(account.reason()) ? SAID_BEFORE : CONTRADICTED;
        };
    }
}
