package io.nextval.server.state;

import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.readyGroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.StateLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Measures many idempotency keys: their memory, the time to read their snapshot, and the longest
 * log entry while they are added and while a snapshot is written. {@code -Dnextval.keys=10000000}
 * tests a group's limit.
 */
@Timeout(600)
class LargeKeysTest {
    private static final int KEYS =
            Integer.getInteger("nextval.keys", StateLimits.KEYS_PER_GROUP_MAX / 20);
    private static final int IN_ENTRY = 50;
    private static final long PAUSE_NANOS_MAX = 10_000_000;

    @TempDir private Path directory = Path.of("");

    /** Allows for a few pauses caused by the JIT compiler. */
    private static final int SLOW_MAX = 5;

    private long longest;
    private int slow;

    @Test
    void manyKeysDoNotStallTheApplyingThread() throws IOException {
        GroupState state = readyGroup();
        one(state, createSequence(call(1), "s", plain()));
        long begin = System.nanoTime();
        for (int i = 0; i < KEYS; i += IN_ENTRY) {
            apply(state, i);
        }
        tell("keys", state.keyCount());
        tell("ms to give them numbers", millis(begin));
        tell("µs that an entry of 50 took at most", longest / 1_000);
        tell("MB of heap", heapMegabytes());
        assertThat(slow).as("entries that took too long").isLessThan(SLOW_MAX);

        longest = 0;
        Path file = directory.resolve("snapshot");
        long from = cpuNanos();
        SnapshotWriter snapshot = state.beginSnapshot();
        longest = cpuNanos() - from;
        begin = System.nanoTime();
        CompletableFuture<Void> written = CompletableFuture.runAsync(() -> write(snapshot, file));
        for (int i = 0; !written.isDone(); i = (i + IN_ENTRY) % (KEYS / 2)) {
            apply(state, i);
        }
        written.join();
        tell("ms to write a snapshot meanwhile", millis(begin));
        tell("MB of it", Files.size(file) >> 20);
        tell("µs that an entry took at most meanwhile", longest / 1_000);
        assertThat(slow).as("entries that took too long").isLessThan(SLOW_MAX);

        state = GroupState.empty(1);
        begin = System.nanoTime();
        try (FileChannel in = FileChannel.open(file)) {
            ByteBuffer mapped = in.map(FileChannel.MapMode.READ_ONLY, 0, in.size());
            state =
                    GroupState.restore(
                            (offset, bytesMin) -> mapped.duplicate().position((int) offset).slice(),
                            in.size());
        }
        tell("ms to read it", millis(begin));
        tell("MB of heap then", heapMegabytes());
        assertThat(state.keyCount()).isEqualTo(KEYS);
        Command another = new NumberForCommand(0, false, "public", "s", "another", false);
        assertThat(one(state, another) instanceof Answer.Granted)
                .as("room for another key")
                .isEqualTo(KEYS < StateLimits.KEYS_PER_GROUP_MAX);
    }

    private void apply(GroupState state, int firstKey) {
        List<Command> commands = new ArrayList<>(IN_ENTRY);
        for (int i = firstKey; i < firstKey + IN_ENTRY; i++) {
            commands.add(new NumberForCommand(0, false, "public", "s", "order " + i, false));
        }
        Batch batch = new Batch(state.logTimeMillis() + 1, commands);
        long from = cpuNanos();
        List<Answer> answers = state.apply(batch);
        long took = cpuNanos() - from;
        longest = Math.max(longest, took);
        slow += took > PAUSE_NANOS_MAX ? 1 : 0;
        assertThat(((Answer.Granted) answers.get(0)).first()).isEqualTo(firstKey + 1);
    }

    private static void write(SnapshotWriter snapshot, Path file) {
        try (OutputStream out = Files.newOutputStream(file)) {
            long unused = snapshot.writeTo((bytes, length) -> out.write(bytes, 0, length));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long heapMegabytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
    }

    private static long millis(long since) {
        return (System.nanoTime() - since) / 1_000_000;
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static void tell(String what, long figure) {
        System.out.println("LargeKeysTest: " + figure + " " + what);
    }
}
