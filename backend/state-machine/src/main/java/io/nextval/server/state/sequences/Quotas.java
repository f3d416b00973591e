package io.nextval.server.state.sequences;

import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.Caller;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Keeps one sequence from using up the capacity that all others need. Stateless; the applying
 * thread only.
 *
 * <p>A {@link Quota} that a superuser has set is a count. By default a sequence may grow as long as
 * an eighth of its own size stays free: in the memory budget, and in any {@link
 * io.nextval.server.state.memory.FixedLimits}. So the largest sequence stops first, at 8/9 of the
 * capacity, and smaller ones can still grow.
 */
public final class Quotas {

    private Quotas() {}

    public static Answer set(SequenceTable table, SetQuotaCommand command, Caller caller) {
        return table.change(
                new SequenceName(command.schema(), command.name()),
                sequence -> {
                    if (!caller.unchecked()) {
                        return Refusals.superusersOnly("set the quota of a sequence");
                    }
                    Quota now = sequence.quota();
                    sequence.setQuota(
                            new Quota(
                                    Objects.requireNonNullElse(command.keys(), now.keys()),
                                    Objects.requireNonNullElse(
                                            command.accounts(), now.accounts())));
                    return Answers.DONE;
                });
    }

    /** The refusal if these keys and accounts would exceed a limit or quota; otherwise null. */
    public static @Nullable Answer noRoom(
            SequenceTable table, Sequence sequence, int keys, long accounts, long bytes) {
        Answer refusal = beyondLimits(table, keys, bytes);
        return refusal != null ? refusal : refusal(table, sequence, keys, accounts, bytes);
    }

    /** Like {@link #noRoom}, but ignores the quota. */
    public static @Nullable Answer beyondLimits(SequenceTable table, int keys, long bytes) {
        if (bytes > 0 && table.accountBook().heapBytes() + bytes > table.limits().accountBytes()) {
            return AccountAnswers.full();
        } else if (table.keys().isFull(keys)) {
            return SequenceRefusals.tooManyKeys();
        }
        return table.memory().hasRoom(bytes + (long) keys * HeapBytes.KEY)
                ? null
                : Refusals.noMemory("more accounts");
    }

    /** The refusal if these keys and accounts would exceed the sequence's quota; otherwise null. */
    public static @Nullable Answer refusal(
            SequenceTable table, Sequence sequence, long keys, long accounts, long accountBytes) {
        if (!table.stamped()) {
            return null;
        }
        Quota quota = sequence.quota();
        if (keys > 0
                && quota.keys() != Quota.DEFAULT
                && sequence.keyCount() + keys > quota.keys()) {
            return exceeded(sequence, quota.keys(), "KEYS", "idempotency keys");
        } else if (accounts > 0
                && quota.accounts() != Quota.DEFAULT
                && sequence.accountCount() + accounts > quota.accounts()) {
            return exceeded(sequence, quota.accounts(), "ACCOUNTS", "accounts");
        }
        boolean ofKeys = keys > 0 && quota.keys() == Quota.DEFAULT;
        boolean ofAccounts = accounts > 0 && quota.accounts() == Quota.DEFAULT;
        long freeKeys = table.limits().keys() - (long) table.keys().table().size();
        boolean fits =
                (!ofKeys || leavesReserve(sequence.keyCount(), keys, freeKeys))
                        && (!ofAccounts
                                || leavesReserve(
                                        sequence.accountBytes(),
                                        accountBytes,
                                        freeAccountBytes(table)))
                        && (!(ofKeys || ofAccounts)
                                || leavesReserve(
                                        bytes(sequence),
                                        keys * keyBytes(sequence) + accountBytes,
                                        table.memory().freeBytes()));
        return fits ? null : reserved(sequence);
    }

    /**
     * Long reasons may take half of the reserve, so that a full sequence can still void numbers.
     */
    public static boolean allowsReasons(SequenceTable table, Sequence sequence, long bytes) {
        return !table.stamped()
                || sequence.quota().accounts() != Quota.DEFAULT
                || !table.memory().budget().isSet()
                || (leavesReserve(
                                sequence.accountBytes() / 2,
                                bytes,
                                freeAccountBytes(table)
                                        + table.memory().budget().reasonReserveBytes())
                        && leavesReserve(
                                bytes(sequence) / 2,
                                bytes,
                                table.memory().freeBytes()
                                        + table.memory().budget().reasonReserveBytes()));
    }

    public static boolean leavesReserve(long own, long more, long free) {
        return free - more >= (own + more) / Quota.RESERVE_PART;
    }

    private static long freeAccountBytes(SequenceTable table) {
        return table.limits().accountBytes() - table.accountBook().heapBytes();
    }

    /** The refusal if these counters would exceed the sequence's quota; otherwise null. */
    static @Nullable Answer refusalOfCounters(
            SequenceTable table, Sequence sequence, long more, long bytes) {
        Counters counters = Objects.requireNonNull(sequence.counters());
        if (counters.quota() != Quota.DEFAULT) {
            return counters.count() + more > counters.quota()
                    ? exceeded(sequence, counters.quota(), "COUNTERS", "counters")
                    : null;
        }
        return leavesReserve(bytes(sequence), bytes, table.memory().freeBytes())
                ? null
                : reserved(sequence);
    }

    /** What one key of a sequence counts toward the memory budget; a tag counts as much again. */
    public static long keyBytes(Sequence sequence) {
        return sequence.whole().counters() == null ? HeapBytes.KEY : 2L * HeapBytes.KEY;
    }

    /** What the keys, accounts and counters of a sequence count toward the memory budget. */
    public static long bytes(Sequence sequence) {
        return sequence.keyCount() * keyBytes(sequence)
                + sequence.accountBytes()
                + sequence.whole().counterBytes();
    }

    private static Answer exceeded(Sequence sequence, long quota, String keyword, String what) {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "sequence \""
                        + sequence.name().name()
                        + "\" would exceed its quota of "
                        + quota
                        + " "
                        + what,
                "Nothing was changed. Known keys still get their numbers.",
                "A superuser can raise it: ALTER SEQUENCE "
                        + sequence.name().display()
                        + " QUOTA "
                        + keyword
                        + " n.");
    }

    private static Answer reserved(Sequence sequence) {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "sequence \""
                        + sequence.name().name()
                        + "\" would exceed its default quota: the remaining memory is reserved for smaller sequences",
                "Nothing was changed. It holds "
                        + sequence.keyCount()
                        + " idempotency keys and "
                        + sequence.accountCount()
                        + " accounts; known keys still get their numbers.",
                "Ask an operator for more memory or for a quota of its own (ALTER SEQUENCE … QUOTA). nextval.sequence_usage shows what each sequence holds.");
    }
}
