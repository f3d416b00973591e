package io.nextval.sql;

/**
 * A sequence's complete definition, with every default filled in and checked. Made by {@link
 * SequenceOptions#resolve}, whose checks its holders rely on.
 *
 * @param dataType bounds of minValue and maxValue
 * @param start first value, within minValue…maxValue
 * @param increment step, not 0
 * @param minValue least value, below maxValue
 * @param maxValue greatest value
 * @param cycle whether the sequence goes on from the other end when it is used up
 * @param cache how many values a driver may reserve at once; 1 is none
 * @param ordered whether values are handed out in strict order across the cluster
 * @param keepKeysSeconds how long a key gets the same number again
 * @param accounts whether it is kept who drew which number
 * @param numbering its series, periods and format
 * @param loading whether a restore or an import is still loading it, so that it refuses draws
 * @param isProtected whether it refuses to be dropped, and to lose accounts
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
        boolean isProtected) {

    /** KEEP KEYS if it is not said: 30 days. */
    public static final long KEEP_KEYS_SECONDS = 30 * 86_400L;

    /** Why accounts and blocks of numbers that a driver hands out by itself exclude each other. */
    public static final String ACCOUNTS_WITH_CACHE =
            "a sequence WITH ACCOUNTS cannot have CACHE: specify NO CACHE ORDER, or WITHOUT ACCOUNTS";

    /** Why accounts and numbers that come again exclude each other. */
    public static final String ACCOUNTS_WITH_CYCLE =
            "a sequence WITH ACCOUNTS cannot CYCLE: specify NO CYCLE, or WITHOUT ACCOUNTS";

    /** A definition that is not protected. */
    public SequenceDefinition(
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
            boolean loading) {
        this(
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
                false);
    }

    /** The definition of a sequence that is not being loaded. */
    public SequenceDefinition(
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
            Numbering numbering) {
        this(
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
                false,
                false);
    }

    /** A definition without series, periods and format. */
    public SequenceDefinition(
            DataType dataType,
            long start,
            long increment,
            long minValue,
            long maxValue,
            boolean cycle,
            long cache,
            boolean ordered,
            long keepKeysSeconds,
            boolean accounts) {
        this(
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
                Numbering.NONE);
    }

    /** One that says nothing of keys and accounts. */
    public SequenceDefinition(
            DataType dataType,
            long start,
            long increment,
            long minValue,
            long maxValue,
            boolean cycle,
            long cache,
            boolean ordered) {
        this(
                dataType,
                start,
                increment,
                minValue,
                maxValue,
                cycle,
                cache,
                ordered,
                KEEP_KEYS_SECONDS,
                false);
    }

    /** Whether it has an option that came after the first release. */
    public boolean hasLaterOption() {
        return keepKeysSeconds != KEEP_KEYS_SECONDS || accounts || !numbering.isNone();
    }
}
