package io.nextval.server.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.state.GroupState;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** The snapshots of all formats are read alike through windows of any size. */
@Timeout(60)
final class SnapshotWindowsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 64})
    void restoresTheSameStateThroughTinyWindows(int windowBytes) throws IOException {
        List<byte[]> bodies = SnapshotReaderFuzzTest.snapshots();
        assertThat(bodies).isNotEmpty();
        for (byte[] body : bodies) {
            byte[] whole = Arrays.copyOf(body, body.length + SnapshotFormat.CHECKSUM_BYTES);
            ByteBuffer.wrap(whole).putInt(body.length, SnapshotFormat.checksum(body, body.length));

            GroupState state =
                    GroupState.restore(
                            (offset, bytesMin) -> {
                                int from = (int) offset;
                                int to = from + Math.max(windowBytes, bytesMin);
                                return ByteBuffer.wrap(
                                        Arrays.copyOfRange(
                                                whole, from, Math.min(to, whole.length)));
                            },
                            whole.length);

            assertThat(state.snapshot()).isEqualTo(GroupState.restore(whole).snapshot());
        }
    }
}
