package io.nextval.server.endpoint.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Ping;
import io.nextval.wire.Program;
import io.nextval.wire.Reserve;
import io.nextval.wire.Reserved;
import io.nextval.wire.Result;
import io.nextval.wire.SaslInitial;
import io.nextval.wire.SaslResponse;
import io.nextval.wire.SequenceRef;
import io.nextval.wire.SetValue;
import io.nextval.wire.Ticket;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ProgramKind;
import io.nextval.wire.program.RowSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/** What clients of each version may send, and what they get to read. */
@Timeout(30)
class VersionAdapterTest {
    private static final Ticket TICKET = new Ticket(1, 2, 1);
    private static final Reserved RESERVED = new Reserved(4097, 100, 1, -5, 0, 50);
    private static final Result RESULT =
            new Result(
                    List.of(),
                    List.of(
                            Arrays.asList(
                                    new BigDecimal("1.50"), 0.5, Instant.EPOCH, 7L, null, "x")),
                    -1,
                    List.of());

    private static boolean[] knownTo(Frame frame) {
        return new boolean[] {
            VersionAdapter.supports(1, frame),
            VersionAdapter.supports(2, frame),
            VersionAdapter.supports(3, frame)
        };
    }

    @Test
    void knowsTheFramesOfEachVersion() {
        assertThat(knownTo(new Ping())).containsExactly(true, true, true);
        assertThat(knownTo(new SetValue(1, TICKET, "s", "a", 1, true)))
                .containsExactly(false, true, true);
        assertThat(knownTo(new Compile("s", "select 1", List.of())))
                .containsExactly(false, true, true);
        assertThat(knownTo(new SaslInitial("SCRAM-SHA-256", "")))
                .containsExactly(false, false, true);
        assertThat(knownTo(new SaslResponse(""))).containsExactly(false, false, true);
        assertThat(knownTo(new Reserve(1, TICKET, "s", "a", 9)))
                .containsExactly(false, false, true);
    }

    @Test
    void sendsReservedValuesAsAGrantToClientsThatCanNotReserve() {
        Granted granted = new Granted(4097, 100, 1, -5, null);
        assertThat(VersionAdapter.downgrade(1, RESERVED)).isEqualTo(granted);
        assertThat(VersionAdapter.downgrade(2, RESERVED)).isEqualTo(granted);
        assertThat(VersionAdapter.downgrade(3, RESERVED)).isSameAs(RESERVED);
    }

    @Test
    void sendsNewKindsOfValuesAsTextsToVersion1Only() {
        assertThat(VersionAdapter.downgrade(1, RESULT))
                .isInstanceOfSatisfying(
                        Result.class,
                        result ->
                                assertThat(result.rows().get(0))
                                        .containsExactly(
                                                "1.50",
                                                "0.5",
                                                "1970-01-01 00:00:00.000000+00",
                                                7L,
                                                null,
                                                "x"));
        assertThat(VersionAdapter.downgrade(2, RESULT)).isSameAs(RESULT);
        assertThat(VersionAdapter.downgrade(3, RESULT)).isSameAs(RESULT);
    }

    @Test
    void takesATimeZoneFromVersion5On() {
        Execute zoned = new Execute(-1, null, "s", "select 1", List.of(), "Asia/Tokyo");
        assertThat(VersionAdapter.supports(4, zoned)).isFalse();
        assertThat(VersionAdapter.supports(4, zoned.forVersion(4))).isTrue();
        assertThat(VersionAdapter.supports(5, zoned)).isTrue();
    }

    @Test
    void hidesNumberForFromOlderClients() {
        NumberFor request = new NumberFor(1, "s", "a", "key");
        assertThat(VersionAdapter.supports(4, request)).isFalse();
        assertThat(VersionAdapter.supports(5, request)).isTrue();

        Program program = keyProgram(new ColumnSource.NumberOfKey(0, new ColumnSource.Argument(1)));
        assertThat(VersionAdapter.downgrade(4, program))
                .isEqualTo(keyProgram(new ColumnSource.Opaque()));
        assertThat(VersionAdapter.downgrade(5, program)).isSameAs(program);
    }

    private static Program keyProgram(ColumnSource source) {
        return new Program(
                ProgramKind.QUERY,
                "SELECT",
                7,
                List.of("text"),
                List.of(),
                List.of(new ProgramColumn("number_for", "int8", source)),
                List.of(new SequenceRef("s", "a", 7)),
                RowSource.SINGLE,
                List.of(),
                List.of());
    }
}
