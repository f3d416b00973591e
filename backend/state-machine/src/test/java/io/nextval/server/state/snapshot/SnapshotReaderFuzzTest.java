package io.nextval.server.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import io.nextval.fuzz.Allocation;
import io.nextval.fuzz.FuzzSeeds;
import io.nextval.server.state.GoldenHistory;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SnapshotTest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A snapshot with a correct checksum either round-trips exactly or is refused. Inputs are snapshots
 * without their checksums.
 */
@Timeout(30)
class SnapshotReaderFuzzTest {
    /** Allowance per input byte, because each client's answer window is allocated in full. */
    private static final int BYTES_EACH = 2_000;

    static List<byte[]> snapshots() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Arguments kept : SnapshotTest.kept()) {
            List<String> lines = golden((String) kept.get()[0]);
            for (byte[] whole : GoldenHistory.bytesOf("snapshot", lines)) {
                int body = whole.length - SnapshotFormat.CHECKSUM_BYTES;
                seeds.add(Arrays.copyOf(whole, body));
            }
        }
        return seeds;
    }

    private static List<String> golden(String file) throws IOException {
        try (InputStream in = GoldenHistory.class.getResourceAsStream(file)) {
            byte[] bytes = Objects.requireNonNull(in, file).readAllBytes();
            return new String(bytes, StandardCharsets.UTF_8).lines().toList();
        }
    }

    @MethodSource("snapshots")
    @FuzzTest
    void snapshotsAreRestoredOrRefused(byte[] body) {
        byte[] snapshot = Arrays.copyOf(body, body.length + SnapshotFormat.CHECKSUM_BYTES);
        int checksum = SnapshotFormat.checksum(snapshot, body.length);
        ByteBuffer.wrap(snapshot).putInt(body.length, checksum);
        Allocation.bounded(snapshot, BYTES_EACH, () -> restoreOrRefuse(snapshot));
    }

    @Test
    void damagedSnapshotsAreRestoredOrRefused() throws Exception {
        FuzzSeeds.damaged(snapshots(), 3_000, this::snapshotsAreRestoredOrRefused);
    }

    private static void restoreOrRefuse(byte[] snapshot) {
        GroupState state;
        try {
            state = GroupState.restore(snapshot);
        } catch (SnapshotFormatException e) {
            assertThat(e).hasMessageStartingWith("snapshot: ");
            return;
        }
        assertThat(state.snapshot()).isEqualTo(snapshot);
    }
}
