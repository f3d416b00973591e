package io.nextval.server.state;

import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

/** Definitions for tests, unchecked. None is loading, protected or summarized. */
public final class TestDefinitions {
    private TestDefinitions() {}

    /** A definition with the default key retention and without accounts. */
    public static SequenceDefinition of(
            DataType dataType,
            long start,
            long increment,
            long minValue,
            long maxValue,
            boolean cycle,
            long cache,
            boolean ordered) {
        return of(
                dataType,
                start,
                increment,
                minValue,
                maxValue,
                cycle,
                cache,
                ordered,
                SequenceDefinition.KEEP_KEYS_SECONDS,
                false);
    }

    /** A definition without series, periods and format. */
    public static SequenceDefinition of(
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
        return of(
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

    /** A definition with series, periods or a format. */
    public static SequenceDefinition of(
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
        return new SequenceDefinition(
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
                false,
                0,
                false);
    }
}
