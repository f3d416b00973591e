package io.nextval.server.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Target;
import io.nextval.server.instruments.GroupMeters;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;

import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Saves a state of some megabytes on a disk whose size the test sets. */
@Timeout(60)
final class SnapshotSaverTest {
    private static final long MIB = 1 << 20;
    private static final SequenceDefinition PLAIN =
            TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);

    private final GroupState state = GroupState.empty(1);
    private final GroupMeters meters = new GroupMeters(1);
    private final SnapshotFiles files = new SnapshotFiles(unused -> freeBytes());
    private final SnapshotSaver saver = new SnapshotSaver(files, meters, Runnable::run, this::now);

    @TempDir Path directory;
    private long diskBytes = 1_000 * MIB;
    private long mostUsedBytes;
    private long nowNanos;

    @BeforeEach
    void createSequences() throws IOException {
        try (RaftStorage storage =
                RaftStorage.newBuilder()
                        .setDirectory(directory.toFile())
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                        .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                        .build()) {
            storage.initialize();
            files.init(storage);
        }
        state.apply(new Batch(1, List.of(new AdoptSlotsCommand(0, 4095))));
        for (int task = 1; task <= 40; task++) {
            List<NewSequence> sequences = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                String name = "s".repeat(50) + task + "_" + i;
                sequences.add(new NewSequence(new Target("public", name), 0, PLAIN));
            }
            CreateStepCommand step = new CreateStepCommand(task, false, 0, sequences);
            state.apply(new Batch(1, List.of(step, step.finished())));
        }
    }

    @Test
    void aSnapshotOfUnknownSizeStopsBeforeTheDiskIsFullAndIsDeleted() {
        diskBytes = 6 * MIB;

        saver.save(state, TermIndex.valueOf(1, 50));

        assertThat(meters.snapshotFailures()).isEqualTo(1);
        assertThat(mostUsedBytes).isBetween(MIB, 2 * MIB);
        assertThat(usedBytes()).isZero();
        assertThat(saver.index()).isNegative();
    }

    @Test
    void aSnapshotThatCannotFitIsNotBegunUntilThereIsSpace() {
        saver.save(state, TermIndex.valueOf(1, 50));
        long first = usedBytes();
        diskBytes = 2 * first + 3 * MIB;

        saver.save(state, TermIndex.valueOf(1, 60));
        assertThat(meters.snapshotFailures()).isEqualTo(1);
        assertThat(mostUsedBytes).isEqualTo(first);
        assertThat(saver.isDue(state, 60, false)).isFalse();

        diskBytes += 2 * MIB;
        nowNanos += SnapshotSaver.RETRY_NANOS;
        assertThat(saver.isDue(state, 60, false)).isTrue();
        saver.save(state, TermIndex.valueOf(1, 60));
        assertThat(saver.index()).isEqualTo(60);
        assertThat(saver.isDue(state, 60, false)).isFalse();
    }

    @Test
    void theOlderSnapshotMakesRoomForTheNextAttempt() throws IOException {
        saver.save(state, TermIndex.valueOf(1, 50));
        long one = usedBytes();
        saver.save(state, TermIndex.valueOf(1, 60));
        diskBytes = 2 * one + 5 * MIB;

        saver.save(state, TermIndex.valueOf(1, 70));
        assertThat(usedBytes()).isEqualTo(one);
        assertThat(files.load()).extracting(loaded -> loaded.at().getIndex()).isEqualTo(60L);

        nowNanos += SnapshotSaver.RETRY_NANOS;
        saver.save(state, TermIndex.valueOf(1, 70));
        assertThat(saver.index()).isEqualTo(70);
    }

    private long now() {
        return nowNanos;
    }

    private long freeBytes() {
        long used = usedBytes();
        mostUsedBytes = Math.max(mostUsedBytes, used);
        return diskBytes - used;
    }

    private long usedBytes() {
        return Arrays.stream(directory.resolve("sm").toFile().listFiles())
                .mapToLong(File::length)
                .sum();
    }
}
