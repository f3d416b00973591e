package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntFunction;

/** The heap of one group with a million counters, beside one with a million sequences. */
@Timeout(600)
final class CounterHeapBench {
    private static final String INVOICES =
            "CREATE SEQUENCE invoices WITH SERIES PER YEAR FORMAT 'INV/{YYYY}/{N:6}'";
    private static final int COUNT = 1_000_000;
    private static final int COMMANDS_PER_ENTRY = 250;
    private static final int DAY = Days.of(LocalDate.of(2026, 4, 1));

    private GroupState state = GroupState.empty(1);
    private long client;
    private long calls;

    @Test
    void aMillionCountersNeedLessHeapThanAMillionSequences() throws SqlException {
        System.out.println("| state | heap | counted for the budget | snapshot |");
        SequenceDefinition plain = SequenceOptions.NONE.resolve();
        long sequences = measure("1,000,000 sequences", "", i -> create(name(i), plain));
        long series = measure("1,000,000 series", INVOICES, i -> draw(name(i), DAY));
        long periods =
                measure(
                        "100,000 series, 10 years each",
                        INVOICES,
                        i -> draw(name(i / 10), DAY + i % 10 * 366));
        assertThat(List.of(series, periods)).allMatch(heap -> heap < sequences);
    }

    private long measure(String what, String setup, IntFunction<Command> command)
            throws SqlException {
        state = GroupState.empty(1);
        long before = heap();
        apply(List.of(new AdoptSlotsCommand(0, 4095)));
        client =
                ((Answer.Registered)
                                apply(List.of(new RegisterClientCommand(0, new UUID(1, 1)))).get(0))
                        .registration();
        if (!setup.isEmpty()) {
            apply(
                    List.of(
                            create(
                                    "invoices",
                                    ((CreateSequence) Parser.parse(setup)).options().resolve())));
        }
        for (int i = 0; i < COUNT; i += COMMANDS_PER_ENTRY) {
            List<Command> commands = new ArrayList<>();
            for (int j = i; j < i + COMMANDS_PER_ENTRY; j++) {
                commands.add(command.apply(j));
            }
            apply(commands);
        }
        long heap = heap() - before;
        SequenceInfo invoices = state.sequenceInfo("public", "invoices");
        assertThat(
                        invoices == null
                                ? state.sequenceList().size()
                                : Objects.requireNonNull(invoices.counters()).count())
                .isEqualTo(COUNT);
        System.out.printf(
                "| %s | %d MB | %d MB | %d MB |%n",
                what,
                heap / 1_000_000,
                state.memory().dataBytes() / 1_000_000,
                state.snapshot().length / 1_000_000);
        return heap;
    }

    /** As long as the names of {@link LargeStateBench}. */
    private static String name(int number) {
        return "customer_" + number + "_invoices";
    }

    private Command create(String name, SequenceDefinition definition) {
        return new CreateSequenceCommand(ticket(), "public", name, definition, false, 0);
    }

    private Command draw(String series, int day) {
        return new OnCounterCommand(
                new CounterChoice(series, day),
                true,
                new NextByNameCommand(ticket(), "public", "invoices", 1, false));
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(client, calls, calls);
    }

    /** Through the log's encoding, so that the state shares no object with the commands. */
    private List<Answer> apply(List<Command> commands) {
        byte[] entry =
                BatchCodec.encode(new Batch(1, Batch.stamp(System.currentTimeMillis()), commands));
        return state.apply(BatchCodec.decode(ByteBuffer.wrap(entry)));
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
