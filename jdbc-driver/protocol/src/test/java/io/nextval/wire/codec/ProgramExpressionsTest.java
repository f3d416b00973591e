package io.nextval.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.wire.Frame;
import io.nextval.wire.Program;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.ByteBuffer;
import java.util.List;

/** The decoder checks what the expressions of a program refer to. */
@Timeout(30)
class ProgramExpressionsTest {
    private static final ColumnSource NEXT = new ColumnSource.NextOf(0);
    private static final ColumnSource FIRST = new ColumnSource.Input(0);

    @Test
    void columnRefersOnlyToExistingInputs() {
        assertDecoded(program(List.of(), FIRST, NEXT));
        assertRefused(program(List.of(), FIRST));
        assertRefused(program(List.of(), new ColumnSource.Input(1), NEXT));
        assertRefused(program(List.of(), new ColumnSource.Input(Integer.MAX_VALUE), NEXT));
    }

    @Test
    void inputRefersOnlyToEarlierInputs() {
        ColumnSource set = new ColumnSource.SetTo(0, FIRST, new ColumnSource.Constant(true));
        assertDecoded(program(List.of(), FIRST, NEXT, set));
        assertRefused(program(List.of(), FIRST, set, NEXT));
    }

    @Test
    void computedNameNeedsItsExpression() {
        ColumnSource name = new ColumnSource.Session("current_schema");
        assertDecoded(program(List.of(1), name, name));
        assertRefused(program(List.of(2), name, name));
    }

    @Test
    void nestingIsLimited() {
        ColumnSource column = FIRST;
        for (int i = 0; i < WireLimits.CALL_DEPTH_MAX; i++) {
            column = new ColumnSource.Call("-", "int8", List.of(column));
        }
        assertDecoded(program(List.of(), column, NEXT));
        assertRefused(program(List.of(), new ColumnSource.Aggregate("max", column), NEXT));
    }

    private static Program program(
            List<Integer> names, ColumnSource column, ColumnSource... inputs) {
        return new Program(
                ProgramKind.ROWS,
                "SELECT",
                0,
                List.of(),
                names,
                List.of(new ProgramColumn("c", "int8", column)),
                List.of(new SequenceRef("public", "a", 1)),
                RowSource.SINGLE.with(List.of(inputs)),
                List.of(),
                List.of());
    }

    private static void assertDecoded(Program program) {
        assertThat(FrameCodec.encode(1, decoded(program))).isEqualTo(FrameCodec.encode(1, program));
    }

    private static void assertRefused(Program program) {
        assertThatThrownBy(() -> decoded(program)).isInstanceOf(WireException.class);
    }

    private static Frame decoded(Program program) {
        return FrameCodec.decode(
                        ByteBuffer.wrap(FrameCodec.encode(1, program))
                                .position(WireLimits.LENGTH_BYTES))
                .frame();
    }
}
