package io.nextval.server.state.accounts;

import io.nextval.server.state.StateLimits;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;

/**
 * What accounts count for {@link StateLimits#ACCOUNT_BYTES_PER_GROUP_MAX}: it depends on what they
 * say, and not on how well that is packed. Stateless.
 */
final class AccountBytes {
    /** For each number, and twice for a range; its texts come on top. */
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
