package io.nextval.server.state.sequences;

import io.nextval.sql.DataType;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

/** Validates a sequence's definition, with PostgreSQL's messages and order. Stateless. */
final class DefinitionCheck {
    private DefinitionCheck() {}

    /** What PostgreSQL would refuse in this definition, or null. */
    static @Nullable String problemOf(SequenceDefinition d) {
        String problem = problemOfRange(d);
        if (problem != null) {
            return problem;
        } else if (d.cache() < 1) {
            return "CACHE (" + d.cache() + ") must be greater than zero";
        } else if (d.accounts() && !d.ordered()) {
            return SequenceDefinition.ACCOUNTS_WITH_CACHE;
        } else if (d.accounts() && d.cycle()) {
            return SequenceDefinition.ACCOUNTS_WITH_CYCLE;
        }
        return d.numbering().problem(d);
    }

    /** The checks of {@link #problemOf} that precede the check of the current value. */
    static @Nullable String problemOfRange(SequenceDefinition d) {
        DataType type = d.dataType();
        if (d.increment() == 0) {
            return "INCREMENT must not be zero";
        } else if (d.maxValue() < type.min() || d.maxValue() > type.max()) {
            return outOfType("MAXVALUE", d.maxValue(), type);
        } else if (d.minValue() < type.min() || d.minValue() > type.max()) {
            return outOfType("MINVALUE", d.minValue(), type);
        } else if (d.minValue() >= d.maxValue()) {
            return relation("MINVALUE", d.minValue(), "must be less than MAXVALUE", d.maxValue());
        } else if (d.start() < d.minValue()) {
            return relation("START value", d.start(), "cannot be less than MINVALUE", d.minValue());
        } else if (d.start() > d.maxValue()) {
            return relation(
                    "START value", d.start(), "cannot be greater than MAXVALUE", d.maxValue());
        }
        return null;
    }

    private static String outOfType(String option, long value, DataType type) {
        return option + " (" + value + ") is out of range for sequence data type " + type.sqlName();
    }

    static String relation(String what, long value, String relation, long bound) {
        return what + " (" + value + ") " + relation + " (" + bound + ")";
    }
}
