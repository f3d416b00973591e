package io.nextval.wire.codec;

import io.nextval.wire.Notice;
import io.nextval.wire.Program;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.program.Bound;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;
import io.nextval.wire.program.SessionAction;
import io.nextval.wire.program.SessionActionKind;

import java.util.ArrayList;
import java.util.List;

/** The fields of a {@link Program}, which may refer to each other and are checked for that. */
final class ProgramFields {
    private static final ProgramKind[] KINDS = ProgramKind.values();
    private static final SessionActionKind[] ACTIONS = SessionActionKind.values();

    private static final int SERIES = 1;
    private static final int INPUTS = 2;

    private ProgramFields() {}

    static void write(Program program, WireWriter out) {
        out.choice(program.kind());
        out.string(program.tag());
        out.signed(program.slot());
        out.list(program.parameterTypes(), WireWriter::string);
        out.list(program.nameParameters(), (w, parameter) -> w.unsigned(parameter));
        out.list(program.sequences(), ProgramFields::sequence);
        out.list(
                program.columns(),
                (w, column) -> {
                    w.string(column.label());
                    w.string(column.typeName());
                    ColumnSourceFields.write(column.source(), w);
                });
        rows(program.rows(), out);
        out.list(
                program.actions(),
                (w, action) -> {
                    w.choice(action.kind());
                    w.string(action.name());
                    String value = action.value();
                    w.bool(value != null);
                    if (value != null) {
                        w.string(value);
                    }
                });
        out.list(program.notices(), ProgramFields::notice);
    }

    static Program read(WireReader in) {
        ProgramKind kind = in.choice(KINDS);
        String tag = in.string();
        int slot = in.signedInt();
        if (slot < Program.CATALOG_SLOT || slot >= WireLimits.SLOTS) {
            throw new WireException(
                    "slot " + slot + " is not from -1 to " + (WireLimits.SLOTS - 1));
        }
        List<String> parameterTypes = in.list(WireReader::string);
        int parameters = parameterTypes.size();
        List<Integer> names = in.list(WireReader::unsignedInt);
        List<SequenceRef> sequences = in.list(ProgramFields::sequence);
        ColumnSourceFields sources = new ColumnSourceFields(sequences.size(), parameters);
        List<ProgramColumn> columns =
                in.list(r -> new ProgramColumn(r.string(), r.string(), sources.read(r)));
        RowSource rows = rows(in, parameters, sources);
        for (int name : names) {
            int unused = ColumnSourceFields.parameter(name, parameters + rows.inputs().size());
        }
        return new Program(
                kind,
                tag,
                slot,
                parameterTypes,
                names,
                columns,
                sequences,
                rows,
                in.list(
                        r ->
                                new SessionAction(
                                        r.choice(ACTIONS),
                                        r.string(),
                                        r.bool() ? r.string() : null)),
                in.list(ProgramFields::notice));
    }

    /** Without inputs, the flags are the bool that versions 2 to 4 have in their place. */
    private static void rows(RowSource rows, WireWriter out) {
        out.u8((rows.series() ? SERIES : 0) | (rows.inputs().isEmpty() ? 0 : INPUTS));
        bound(rows.from(), out);
        bound(rows.to(), out);
        if (!rows.inputs().isEmpty()) {
            out.list(rows.inputs(), (w, input) -> ColumnSourceFields.write(input, w));
        }
    }

    private static RowSource rows(WireReader in, int parameters, ColumnSourceFields sources) {
        int flags = in.u8();
        if (flags > (SERIES | INPUTS)) {
            throw new WireException("unknown flags of rows: " + flags);
        }
        Bound from = bound(in, parameters);
        Bound to = bound(in, parameters);
        int usedByColumns = sources.takeInputsUsed();
        List<ColumnSource> inputs = new ArrayList<>();
        if ((flags & INPUTS) != 0) {
            List<Boolean> unused =
                    in.list(
                            r -> {
                                ColumnSource input = sources.read(r);
                                checkInputs(sources.takeInputsUsed(), inputs.size());
                                return inputs.add(input);
                            });
            checkInputs(1, inputs.size());
        }
        checkInputs(usedByColumns, inputs.size());
        return new RowSource((flags & SERIES) != 0, from, to, inputs);
    }

    private static void checkInputs(int used, int available) {
        if (used > available) {
            throw new WireException("reference to input " + used + " of " + available);
        }
    }

    private static void sequence(WireWriter out, SequenceRef sequence) {
        out.string(sequence.schema());
        out.string(sequence.name());
        out.unsigned(sequence.slot());
    }

    private static SequenceRef sequence(WireReader in) {
        return new SequenceRef(in.string(), in.string(), slot(in));
    }

    private static void bound(Bound bound, WireWriter out) {
        out.bool(bound.parameter());
        out.signed(bound.value());
    }

    private static Bound bound(WireReader in, int parameterCount) {
        Bound bound = new Bound(in.bool(), in.signed());
        if (bound.parameter() && (bound.value() < 1 || bound.value() > parameterCount)) {
            throw new WireException(
                    "bound refers to parameter " + bound.value() + " of " + parameterCount);
        }
        return bound;
    }

    private static int slot(WireReader in) {
        int slot = in.unsignedInt();
        if (slot >= WireLimits.SLOTS) {
            throw new WireException("slot " + slot + " is not below " + WireLimits.SLOTS);
        }
        return slot;
    }

    static void notice(WireWriter out, Notice notice) {
        out.string(notice.sqlState());
        out.string(notice.message());
    }

    static Notice notice(WireReader in) {
        return new Notice(in.string(), in.string());
    }
}
