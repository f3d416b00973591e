package io.nextval.sql.model;

import io.nextval.rules.Durations;

import org.jspecify.annotations.Nullable;

/**
 * A sequence's complete definition, with every default filled in and checked. Made by {@link
 * SequenceOptions#resolve}, whose checks its holders rely on.
 *
 * @param dataType bounds of minValue and maxValue
 * @param start first value, within minValue…maxValue
 * @param increment step, not 0
 * @param minValue least value, below maxValue
 * @param maxValue greatest value
 * @param cycle whether the sequence wraps around at its limit
 * @param cache how many values a driver or the leader may take at once; 1 is none
 * @param ordered whether values are handed out in strict order across the cluster
 * @param keepKeysSeconds how long a key gets the same number again
 * @param accounts whether it keeps an account of each number
 * @param numbering its series, periods and format
 * @param loading whether a restore or an import is still loading it, so that it refuses draws
 * @param isProtected whether it refuses to be dropped, and to lose accounts
 * @param summarizeAfterSeconds the age at which settled accounts are summarized; 0 for never
 * @param leaderBlocks whether the leader issues its values from memory; without this, a sequence
 *     with CACHE and ORDER is strict
 */
public record SequenceDefinition(
        DataType dataType,
        long start,
        long increment,
        long minValue,
        long maxValue,
        boolean cycle,
        long cache,
        boolean ordered,
        long keepKeysSeconds,
        boolean accounts,
        Numbering numbering,
        boolean loading,
        boolean isProtected,
        long summarizeAfterSeconds,
        boolean leaderBlocks) {

    /** The default of KEEP KEYS: 30 days. */
    public static final long KEEP_KEYS_SECONDS = 30 * 86_400L;

    /** The reason why accounts and CACHE are incompatible. */
    public static final String ACCOUNTS_WITH_CACHE =
            "a sequence WITH ACCOUNTS cannot have CACHE: specify NO CACHE ORDER, or WITHOUT ACCOUNTS";

    /** The reason why accounts and CYCLE are incompatible. */
    public static final String ACCOUNTS_WITH_CYCLE =
            "a sequence WITH ACCOUNTS cannot CYCLE: specify NO CYCLE, or WITHOUT ACCOUNTS";

    /** Why SUMMARIZE AFTER does not fit the other options; null if it does. */
    public static @Nullable String problemOfSummaries(
            long afterSeconds, long keepKeysSeconds, boolean accounts) {
        if (afterSeconds == 0) {
            return null;
        } else if (!accounts) {
            return "SUMMARIZE AFTER requires a sequence with accounts: add WITH ACCOUNTS to the statement";
        }
        return afterSeconds >= keepKeysSeconds
                ? null
                : "SUMMARIZE AFTER '%s' is shorter than KEEP KEYS '%s', but a summary keeps no keys: choose a longer age, or a shorter KEEP KEYS"
                        .formatted(Durations.text(afterSeconds), Durations.text(keepKeysSeconds));
    }

    public Strictness strictness() {
        if (leaderBlocks) {
            return Strictness.ORDERED;
        }
        return cache > 1 && !ordered ? Strictness.CACHED : Strictness.STRICT;
    }

    /** The same definition with leader blocks, if they are wanted and its options allow them. */
    public SequenceDefinition withLeaderBlocks(boolean wanted) {
        boolean blocks = wanted && cache > 1 && ordered && !accounts;
        return blocks == leaderBlocks
                ? this
                : new SequenceDefinition(
                        dataType,
                        start,
                        increment,
                        minValue,
                        maxValue,
                        cycle,
                        cache,
                        ordered,
                        keepKeysSeconds,
                        accounts,
                        numbering,
                        loading,
                        isProtected,
                        summarizeAfterSeconds,
                        blocks);
    }

    /** Whether it has an option that came after the first release. */
    public boolean hasLaterOption() {
        return keepKeysSeconds != KEEP_KEYS_SECONDS || accounts || !numbering.isNone();
    }
}
