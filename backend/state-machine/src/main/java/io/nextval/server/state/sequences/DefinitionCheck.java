package io.nextval.server.state.sequences;

import io.nextval.server.state.value.CodedText;
import io.nextval.server.state.value.NoticeText;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Validates a sequence's definition, with PostgreSQL's messages and order. Stateless. */
public final class DefinitionCheck {
    private DefinitionCheck() {}

    /** The error that PostgreSQL would report for this definition, or null. */
    public static @Nullable String problemOf(SequenceDefinition d) {
        return problemOf(d, true);
    }

    /**
     * @param enforced false while the log may be that of release 0.2.0, whose rules then apply
     */
    static @Nullable String problemOf(SequenceDefinition d, boolean enforced) {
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
        if (SequenceDefinition.problemOfSummaries(
                        d.summarizeAfterSeconds(), d.keepKeysSeconds(), d.accounts())
                != null) {
            return CodedText.BAD_SUMMARY_AGE.with(
                    d.summarizeAfterSeconds(), d.keepKeysSeconds(), d.accounts());
        }
        problem = d.numbering().problem(d, enforced);
        return problem == null && d.numbering().lacksSecret()
                ? "FORMAT has the field {X}, but the sequence has no SECRET"
                : problem;
    }

    /**
     * Why a new or altered definition could repeat a text or a payment reference; null if it
     * cannot. A sequence that is being loaded keeps its format, and so does one that had the flaw
     * before.
     */
    public static @Nullable String ambiguity(
            @Nullable SequenceDefinition before, SequenceDefinition d) {
        if (before != null
                && before.numbering().equals(d.numbering())
                && before.maxValue() == d.maxValue()) {
            return null; // it has the flaw only if it had it
        }
        boolean hadIt =
                before != null
                        && before.numbering().formats().equals(d.numbering().formats())
                        && before.numbering().ambiguity(before.maxValue()) != null;
        return hadIt || (before == null && d.loading())
                ? null
                : d.numbering().ambiguity(d.maxValue());
    }

    /** The warning about a format that prints misleading dates, as a list. */
    public static List<NoticeText> warnings(Numbering numbering) {
        return numbering.joinsFiscalYearToMonth()
                ? List.of(
                        new NoticeText(
                                SqlState.WARNING,
                                "FORMAT joins the fiscal year to {MM}, so some months appear with another year than their own; write {CYYY} or {CY} for the calendar year"))
                : List.of();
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
