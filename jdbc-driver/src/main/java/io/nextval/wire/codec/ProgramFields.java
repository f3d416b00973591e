package io.nextval.wire.codec;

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
        out.list(program.sequences(), PlanFields::sequence);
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
        out.list(program.notices(), PlanFields::notice);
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
        List<SequenceRef> sequences = in.list(PlanFields::sequence);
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
                in.list(PlanFields::notice));
    }

    /** Without inputs, the flags are the bool that versions 2 to 4 have in their place. */
    private static void rows(RowSource rows, WireWriter out) {
        out.u8((rows.series() ? SERIES : 0) | (rows.inputs().isEmpty() ? 0 : INPUTS));
        PlanFields.bound(rows.from(), out);
        PlanFields.bound(rows.to(), out);
        if (!rows.inputs().isEmpty()) {
            out.list(rows.inputs(), (w, input) -> ColumnSourceFields.write(input, w));
        }
    }

    private static RowSource rows(WireReader in, int parameters, ColumnSourceFields sources) {
        int flags = in.u8();
        if (flags > (SERIES | INPUTS)) {
            throw new WireException("unknown flags of rows: " + flags);
        }
        Bound from = PlanFields.bound(in, parameters);
        Bound to = PlanFields.bound(in, parameters);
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
}
