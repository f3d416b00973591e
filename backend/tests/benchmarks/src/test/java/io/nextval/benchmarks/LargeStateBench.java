package io.nextval.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotWriter;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** What one group costs that has many sequences: processor time of one thread, and memory. */
@Timeout(600)
final class LargeStateBench {
    private static final int COMMANDS = 256;
    private static final int RUNS = 3;
    private static final int DRAWS = 10_000;

    private GroupState state = GroupState.empty(1);
    private long client;
    private long calls;

    @Test
    void costOfSequences() throws SqlException, IOException {
        measure(10_000, false);
        System.out.println("| sequences | CREATE | number | pause | write | load | file | heap |");
        for (int sequences : new int[] {10_000, 100_000, 1_000_000}) {
            measure(sequences, true);
        }
    }

    private void measure(int sequences, boolean print) throws SqlException, IOException {
        state = GroupState.empty(1);
        long heapBefore = heap();
        apply(List.of(new AdoptSlotsCommand(0, 4095)));
        Command register = new RegisterClientCommand(0, new UUID(1, 1));
        client = ((Answer.Registered) apply(List.of(register)).get(0)).registration();
        double create = create(sequences) / sequences / 1e3;
        long heap = heap() - heapBefore;
        long pause = Long.MAX_VALUE;
        long draw = Long.MAX_VALUE;
        long write = Long.MAX_VALUE;
        long load = Long.MAX_VALUE;
        byte[] bytes = {};
        for (int run = 0; run < RUNS; run++) {
            long begin = cpuNanos();
            SnapshotWriter snapshot = state.beginSnapshot();
            pause = Math.min(pause, cpuNanos() - begin);
            draw = Math.min(draw, draw(sequences));
            begin = cpuNanos();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            long size = snapshot.writeTo((piece, length) -> out.write(piece, 0, length));
            assertThat(size).isEqualTo(out.size());
            write = Math.min(write, cpuNanos() - begin);
            bytes = out.toByteArray();
        }
        state = GroupState.empty(1);
        for (int run = 0; run < RUNS; run++) {
            long begin = cpuNanos();
            assertThat(GroupState.restore(bytes).group()).isEqualTo(1);
            load = Math.min(load, cpuNanos() - begin);
        }
        if (print) {
            System.out.printf(
                    "| %,d | %.1f µs | %.1f µs | %.1f ms | %d ms | %d ms | %d MB | %d MB |%n",
                    sequences,
                    create,
                    draw / 1e3 / DRAWS,
                    pause / 1e6,
                    write / 1_000_000,
                    load / 1_000_000,
                    bytes.length / 1_000_000,
                    heap / 1_000_000);
        }
    }

    private double create(int sequences) throws SqlException {
        long begin = cpuNanos();
        for (int i = 0; i < sequences; i += COMMANDS) {
            List<Command> commands = new ArrayList<>();
            for (int j = i; j < Math.min(i + COMMANDS, sequences); j++) {
                commands.add(
                        new CreateSequenceCommand(
                                ticket(),
                                "public",
                                name(j),
                                SequenceOptions.NONE.resolve(),
                                false,
                                0));
            }
            apply(commands);
        }
        return cpuNanos() - begin;
    }

    /** One number of each of many sequences, from all over the table. */
    private long draw(int sequences) {
        long begin = cpuNanos();
        for (int i = 0; i < DRAWS; i += COMMANDS) {
            List<Command> commands = new ArrayList<>();
            for (int j = i; j < Math.min(i + COMMANDS, DRAWS); j++) {
                String name = name(j * (sequences / DRAWS));
                commands.add(new NextByNameCommand(ticket(), "public", name, 1, false));
            }
            apply(commands);
        }
        return cpuNanos() - begin;
    }

    private static String name(int number) {
        return "customer_" + number + "_invoices";
    }

    private Ticket ticket() {
        calls++;
        return new Ticket(client, calls, calls);
    }

    /** With the way into the log and out of it, as on each node. */
    private List<Answer> apply(List<Command> commands) {
        byte[] entry = BatchCodec.encode(new Batch(1, commands));
        return state.apply(BatchCodec.decode(ByteBuffer.wrap(entry)));
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
