package io.nextval.server.state.accounts;

import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;

/**
 * The size of an account for {@link StateLimits#ACCOUNT_BYTES_PER_GROUP_MAX}. It depends on the
 * content alone, not on how well that packs. Stateless.
 */
final class AccountBytes {
    /** Bytes per number, excluding strings. A range counts twice. */
    static final int EACH = 16;

    private AccountBytes() {}

    static int of(Account account) {
        return (account.span() == null ? EACH : 2 * EACH)
                + of(account.key())
                + of(account.reason());
    }

    static int of(@Nullable String text) {
        return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }
}
