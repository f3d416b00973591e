package io.nextval.server.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Segments as Ratis writes them, with sectors that were never written or bytes that are wrong. */
@Timeout(120)
class SegmentScanTest {
    private static final int SECTOR = 512;
    private static final long FIRST = 1_000_000;
    private static final int[] SIZES = {30, 700, 41, 1_500, 2_500, 20};

    @TempDir Path directory;

    @Test
    void findsEveryEntryOfAnIntactSegment() throws IOException {
        WrittenSegment log = write(SIZES);

        assertThat(scan(log.bytes())).isEqualTo(new SegmentScan(6, log.end(), 3, false));
    }

    @Test
    void endsBeforeTheFirstEntryThatLacksASector() throws IOException {
        WrittenSegment log = write(SIZES);
        for (int sector = SECTOR; sector < log.end(); sector += SECTOR) {
            byte[] torn = log.bytes();
            Arrays.fill(torn, sector, sector + SECTOR, (byte) 0);

            assertThat(scan(torn).bytes()).as("sector %d", sector).isEqualTo(log.entryAt(sector));
            assertThat(scan(torn).torn()).isTrue();
        }
    }

    /** The sector boundary falls on each byte of the second entry in turn, its header included. */
    @Test
    void endsBeforeAnEntryThatIsTornAtAnyByte() throws IOException {
        for (int size = 250; size < 480; size++) {
            WrittenSegment log = write(size, 200, 900);
            int start = log.entryAt(SECTOR);
            byte[] firstOnly = log.bytes();
            Arrays.fill(firstOnly, SECTOR, firstOnly.length, (byte) 0);
            byte[] withHole = log.bytes();
            Arrays.fill(withHole, SECTOR, 2 * SECTOR, (byte) 0);
            byte[] withoutStart = log.bytes();
            Arrays.fill(withoutStart, start, SECTOR, (byte) 0);

            assertThat(scan(firstOnly).bytes()).as("entry at %d", start).isEqualTo(start);
            assertThat(scan(withHole).bytes()).as("entry at %d", start).isEqualTo(start);
            if (start < SECTOR) {
                assertThat(scan(withoutStart).bytes()).as("entry at %d", start).isEqualTo(start);
            }
        }
    }

    /** As when the disk was full. */
    @Test
    void endsBeforeAnEntryThatTheEndOfTheFileCutsShort() throws IOException {
        WrittenSegment log = write(30, 700);
        for (int length = 8; length < log.end(); length++) {
            assertThat(scan(Arrays.copyOf(log.bytes(), length)).bytes())
                    .isEqualTo(log.entryAt(length));
        }
    }

    /** Without padding, Ratis would take a length that is too large for the end of the log. */
    @Test
    @Tag("thorough")
    void refusesEveryCorruptByteWithAndWithoutPadding() throws IOException {
        WrittenSegment log = write(30, 700, 41, 20);
        for (int length : new int[] {log.bytes().length, log.end()}) {
            for (int at = 0; at < log.end(); at++) {
                for (int bits : new int[] {0x01, 0x40, 0x80, 0xFF}) {
                    byte[] corrupt = Arrays.copyOf(log.bytes(), length);
                    corrupt[at] ^= (byte) bits;

                    assertThatThrownBy(() -> scan(corrupt), "byte %d ^ %d", at, bits)
                            .hasMessageContaining("is corrupt at byte");
                }
            }
        }
    }

    @Test
    void refusesASectorOfZerosThatMoreThanOneBatchFollows() throws IOException {
        WrittenSegment log = write(IntStream.generate(() -> 30).limit(200).toArray());
        for (int sector = 0; sector <= 4 * SECTOR; sector += SECTOR) {
            byte[] corrupt = log.bytes();
            Arrays.fill(corrupt, sector, sector + SECTOR, (byte) 0);

            assertThatThrownBy(() -> scan(corrupt)).hasMessageContaining("is corrupt at byte");
        }
    }

    private WrittenSegment write(int... sizes) throws IOException {
        return WrittenSegment.write(directory.resolve("written"), 3, FIRST, sizes);
    }

    private SegmentScan scan(byte[] bytes) throws IOException {
        return SegmentScan.of(Files.write(directory.resolve("log"), bytes), FIRST, Long.MAX_VALUE);
    }
}
