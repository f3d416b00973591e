package io.nextval.sql.model;

import io.nextval.sql.model.SequenceOptions.Bound;

import org.jspecify.annotations.Nullable;

/**
 * The definition that ALTER SEQUENCE gives a sequence, by the steps of PostgreSQL's {@code
 * init_params}. Pure. The state machine calls it, so its results must never change; it removes the
 * leader blocks until its log has the cluster version for them.
 *
 * <p>PostgreSQL has no ORDER. As in CREATE SEQUENCE, it follows from CACHE unless it is specified.
 * A definition in which the two disagree must have specified ORDER, and keeps it.
 */
public final class AlteredDefinition {
    private AlteredDefinition() {}

    /** Applies the options. The result may be invalid. */
    public static SequenceDefinition of(SequenceDefinition now, SequenceOptions options) {
        DataType type = options.dataType() == null ? now.dataType() : options.dataType();
        boolean typeGiven = options.dataType() != null;
        boolean resetMax = typeGiven && now.maxValue() == now.dataType().max();
        boolean resetMin = typeGiven && now.minValue() == now.dataType().min();
        long increment = options.increment() == null ? now.increment() : options.increment();

        long max = now.maxValue();
        Bound maxOption = options.maxValue();
        if (maxOption != null && maxOption.value() != null) {
            max = maxOption.value();
        } else if (maxOption != null || resetMax) {
            max = increment > 0 || resetMax ? type.max() : -1;
        }
        Numbering numbering = options.numbering().applyTo(now.numbering());
        // The default of MAXVALUE follows the width of {X}.
        long defaultBefore = Math.min(type.max(), now.numbering().largestNumber());
        if ((maxOption == null || maxOption.value() == null)
                && (max == type.max() || max == defaultBefore)) {
            max = Math.min(type.max(), numbering.largestNumber());
        }
        long min = now.minValue();
        Bound minOption = options.minValue();
        if (minOption != null && minOption.value() != null) {
            min = minOption.value();
        } else if (minOption != null || resetMin) {
            min = increment < 0 || resetMin ? type.min() : 1;
        }
        long cache = options.cache() == null ? now.cache() : options.cache();
        boolean accounts = options.accounts() == null ? now.accounts() : options.accounts();
        long summarizeAfter = accounts ? now.summarizeAfterSeconds() : 0;
        return new SequenceDefinition(
                        type,
                        options.start() == null ? now.start() : options.start(),
                        increment,
                        min,
                        max,
                        options.cycle() == null ? now.cycle() : options.cycle(),
                        cache,
                        ordered(now, options.ordered(), cache),
                        options.keepKeysSeconds() == null
                                ? now.keepKeysSeconds()
                                : options.keepKeysSeconds(),
                        accounts,
                        numbering,
                        options.loading() == null ? now.loading() : options.loading(),
                        options.isProtected() == null ? now.isProtected() : options.isProtected(),
                        options.summarizeAfterSeconds() == null
                                ? summarizeAfter
                                : options.summarizeAfterSeconds(),
                        false)
                .withLeaderBlocks(now.leaderBlocks() || options.leaderBlocks());
    }

    private static boolean ordered(
            SequenceDefinition now, @Nullable Boolean specified, long cache) {
        if (specified != null) {
            return specified;
        }
        boolean followsCache = now.ordered() == (now.cache() == 1);
        return followsCache ? cache == 1 : now.ordered();
    }
}
