package io.nextval.server.state.view;

import io.nextval.server.state.value.Quota;

import org.jspecify.annotations.Nullable;

/**
 * What a sequence stores, and how that grows at the recent rate. Idempotency keys without an
 * account expire, so they count as constant.
 *
 * @param bytes what its keys, accounts and counters count toward the memory budget
 * @param wholeBytes the part of that which summaries could free, roughly
 * @param refusal the limit that refuses its next key or account now; null if none does
 */
public record SequenceGrowth(
        SequenceInfo sequence,
        long bytes,
        long wholeBytes,
        AccountRate rate,
        @Nullable Limit refusal) {
    /** The leader summarizes a page when it is overdue by a thirtieth of the age. */
    private static final double OVERDUE = 31.0 / 30;

    private static final double DAY_SECONDS = 86_400;

    /** What can stop the draws of a sequence. */
    public enum Limit {
        BUDGET,
        DEFAULT_QUOTA,
        KEYS_QUOTA,
        ACCOUNTS_QUOTA,
        COUNTERS_QUOTA
    }

    /** Whether the sequence has SUMMARIZE AFTER. */
    public boolean summarizes() {
        return sequence.definition().summarizeAfterSeconds() != 0;
    }

    /** The growth if a burst of the last minutes goes on; the same if there is none. */
    public SequenceGrowth inBurst() {
        return new SequenceGrowth(sequence, bytes, wholeBytes, rate.inBurst(), refusal);
    }

    /** Whether it must leave a reserve for the other sequences. */
    public boolean hasDefaultQuota() {
        Quota quota = sequence.sequenceUsage().quota();
        return quota.accounts() == Quota.DEFAULT
                || (quota.keys() == Quota.DEFAULT && sequence.sequenceUsage().keys() > 0);
    }

    /** How many accounts are whole at any time, if they are summarized at this age. */
    public double wholeAccounts(long ageSeconds) {
        return rate.drawsPerDay() * ageSeconds / DAY_SECONDS * OVERDUE;
    }

    /** By how many bytes the sequence grows within so many days. */
    public double bytesAdded(double days) {
        double draws = rate.drawsPerDay() * days;
        double settled = draws * rate.settledBytes();
        if (summarizes()) {
            double steady =
                    wholeAccounts(sequence.definition().summarizeAfterSeconds())
                            * rate.settledBytes();
            settled =
                    Math.min(settled, Math.max(0, steady - wholeBytes))
                            + draws * rate.summaryBytes();
        }
        return settled + draws * rate.lastingBytes();
    }

    /** The days until its keys reach a quota that was set for it; infinite if they never do. */
    public double daysToKeysQuota() {
        SequenceUsage usage = sequence.sequenceUsage();
        return usage.keys() == 0
                ? Double.POSITIVE_INFINITY
                : daysTo(usage.quota().keys(), usage.keys());
    }

    /** The same for its accounts. */
    public double daysToAccountsQuota() {
        SequenceUsage usage = sequence.sequenceUsage();
        return daysTo(usage.quota().accounts(), usage.accounts());
    }

    private double daysTo(long quota, long count) {
        if (quota <= 0 || rate.drawsPerDay() == 0) {
            return Double.POSITIVE_INFINITY;
        }
        boolean levelsOff =
                summarizes()
                        && rate.settledBytes() >= rate.lastingBytes()
                        && wholeAccounts(sequence.definition().summarizeAfterSeconds()) < quota;
        return levelsOff
                ? Double.POSITIVE_INFINITY
                : Math.max(0, quota - count) / rate.drawsPerDay();
    }
}
