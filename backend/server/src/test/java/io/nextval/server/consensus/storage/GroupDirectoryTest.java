package io.nextval.server.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Directories that a crash leaves, which are repaired, and similar ones that have lost entries. */
@Timeout(60)
class GroupDirectoryTest {
    @TempDir Path storage;
    private Path group;
    private Path current;

    @BeforeEach
    void format() throws IOException {
        group = storage.resolve("group");
        current = Files.createDirectories(group.resolve("current"));
        Files.writeString(current.resolve("raft-meta"), "term=2\nvotedFor=\n");
    }

    @Test
    void discardsAnOpenSegmentThatEndsBeforeAnInstalledSnapshot() throws IOException {
        segment("log_0-4", 0, 4);
        segment("log_inprogress_5", 5, 9);
        snapshot("sm", 2, 20);

        assertRepairedTo(List.of());
    }

    /** Version 5b4221f3 rolled the segment at the next append, which then failed. */
    @Test
    void discardsAnEmptySegmentBeforeAnInstalledSnapshot() throws IOException {
        segment("log_0-9", 0, 9);
        segment("log_inprogress_10", 10, 9);
        snapshot("sm", 2, 20);

        assertRepairedTo(List.of());
    }

    @Test
    void keepsTheEntriesAfterTheSnapshotOnlyIfTheLogAgreesWithIt() throws IOException {
        segment("log_0-9", 0, 9);
        segment("log_inprogress_10", 3, 10, 10);
        snapshot("sm", 1, 8);
        assertRepairedTo(List.of(9L, 10L), "log_0-9", "log_inprogress_10");

        Files.delete(group.resolve("sm/snapshot.1_8"));
        snapshot("sm", 2, 8);
        assertRepairedTo(List.of());
    }

    @Test
    void discardsEntriesOfAnEarlierTermThatFollowTheSnapshot() throws IOException {
        segment("log_0-9", 0, 9);
        segment("log_inprogress_10", 10, 11);
        snapshot("sm", 2, 9);
        assertRepairedTo(List.of());
    }

    /** Release 0.3.0 kept entry 9 of term 1 when it installed the snapshot of term 2. */
    @Test
    void keepsWhatWasAcknowledgedAfterAContradictedEntry() throws IOException {
        segment("log_0-9", 0, 9);
        segment("log_inprogress_10", 2, 10, 11);
        snapshot("sm", 2, 9);
        assertRepairedTo(List.of(10L, 11L), "log_inprogress_10");
    }

    @Test
    void discardsAContradictedEntryThatALaterSnapshotHides() throws IOException {
        segment("log_0-9", 0, 9);
        segment("log_inprogress_10", 2, 10, 12);
        snapshot("sm", 2, 11);
        assertRepairedTo(List.of(12L), "log_inprogress_10");
    }

    @Test
    void deletesNothingForADamagedSnapshot() throws IOException {
        segment("log_inprogress_0", 0, 9);
        Files.writeString(snapshot("sm", 1, 9), "damaged");

        assertThatThrownBy(new GroupDirectory(group)::repair).hasMessageContaining("is damaged");
        assertThat(current.resolve("log_inprogress_0")).exists();
    }

    @Test
    void completesTheInstallationOfASnapshotWithItsConfiguration() throws IOException {
        snapshot("sm", 1, 3);
        snapshot("tmp/snapshot-a", 2, 20);
        Files.writeString(snapshot("tmp/snapshot-b", 2, 30), "never synced");
        Files.write(current.resolve("raft-meta.conf"), configuration(0));
        Files.write(current.resolve("received-20.conf"), configuration(15));
        Files.write(current.resolve("received-30.conf"), configuration(25));
        segment("log_inprogress_21", 2, 21, 22);

        assertRepairedTo(List.of(21L, 22L), "log_inprogress_21");
        assertThat(group.resolve("sm/snapshot.2_20")).exists();
        assertThat(current.resolve("raft-meta.conf")).hasBinaryContent(configuration(15));
        assertThat(current).isDirectoryNotContaining("glob:**/received-*");
    }

