package io.nextval.sql.model;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

/**
 * The options of CREATE or ALTER SEQUENCE; null is "not specified".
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
 * @param summarizeAfterSeconds SUMMARIZE AFTER 'interval'; NO SUMMARIZE is 0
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
        @Nullable Boolean isProtected,
        @Nullable Long summarizeAfterSeconds) {

    /** No options: the default sequence. */
    public static final SequenceOptions NONE = builder().build();

    /** Options without SUMMARIZE. */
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
            @Nullable Boolean loading,
            @Nullable Boolean isProtected) {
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
                isProtected,
                null);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** A builder that starts with these options. */
    public Builder toBuilder() {
        return builder()
                .dataType(dataType)
                .start(start)
                .increment(increment)
                .minValue(minValue)
                .maxValue(maxValue)
                .cycle(cycle)
                .cache(cache)
                .ordered(ordered)
                .keepKeysSeconds(keepKeysSeconds)
                .accounts(accounts)
                .numbering(numbering)
                .loading(loading)
                .isProtected(isProtected)
                .summarizeAfterSeconds(summarizeAfterSeconds);
    }

    /**
     * A bound that was specified.
     *
     * @param value the bound, or null for NO MINVALUE and NO MAXVALUE: the default of the type
     */
    public record Bound(@Nullable Long value) {}

    /**
     * Returns the definition with PostgreSQL's defaults filled in; NO CACHE ORDER unless specified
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
        long max =
                valueOr(maxValue, ascending ? Math.min(type.max(), numbered.largestNumber()) : -1);
        checkType("MAXVALUE", max, type);
        long min = valueOr(minValue, ascending ? 1 : type.min());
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
                        isProtected != null && isProtected,
                        summarizeAfterSeconds == null ? 0 : summarizeAfterSeconds,
                        false);
        if (definition.accounts() && !strict) {
            throw invalid(SequenceDefinition.ACCOUNTS_WITH_CACHE);
        } else if (definition.accounts() && definition.cycle()) {
            throw invalid(SequenceDefinition.ACCOUNTS_WITH_CYCLE);
        }
        String problem = definition.numbering().problem(definition);
        if (problem == null) {
            problem =
                    SequenceDefinition.problemOfSummaries(
                            definition.summarizeAfterSeconds(),
                            definition.keepKeysSeconds(),
                            definition.accounts());
        }
        if (problem != null) {
            throw invalid(problem);
        }
        return definition.withLeaderBlocks(leaderBlocks());
    }

    /** Whether the options ask for leader blocks: they name both a CACHE above 1 and ORDER. */
    public boolean leaderBlocks() {
        return cache != null && cache > 1 && Boolean.TRUE.equals(ordered);
    }

    /**
     * All options of a definition that every release has, and the others unless they are defaults.
     * A strict sequence gets NO CACHE, because CACHE with ORDER would create another kind.
     */
    public static SequenceOptions of(SequenceDefinition d) {
        boolean keepsOtherwise = d.keepKeysSeconds() != SequenceDefinition.KEEP_KEYS_SECONDS;
        return builder()
                .dataType(d.dataType())
                .start(d.start())
                .increment(d.increment())
                .minValue(new Bound(d.minValue()))
                .maxValue(new Bound(d.maxValue()))
                .cycle(d.cycle())
                .cache(d.strictness() == Strictness.STRICT ? 1 : d.cache())
                .ordered(d.ordered())
                .keepKeysSeconds(keepsOtherwise ? d.keepKeysSeconds() : null)
                .accounts(d.accounts() ? true : null)
                .numbering(NumberingOptions.of(d.numbering()))
                .loading(d.loading() ? true : null)
                .isProtected(d.isProtected() ? true : null)
                .summarizeAfterSeconds(
                        d.summarizeAfterSeconds() == 0 ? null : d.summarizeAfterSeconds())
                .build();
    }

    /** The same options with another CACHE, from which ORDER follows. */
    public SequenceOptions withCache(long values) {
        return toBuilder().cache(values).ordered(null).build();
    }

    /** The same options with LOADING or NO LOADING; with neither for null. */
    public SequenceOptions withLoading(@Nullable Boolean specified) {
        return toBuilder().loading(specified).build();
    }

    /** The same options with PROTECTED or NO PROTECTED; with neither for null. */
    public SequenceOptions withProtection(@Nullable Boolean specified) {
        return toBuilder().isProtected(specified).build();
    }

    /** The same options with another SECRET, and another spare one. */
    public SequenceOptions withSecrets(Secret given, Secret spare) {
        return toBuilder().numbering(numbering.withSecrets(given, spare)).build();
    }

    /** The same options without their secrets, for text that others may read. */
    public SequenceOptions withoutSecrets() {
        return withSecrets(Secret.NONE, Secret.NONE);
    }

    /** The same options with another START. */
    public SequenceOptions withStart(long first) {
        return toBuilder().start(first).build();
    }

    /** Whether an option was specified that came after the first release. */
    public boolean hasLaterOption() {
        return keepKeysSeconds != null || accounts != null || !numbering.isNone();
    }

    private static long valueOr(@Nullable Bound bound, long otherwise) {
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

    /** Collects options by name. Not thread-safe. */
    public static final class Builder {
        private @Nullable DataType dataType;
        private @Nullable Long start;
        private @Nullable Long increment;
        private @Nullable Bound minValue;
        private @Nullable Bound maxValue;
        private @Nullable Boolean cycle;
        private @Nullable Long cache;
        private @Nullable Boolean ordered;
        private @Nullable Long keepKeysSeconds;
        private @Nullable Boolean accounts;
        private NumberingOptions numbering = NumberingOptions.NONE;
        private @Nullable Boolean loading;
        private @Nullable Boolean isProtected;
        private @Nullable Long summarizeAfterSeconds;

        private Builder() {}

        public Builder dataType(@Nullable DataType value) {
            dataType = value;
            return this;
        }

        public Builder start(@Nullable Long value) {
            start = value;
            return this;
        }

        public Builder increment(@Nullable Long value) {
            increment = value;
            return this;
        }

        public Builder minValue(@Nullable Bound value) {
            minValue = value;
            return this;
        }

        public Builder maxValue(@Nullable Bound value) {
            maxValue = value;
            return this;
        }

        public Builder cycle(@Nullable Boolean value) {
            cycle = value;
            return this;
        }

        public Builder cache(@Nullable Long value) {
            cache = value;
            return this;
        }

        public Builder ordered(@Nullable Boolean value) {
            ordered = value;
            return this;
        }

        public Builder keepKeysSeconds(@Nullable Long value) {
            keepKeysSeconds = value;
            return this;
        }

        public Builder accounts(@Nullable Boolean value) {
            accounts = value;
            return this;
        }

        public Builder numbering(NumberingOptions value) {
            numbering = value;
            return this;
        }

        public Builder loading(@Nullable Boolean value) {
            loading = value;
            return this;
        }

        public Builder isProtected(@Nullable Boolean value) {
            isProtected = value;
            return this;
        }

        public Builder summarizeAfterSeconds(@Nullable Long value) {
            summarizeAfterSeconds = value;
            return this;
        }

        public SequenceOptions build() {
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
                    isProtected,
                    summarizeAfterSeconds);
        }
    }
}
