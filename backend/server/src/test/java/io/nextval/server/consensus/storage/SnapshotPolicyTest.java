package io.nextval.server.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
final class SnapshotPolicyTest {
    private static final int ENTRY_BYTES = 90;
    private static final int STATE_BYTES_PER_ENTRY = 55;
    private static final long SLOW_NANOS = 600_000_000;

    /** A state grows to 1 GB, and the timer asks after so many entries. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1_000, Integer.MAX_VALUE})
    @Tag("thorough")
    void neitherTheWritesPerEntryNorTheShareOfTheLogGrowWithTheState(int entriesPerPeriod) {
        long snapshot = 1_000_000;
        long entries = 0;
        long mostWrittenPerEntry = 0;
        long mostExcessLog = 0;
        for (int index = 1; snapshot < 1_000_000_000; index++) {
            entries++;
            mostExcessLog = Math.max(mostExcessLog, entries * ENTRY_BYTES - snapshot / 16);
            if (SnapshotPolicy.isDue(
                    entries,
                    entries * ENTRY_BYTES,
                    SLOW_NANOS,
                    snapshot,
                    index % entriesPerPeriod == 0)) {
                snapshot += entries * STATE_BYTES_PER_ENTRY;
                mostWrittenPerEntry = Math.max(mostWrittenPerEntry, snapshot / entries);
                entries = 0;
            }
        }
        assertThat(mostWrittenPerEntry).isLessThan(3_300);
        assertThat(mostExcessLog).isLessThan(2_000_000);
    }

    @Test
    void onlyTheTimerCompactsAShortLog() {
        assertThat(SnapshotPolicy.isDue(1, 50, SLOW_NANOS, 16_000, true)).isTrue();
        assertThat(SnapshotPolicy.isDue(0, 0, SLOW_NANOS, 0, true)).isFalse();
        assertThat(SnapshotPolicy.isDue(9_999, 50, SLOW_NANOS, 0, false)).isFalse();
    }

    @Test
    void longEntriesCountByTheirLength() {
        assertThat(SnapshotPolicy.isDue(50, 24_000_000, SLOW_NANOS, 400_000_000, false)).isFalse();
        assertThat(SnapshotPolicy.isDue(50, 25_000_000, SLOW_NANOS, 400_000_000, false)).isTrue();
    }

    @Test
    void aLogThatIsQuickToApplyGrowsToTheSizeOfTheSnapshot() {
        long quick = SLOW_NANOS - 1;
        assertThat(SnapshotPolicy.isDue(50, 39_999_999, quick, 40_000_000, false)).isFalse();
        assertThat(SnapshotPolicy.isDue(50, 40_000_000, quick, 40_000_000, false)).isTrue();
        assertThat(SnapshotPolicy.isDue(50, 2_500_000, quick, 40_000_000, true)).isTrue();
    }
}
