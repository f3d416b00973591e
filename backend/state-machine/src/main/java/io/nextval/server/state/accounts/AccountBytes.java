package io.nextval.server.state.accounts;

import io.nextval.server.command.value.Summary;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;

/**
 * The size of an account for the memory budget. It depends on the content alone, not on how well
 * that packs. Stateless.
 */
final class AccountBytes {
    /** Bytes per number, excluding strings. A range counts twice. */
    static final int EACH = 16;

    /** Bytes of the dates and digests of a summarized range, excluding its last key. */
    private static final int SUMMARY = 16;

    private AccountBytes() {}

    static int of(Account account) {
        Summary summary = account.summary();
        return (account.span() == null ? EACH : 2 * EACH)
                + (summary == null ? 0 : SUMMARY + of(summary.lastKey()))
                + of(account.key())
                + of(account.reason());
    }

    static int of(@Nullable String text) {
        return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }
}