    @Test
    void discardsSegmentsBeforeAGapOnlyIfTheSnapshotCoversIt() throws IOException {
        segment("log_0-4", 0, 4);
        segment("log_inprogress_10", 10, 11);
        snapshot("sm", 1, 8);
        assertRefused();

        snapshot("sm", 1, 9);
        assertRepairedTo(List.of(10L, 11L), "log_inprogress_10");
    }

    @Test
    void closesASegmentWhoseRenameWasLost() throws IOException {
        segment("log_inprogress_0", 0, 1);
        segment("log_inprogress_2", 2, 2);

        assertRepairedTo(List.of(0L, 1L, 2L), "log_0-1", "log_inprogress_2");
    }

    @Test
    void completesAnInterruptedTruncationButRefusesASegmentThatLostItsEnd() throws IOException {
        segment("log_0-9", 0, 1);
        segment("log_inprogress_10", 10, 9);
        assertRefused();

        Files.delete(current.resolve("log_inprogress_10"));
        assertRepairedTo(List.of(0L, 1L), "log_0-1");
    }

    @Test
    void removesAGroupWhoseCreationWasInterruptedButNoneThatHasALog() throws IOException {
        Files.delete(current.resolve("raft-meta"));
        segment("log_inprogress_0", 0, 1);
        assertRefused();

        Files.delete(current.resolve("log_inprogress_0"));
        new GroupDirectory(group).repair();
        assertThat(group).doesNotExist();
    }

    @Test
    void searchesPastADamagedSegmentOnlyIfTheSnapshotCoversIt() throws IOException {
        segment("log_0-4", 0, 4);
        Files.writeString(current.resolve("log_5-9"), "this is not a log segment");
        segment("log_inprogress_10", 10, 11);
        snapshot("sm", 1, 8);
        assertThatThrownBy(() -> lastEntryBefore(10)).hasMessageContaining("log_5-9");

        snapshot("sm", 1, 9);
        assertThat(lastEntryBefore(10).getIndex()).isEqualTo(4);
    }

    private LogEntryProto lastEntryBefore(long index) throws IOException {
        StoredLog log = new GroupDirectory(group).log();
        return Objects.requireNonNull(log.findLast(entry -> entry.getIndex() < index));
    }

    /** The log reads the same before and after the repair. */
    private void assertRepairedTo(List<Long> indexes, String... segments) throws IOException {
        assertThat(read()).isEqualTo(indexes);
        new GroupDirectory(group).repair();
        assertThat(read()).isEqualTo(indexes);
        try (Stream<Path> files = Files.list(current)) {
            assertThat(files.map(f -> "" + f.getFileName()).filter(n -> n.startsWith("log_")))
                    .containsExactlyInAnyOrder(segments);
        }
    }

    private void assertRefused() throws IOException {
        assertThat(new GroupDirectory(group).whole()).isFalse();
        assertThatThrownBy(new GroupDirectory(group)::repair)
                .hasMessageContaining("has lost its log");
    }

    private List<Long> read() throws IOException {
        GroupDirectory stored = new GroupDirectory(group);
        assertThat(stored.whole()).isTrue();
        List<Long> indexes = new ArrayList<>();
        stored.log().read(entry -> indexes.add(entry.getIndex()));
        return indexes;
    }

    private void segment(String name, int first, int last) throws IOException {
        segment(name, 1, first, last);
    }

    private void segment(String name, long term, int first, int last) throws IOException {
        int[] sizes = IntStream.rangeClosed(first, last).map(index -> 30).toArray();
        WrittenSegment.write(current.resolve(name), term, first, sizes);
    }

    private Path snapshot(String directory, long term, long index) throws IOException {
        Path file = Files.createDirectories(group.resolve(directory));
        file = Files.writeString(file.resolve("snapshot." + term + "_" + index), "state");
        MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        return file;
    }

    private static byte[] configuration(long index) {
        return LogEntryProto.newBuilder().setTerm(1).setIndex(index).build().toByteArray();
    }
}
