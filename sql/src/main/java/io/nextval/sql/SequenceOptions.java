package io.nextval.sql;

import org.jspecify.annotations.Nullable;

/**
 * The options of a CREATE SEQUENCE as they were said; null is "not said".
 *
 * @param dataType AS type
 * @param start START [WITH] n
 * @param increment INCREMENT [BY] n
 * @param minValue MINVALUE n or NO MINVALUE
 * @param maxValue MAXVALUE n or NO MAXVALUE
 * @param cycle CYCLE or NO CYCLE
 * @param cache CACHE n; NO CACHE is 1
 * @param ordered ORDER or NOORDER
 * @param keepKeysSeconds KEEP KEYS 'interval'
 * @param accounts WITH ACCOUNTS or WITHOUT ACCOUNTS
 * @param numbering WITH SERIES, PER, TIME ZONE and FORMAT
 * @param loading LOADING or NO LOADING
 * @param isProtected PROTECTED or NO PROTECTED
 */
public record SequenceOptions(
        @Nullable DataType dataType,
        @Nullable Long start,
        @Nullable Long increment,
        @Nullable Bound minValue,
        @Nullable Bound maxValue,
        @Nullable Boolean cycle,
        @Nullable Long cache,
        @Nullable Boolean ordered,
        @Nullable Long keepKeysSeconds,
        @Nullable Boolean accounts,
        NumberingOptions numbering,
        @Nullable Boolean loading,
        @Nullable Boolean isProtected) {

    /** No option said: the default sequence. */
    public static final SequenceOptions NONE =
            new SequenceOptions(null, null, null, null, null, null, null, null);

    /** Options without PROTECTED. */
    public SequenceOptions(
            @Nullable DataType dataType,
            @Nullable Long start,
            @Nullable Long increment,
            @Nullable Bound minValue,
            @Nullable Bound maxValue,
            @Nullable Boolean cycle,
            @Nullable Long cache,
            @Nullable Boolean ordered,
            @Nullable Long keepKeysSeconds,
            @Nullable Boolean accounts,
            NumberingOptions numbering,
            @Nullable Boolean loading) {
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
                null);
    }

    /** Options without LOADING and PROTECTED. */
    public SequenceOptions(
            @Nullable DataType dataType,
            @Nullable Long start,
            @Nullable Long increment,
            @Nullable Bound minValue,
            @Nullable Bound maxValue,
            @Nullable Boolean cycle,
            @Nullable Long cache,
            @Nullable Boolean ordered,
            @Nullable Long keepKeysSeconds,
            @Nullable Boolean accounts,
            NumberingOptions numbering) {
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
                null,
                null);
    }

    /** Options without series, periods and format. */
    public SequenceOptions(
            @Nullable DataType dataType,
            @Nullable Long start,
            @Nullable Long increment,
            @Nullable Bound minValue,
            @Nullable Bound maxValue,
            @Nullable Boolean cycle,
            @Nullable Long cache,
            @Nullable Boolean ordered,
            @Nullable Long keepKeysSeconds,
            @Nullable Boolean accounts) {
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
                NumberingOptions.NONE);
    }

    /** Some that say nothing of keys and accounts. */
    public SequenceOptions(
            @Nullable DataType dataType,
            @Nullable Long start,
            @Nullable Long increment,
            @Nullable Bound minValue,
            @Nullable Bound maxValue,
            @Nullable Boolean cycle,
            @Nullable Long cache,
            @Nullable Boolean ordered) {
        this(dataType, start, increment, minValue, maxValue, cycle, cache, ordered, null, null);
    }

    /**
     * A bound that was said.
     *
     * @param value the bound, or null for NO MINVALUE and NO MAXVALUE: the default of the type
     */
    public record Bound(@Nullable Long value) {}

    /**
     * Returns the definition with PostgreSQL's defaults filled in; NO CACHE ORDER unless said
     * otherwise, and CACHE above 1 implies NOORDER.
     *
     * @throws SqlException 22023 if the options contradict each other or the type
     */
    public SequenceDefinition resolve() throws SqlException {
        DataType type = dataType == null ? DataType.BIGINT : dataType;
        long step = increment == null ? 1 : increment;
        if (step == 0) {
            throw invalid("INCREMENT must not be zero");
        }
        boolean ascending = step > 0;
        Numbering numbered = numbering.applyTo(Numbering.NONE);
        long max = said(maxValue, ascending ? Math.min(type.max(), numbered.largestNumber()) : -1);
        checkType("MAXVALUE", max, type);
        long min = said(minValue, ascending ? 1 : type.min());
        checkType("MINVALUE", min, type);
        if (min >= max) {
            throw invalid("MINVALUE (" + min + ") must be less than MAXVALUE (" + max + ")");
        }
        long first = start != null ? start : ascending ? min : max;
        if (first < min) {
            throw invalid("START value (" + first + ") cannot be less than MINVALUE (" + min + ")");
        }
        if (first > max) {
            throw invalid(
                    "START value (" + first + ") cannot be greater than MAXVALUE (" + max + ")");
        }
        long reserve = cache == null ? 1 : cache;
        if (reserve < 1) {
            throw invalid("CACHE (" + reserve + ") must be greater than zero");
        }
        boolean strict = ordered != null ? ordered : reserve == 1;
        SequenceDefinition definition =
                new SequenceDefinition(
                        type,
                        first,
                        step,
                        min,
                        max,
                        cycle != null && cycle,
                        reserve,
                        strict,
                        keepKeysSeconds == null
                                ? SequenceDefinition.KEEP_KEYS_SECONDS
                                : keepKeysSeconds,
                        accounts != null && accounts,
                        numbered,
                        loading != null && loading,
                        isProtected != null && isProtected);
        if (definition.accounts() && !strict) {
            throw invalid(SequenceDefinition.ACCOUNTS_WITH_CACHE);
        } else if (definition.accounts() && definition.cycle()) {
            throw invalid(SequenceDefinition.ACCOUNTS_WITH_CYCLE);
        }
        String problem = definition.numbering().problem(definition);
        if (problem != null) {
            throw invalid(problem);
        }
        return definition;
    }

    /**
     * All options of a definition that every release has, and the others unless they are defaults.
     */
    public static SequenceOptions of(SequenceDefinition d) {
        boolean keepsOtherwise = d.keepKeysSeconds() != SequenceDefinition.KEEP_KEYS_SECONDS;
        return new SequenceOptions(
                d.dataType(),
                d.start(),
                d.increment(),
                new Bound(d.minValue()),
                new Bound(d.maxValue()),
                d.cycle(),
                d.cache(),
                d.ordered(),
                keepsOtherwise ? d.keepKeysSeconds() : null,
                d.accounts() ? true : null,
                NumberingOptions.of(d.numbering()),
                d.loading() ? true : null,
                d.isProtected() ? true : null);
    }

    /** The same options with another CACHE, from which ORDER follows. */
    public SequenceOptions withCache(long values) {
        return new SequenceOptions(
                dataType,
                start,
                increment,
                minValue,
                maxValue,
                cycle,
                values,
                null,
                keepKeysSeconds,
                accounts,
                numbering,
                loading,
                isProtected);
    }

    /** The same options with LOADING or NO LOADING; with neither for null. */
    public SequenceOptions withLoading(@Nullable Boolean said) {
        return new SequenceOptions(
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
                said,
                isProtected);
    }

    /** The same options with another SECRET, and another spare one. */
    public SequenceOptions withSecrets(Secret given, Secret spare) {
        return new SequenceOptions(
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
                numbering.withSecrets(given, spare),
                loading,
                isProtected);
    }

    /** The same options without their secrets, for text that others may read. */
    public SequenceOptions withoutSecrets() {
        return withSecrets(Secret.NONE, Secret.NONE);
    }

    /** The same options with another START. */
    public SequenceOptions withStart(long first) {
        return new SequenceOptions(
                dataType,
                first,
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
                isProtected);
    }

    /** Whether an option was said that came after the first release. */
    public boolean hasLaterOption() {
        return keepKeysSeconds != null || accounts != null || !numbering.isNone();
    }

    private static long said(@Nullable Bound bound, long otherwise) {
        return bound == null || bound.value() == null ? otherwise : bound.value();
    }

    private static void checkType(String option, long value, DataType type) throws SqlException {
        if (value < type.min() || value > type.max()) {
            throw invalid(
                    option
                            + " ("
                            + value
                            + ") is out of range for sequence data type "
                            + type.sqlName());
        }
    }

    private static SqlException invalid(String message) {
        return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message, "", "", 0);
    }

    /** The same options with PROTECTED or NO PROTECTED; with neither for null. */
    public SequenceOptions withProtection(@Nullable Boolean said) {
        return new SequenceOptions(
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
                said);
    }
}
