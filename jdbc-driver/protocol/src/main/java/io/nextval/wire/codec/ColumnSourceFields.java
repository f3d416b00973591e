package io.nextval.wire.codec;

import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.program.ColumnSource;

/** Column sources and their tags; what they refer to is checked against the program's lists. */
final class ColumnSourceFields {
    private static final int CONSTANT = 0;
    private static final int ARGUMENT = 1;
    private static final int NEXT_OF = 2;
    private static final int CURRENT_OF = 3;
    private static final int LAST = 4;
    private static final int SET_TO = 5;
    private static final int SESSION = 6;
    private static final int OPAQUE = 7;
    private static final int INPUT = 8;
    private static final int SERIES_VALUE = 9;
    private static final int CALL = 10;
    private static final int AGGREGATE = 11;
    private static final int NUMBER_OF_KEY = 12;

    private final int sequences;
    private final int parameters;
    private int inputsUsed;

    ColumnSourceFields(int sequences, int parameters) {
        this.sequences = sequences;
        this.parameters = parameters;
    }

    static void write(ColumnSource source, WireWriter out) {
        if (source instanceof ColumnSource.NextOf next) {
            out.u8(NEXT_OF);
            out.unsigned(next.sequence());
        } else if (source instanceof ColumnSource.CurrentOf current) {
            out.u8(CURRENT_OF);
            out.unsigned(current.sequence());
        } else if (source instanceof ColumnSource.Last) {
            out.u8(LAST);
        } else if (source instanceof ColumnSource.SetTo set) {
            out.u8(SET_TO);
            out.unsigned(set.sequence());
            writeExpression(set.value(), out);
            writeExpression(set.called(), out);
        } else if (source instanceof ColumnSource.Opaque) {
            out.u8(OPAQUE);
        } else if (source instanceof ColumnSource.NumberOfKey number) {
            out.u8(NUMBER_OF_KEY);
            out.unsigned(number.sequence());
            writeExpression(number.key(), out);
        } else {
            writeExpression(source, out);
        }
    }

    ColumnSource read(WireReader in) {
        int tag = in.u8();
        return switch (tag) {
            case NEXT_OF -> new ColumnSource.NextOf(sequence(in));
            case CURRENT_OF -> new ColumnSource.CurrentOf(sequence(in));
            case LAST -> new ColumnSource.Last();
            case SET_TO ->
                    new ColumnSource.SetTo(
                            sequence(in), expression(in.u8(), in, 0), expression(in.u8(), in, 0));
            case OPAQUE -> new ColumnSource.Opaque();
            case NUMBER_OF_KEY ->
                    new ColumnSource.NumberOfKey(sequence(in), expression(in.u8(), in, 0));
            default -> expression(tag, in, 0);
        };
    }

    /** Returns how many inputs the sources that were read since the last call need. */
    int takeInputsUsed() {
        int used = inputsUsed;
        inputsUsed = 0;
        return used;
    }

    /** The 1-based index of one of so many parameters. */
    static int parameter(int index, int parameters) {
        if (index < 1 || index > parameters) {
            throw new WireException("reference to parameter " + index + " of " + parameters);
        }
        return index;
    }

    /** Writes a source that calls no sequence function. */
    private static void writeExpression(ColumnSource source, WireWriter out) {
        if (source instanceof ColumnSource.Constant constant) {
            out.u8(CONSTANT);
            out.value(constant.value());
        } else if (source instanceof ColumnSource.Argument argument) {
            out.u8(ARGUMENT);
            out.unsigned(argument.parameter());
        } else if (source instanceof ColumnSource.Session session) {
            out.u8(SESSION);
            out.string(session.name());
        } else if (source instanceof ColumnSource.Input input) {
            out.u8(INPUT);
            out.unsigned(input.index());
        } else if (source instanceof ColumnSource.SeriesValue) {
            out.u8(SERIES_VALUE);
        } else if (source instanceof ColumnSource.Call call) {
            out.u8(CALL);
            out.string(call.function());
            out.string(call.typeName());
            out.list(call.arguments(), (w, argument) -> writeExpression(argument, w));
        } else if (source instanceof ColumnSource.Aggregate aggregate) {
            out.u8(AGGREGATE);
            out.string(aggregate.function());
            writeExpression(aggregate.argument(), out);
        } else {
            throw new WireException(source + " cannot be part of an expression");
        }
    }

    private ColumnSource expression(int tag, WireReader in, int depth) {
        if (depth > WireLimits.CALL_DEPTH_MAX) {
            throw new WireException("calls are nested deeper than " + WireLimits.CALL_DEPTH_MAX);
        }
        return switch (tag) {
            case CONSTANT -> new ColumnSource.Constant(in.value());
            case ARGUMENT -> new ColumnSource.Argument(parameter(in.unsignedInt(), parameters));
            case SESSION -> new ColumnSource.Session(in.string());
            case INPUT -> input(in.unsignedInt());
            case SERIES_VALUE -> new ColumnSource.SeriesValue();
            case CALL ->
                    new ColumnSource.Call(
                            in.string(),
                            in.string(),
                            in.list(r -> expression(r.u8(), r, depth + 1)));
            case AGGREGATE ->
                    new ColumnSource.Aggregate(in.string(), expression(in.u8(), in, depth + 1));
            default -> throw new WireException("unknown column source " + tag);
        };
    }

    private ColumnSource input(int index) {
        inputsUsed = Math.max(inputsUsed, Math.min(index, WireLimits.LIST_ITEMS_MAX) + 1);
        return new ColumnSource.Input(index);
    }

    private int sequence(WireReader in) {
        int index = in.unsignedInt();
        if (index >= sequences) {
            throw new WireException("column refers to sequence " + index + " of " + sequences);
        }
        return index;
    }
}
