package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.snapshot.SnapshotFormatException;
import io.nextval.server.state.value.Answer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

@Timeout(60)
public class SnapshotTest {

    /** The histories whose log entries, answers and snapshot are kept in a file of this name. */
    public static List<Arguments> kept() {
        return List.of(
                arguments("sequencer-tickets.txt", GoldenHistory.sequencer(), 5),
                arguments("catalog-nodes.txt", GoldenHistory.catalog(), 5),
                arguments("sequencer-tasks.txt", GoldenTasks.sequencer(), 5),
                arguments("catalog-tasks.txt", GoldenTasks.catalog(), 5),
                arguments("sequencer-access.txt", GoldenAccess.sequencer(), 5),
                arguments("catalog-access.txt", GoldenAccess.catalog(), 5),
                arguments("sequencer-grants.txt", GoldenGrants.sequencer(), 5),
                arguments("catalog-grants.txt", GoldenGrants.catalog(), 5),
                arguments("sequencer-blocks.txt", GoldenBlocks.sequencer(), 5),
                arguments("catalog-blocks.txt", GoldenBlocks.catalog(), 5),
                arguments("sequencer-databases.txt", GoldenDatabases.sequencer(), 6),
                arguments("catalog-members.txt", GoldenMembers.catalog(), 7),
                arguments("sequencer-drops.txt", GoldenDrops.sequencer(), 7),
                arguments("sequencer-counters.txt", GoldenCounters.sequencer(), 9));
    }

    private static int group(String file) {
        return file.startsWith("catalog") ? GroupState.CATALOG_GROUP : 1;
    }

    @ParameterizedTest
    @MethodSource("kept")
    void writesTheGoldenFiles(String file, List<Batch> history) throws IOException {
        assertThat(GoldenHistory.describe(GroupState.empty(group(file)), history))
                .isEqualTo(golden(file));
    }

    @ParameterizedTest
    @MethodSource("kept")
    void readsTheGoldenFiles(String file, List<Batch> history, int version) throws IOException {
        List<String> lines = golden(file);
        GroupState replayed = GroupState.empty(group(file));
        for (byte[] entry : GoldenHistory.bytesOf("entry", lines)) {
            replayed.apply(BatchCodec.decode(ByteBuffer.wrap(entry)));
        }
        byte[] kept = GoldenHistory.bytesOf("snapshot", lines).get(0);
        GroupState restored = GroupState.restore(kept);

        assertThat(kept[4]).isEqualTo((byte) version);
        assertThat(replayed.snapshot()).isEqualTo(kept);
        assertThat(restored.snapshot()).isEqualTo(kept);
        assertThat(restored.group()).isEqualTo(group(file));
        assertThat(restored.logTimeMillis()).isEqualTo(replayed.logTimeMillis());
        assertThat(restored.appliedEntries()).isEqualTo(history.size());
        assertThat(restored.nodes()).isEqualTo(replayed.nodes());
        assertThat(restored.knownNodes()).isEqualTo(replayed.knownNodes());
        assertThat(restored.replicasSetting()).isEqualTo(replayed.replicasSetting());
        assertThat(restored.slots()).isEqualTo(replayed.slots());
        assertThat(restored.ownedSlots()).isEqualTo(replayed.ownedSlots());
        assertThat(restored.schemas()).isEqualTo(replayed.schemas());
        assertThat(restored.sequenceInfos())
                .containsExactlyInAnyOrderElementsOf(replayed.sequenceInfos());
        assertThat(restored.users()).isEqualTo(replayed.users());
        assertThat(restored.currentTask()).isEqualTo(replayed.currentTask());
    }

    @Test
    void answersRetriedTicketsAfterRestore() throws IOException {
        byte[] kept = GoldenHistory.bytesOf("snapshot", golden("sequencer-tickets.txt")).get(0);
        GroupState original = GroupState.empty(1);
        List<Answer> answers = List.of();
        Batch last = new Batch(0, List.of());
        for (Batch batch : GoldenHistory.sequencer().subList(0, 5)) {
            last = batch;
            answers = original.apply(batch);
        }

        assertThat(GroupState.restore(kept).apply(last)).isEqualTo(answers);
    }

    @Test
    void reportsTheProblemWithASnapshot() {
        byte[] snapshot = GroupState.empty(3).snapshot();
        assertRefused(new byte[4], "snapshot: 4 bytes are too few");

        byte[] other = snapshot.clone();
        other[0] = 'X';
        assertRefused(other, "snapshot: no \"NXVS\" at byte 4");

        byte[] newer = snapshot.clone();
        newer[4] = 15;
        assertRefused(
                newer,
                "snapshot: its format version 15 is newer than what this node reads (5 to 14), so a"
                        + " newer version of Nextval wrote it: use that version");

        byte[] older = snapshot.clone();
        older[4] = 4;
        assertRefused(
                older,
                "snapshot: its format version 4 is older than what this node reads (5 to 14), so a"
                        + " build before the first release wrote it: use that build with this data directory, or create its sequences in a new cluster, each with START"
                        + " beyond its last value");

        byte[] damaged = snapshot.clone();
        damaged[6] ^= 1;
        assertRefused(damaged, "snapshot: damaged: the checksum of its 40 bytes is ");
        assertRefused(Arrays.copyOf(snapshot, 39), "snapshot: damaged: the checksum of its 39");

        byte[] longer = Arrays.copyOf(snapshot, 41);
        ByteBuffer.wrap(longer).putInt(37, SnapshotFormat.checksum(longer, 37));
        assertRefused(longer, "snapshot: 1 bytes too many at byte 36");
    }

    private static void assertRefused(byte[] snapshot, String message) {
        assertThatThrownBy(() -> GroupState.restore(snapshot))
                .isInstanceOf(SnapshotFormatException.class)
                .hasMessageStartingWith(message);
    }

    private static List<String> golden(String file) throws IOException {
        try (InputStream in = SnapshotTest.class.getResourceAsStream(file)) {
            byte[] bytes = Objects.requireNonNull(in, file).readAllBytes();
            String text = new String(bytes, StandardCharsets.UTF_8);
            return text.lines().filter(line -> !line.startsWith("#")).toList();
        }
    }
}
