package io.nextval.server.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotWriter;

import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

@Timeout(30)
class SnapshotFilesTest {
    private static final TermIndex OLDER = TermIndex.valueOf(1, 10);
    private static final TermIndex NEWER = TermIndex.valueOf(2, 20);

    @TempDir Path directory;

    private static SnapshotWriter state() {
        return GroupState.empty(1).beginSnapshot();
    }

    @Test
    void loadsWhatItWroteLast() throws IOException {
        SnapshotFiles files = open(RaftStorage.StartupOption.FORMAT);
        assertThat(files.load()).isNull();
        files.write(state(), OLDER);
        files.write(state(), NEWER);

        assertThat(Objects.requireNonNull(reopened().load()).at()).isEqualTo(NEWER);
    }

    /**
     * Ratis calls this for each request from a leader, and its own search fails if it races with
     * the first save.
     */
    @Test
    void reportsTheLatestSnapshotWithoutListingTheDirectory() throws IOException {
        SnapshotFiles files = open(RaftStorage.StartupOption.FORMAT);
        reopened().write(state(), OLDER);
        assertThat(files.getLatestSnapshot()).isNull();

        assertThat(files.load()).isNotNull();
        assertThat(Objects.requireNonNull(files.getLatestSnapshot()).getTermIndex())
                .isEqualTo(OLDER);
        files.write(state(), NEWER);
        assertThat(Objects.requireNonNull(files.getLatestSnapshot()).getTermIndex())
                .isEqualTo(NEWER);
    }

    @Test
    void refusesASnapshotWithAFlippedByteAndNamesIt() throws IOException {
        SnapshotFiles files = open(RaftStorage.StartupOption.FORMAT);
        files.write(state(), OLDER);
        Path file = files.getSnapshotFile(OLDER.getTerm(), OLDER.getIndex()).toPath();
        byte[] damaged = GroupState.empty(1).snapshot();
        damaged[damaged.length / 2] ^= 1;
        Files.write(file, damaged);

        assertThatThrownBy(reopened()::load)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the snapshot " + file + " is damaged");
    }

    /** As after a kill between the two files: nothing relies on that snapshot yet. */
    @Test
    void ignoresASnapshotWhoseChecksumWasNeverWritten() throws IOException {
        SnapshotFiles files = open(RaftStorage.StartupOption.FORMAT);
        Path checksum =
                MD5FileUtil.getDigestFileForFile(
                                files.getSnapshotFile(OLDER.getTerm(), OLDER.getIndex()))
                        .toPath();
        Path obstacle = Files.createDirectories(checksum.resolve("obstacle"));
        assertThatThrownBy(() -> files.write(state(), OLDER)).isInstanceOf(IOException.class);
        Files.delete(obstacle);
        Files.delete(checksum);

        assertThat(reopened().load()).isNull();
        reopened().write(state(), OLDER);
        assertThat(Objects.requireNonNull(reopened().load()).at()).isEqualTo(OLDER);
    }

    @Test
    void deletesWhatItHasWrittenOfASnapshotThatFails() throws IOException {
        SnapshotFiles files = open(RaftStorage.StartupOption.FORMAT);
        File file = files.getSnapshotFile(OLDER.getTerm(), OLDER.getIndex());
        Files.createDirectories(
                MD5FileUtil.getDigestFileForFile(file).toPath().resolve("obstacle"));

        assertThatThrownBy(() -> files.write(state(), OLDER)).isInstanceOf(IOException.class);

        assertThat(Path.of(file + ".tmp")).doesNotExist();
    }

    @Test
    void removesTheFilesOfAnInterruptedTransferOrSave() throws IOException {
        open(RaftStorage.StartupOption.FORMAT).write(state(), OLDER);
        Path group = directory.resolve("group");
        Path part = group.resolve("tmp/snapshot-" + UUID.randomUUID() + "/snapshot.2_20");
        Files.createDirectories(part.getParent());
        Files.writeString(part, "half");
        Path killed = Files.writeString(group.resolve("sm/snapshot.2_20.tmp"), "half");
        Path replaced = Files.createDirectory(group.resolve("sm.tmp20250101"));

        assertThat(Objects.requireNonNull(reopened().load()).at()).isEqualTo(OLDER);
        assertThat(part.getParent()).doesNotExist();
        assertThat(killed).doesNotExist();
        assertThat(replaced).doesNotExist();
    }

    /** Ratis cleans up on another thread than the one that saves. */
    @Test
    void cleaningUpLeavesTheChecksumOfASnapshotThatIsBeingSaved() throws Exception {
        SnapshotFiles files = open(RaftStorage.StartupOption.FORMAT);
        SnapshotRetentionPolicy two =
                new SnapshotRetentionPolicy() {
                    @Override
                    public int getNumSnapshotsRetained() {
                        return 2;
                    }
                };
        AtomicBoolean saved = new AtomicBoolean();
        CompletableFuture<Void> cleaning =
                CompletableFuture.runAsync(
                        () -> {
                            while (!saved.get()) {
                                assertThatCode(() -> files.cleanupOldSnapshots(two))
                                        .doesNotThrowAnyException();
                            }
                        });
        try {
            for (int index = 1; index <= 200; index++) {
                files.write(state(), TermIndex.valueOf(1, index));
                assertThat(MD5FileUtil.readStoredMd5ForFile(files.getSnapshotFile(1, index)))
                        .as("checksum of snapshot %d", index)
                        .isNotNull();
            }
        } finally {
            saved.set(true);
        }
        cleaning.get(20, TimeUnit.SECONDS);
    }

    private SnapshotFiles reopened() throws IOException {
        return open(RaftStorage.StartupOption.RECOVER);
    }

    private SnapshotFiles open(RaftStorage.StartupOption option) throws IOException {
        SnapshotFiles files = new SnapshotFiles();
        try (RaftStorage group =
                RaftStorage.newBuilder()
                        .setDirectory(directory.resolve("group").toFile())
                        .setOption(option)
                        .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                        .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                        .build()) {
            group.initialize();
            files.init(group);
        }
        return files;
    }
}
