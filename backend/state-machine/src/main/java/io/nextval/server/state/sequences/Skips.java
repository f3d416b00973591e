package io.nextval.server.state.sequences;

import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Records in a sequence's accounts that it is moved past some numbers. Stateless; the applying
 * thread only.
 */
public final class Skips {
    private Skips() {}

    /** The range that a move to this position skips; null if there is none to record. */
    private static @Nullable Account range(
            SequenceTable table, Sequence sequence, long value, boolean called, String reason) {
        Grid ahead = sequence.ahead();
        if (sequence.accounts() == null || ahead == null || !table.stamped()) {
            return null;
        }
        Long last = called ? ahead.upTo(value) : ahead.before(value);
        AccountBook book = table.accountBook();
        return last == null
                ? null
                : Account.skipped(
                        ahead.origin(),
                        new Account.Span(last, ahead.step()),
                        book.wallMillis(),
                        book.user(),
                        reason);
    }

    /** Records the range, even if it exceeds a limit. */
    public static void put(
            SequenceTable table, Sequence sequence, long value, boolean called, String reason) {
        Account range = range(table, sequence, value, called, reason);
        if (range != null) {
            Objects.requireNonNull(sequence.accounts()).put(range, table.accountBook());
        }
    }

    /** Records the range, or returns the refusal if it would exceed a limit or quota. */
    public static @Nullable Answer record(
            SequenceTable table, Sequence sequence, long value, boolean called, String reason) {
        Account range = range(table, sequence, value, called, reason);
        if (range == null) {
            return null;
        }
        Answer refusal = Quotas.noRoom(table, sequence, 0, 1, Accounts.heapBytesOf(range));
        if (refusal == null) {
            Objects.requireNonNull(sequence.accounts()).put(range, table.accountBook());
        }
        return refusal;
    }

    /**
     * As {@link #record}; but before the first account, setval and RESTART only choose the start.
     */
    public static @Nullable Answer recordIfBegun(
            SequenceTable table, Sequence sequence, long value, boolean called, String reason) {
        Accounts accounts = sequence.accounts();
        return accounts == null || accounts.last() == null
                ? null
                : record(table, sequence, value, called, reason);
    }
}
