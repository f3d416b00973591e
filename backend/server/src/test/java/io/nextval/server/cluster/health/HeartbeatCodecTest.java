package io.nextval.server.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nextval.server.cluster.health.HeartbeatCodec.Timed;
import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.Set;

@Timeout(30)
final class HeartbeatCodecTest {
    private static final Heartbeat SAMPLE =
            Heartbeat.builder(4, 1 << 20)
                    .connectivity(Heartbeat.Connectivity.PARTIAL)
                    .slowDisk(true)
                    .warm(true)
                    .ready(Set.of(2))
                    .reachesMajority(true)
                    .serving(Set.of("n2"))
                    .processors(new ProcessorUse(90, 40, 55))
                    .build();
    private static final byte[] BYTES = {
        4, -128, -128, 64, 0, 1, 1, 1, 0, 1, 2, 1, 1, 2, 'n', '2', 0, 90, 40, 55, 14
    };

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Test
    void keepsItsFormatAndIgnoresTheFieldsOfLaterVersions() {
        assertThat(HeartbeatCodec.encode(SAMPLE, 7)).isEqualTo(text(BYTES));
        assertThat(HeartbeatCodec.decode(text(Arrays.copyOf(BYTES, BYTES.length + 9))))
                .isEqualTo(new Timed(SAMPLE, 7));
    }

    @Test
    void decodesOrRefusesDamagedBytes() {
        Random random = new Random(Seed.next("HeartbeatCodecTest"));
        for (int run = 0; run < 20_000; run++) {
            byte[] bytes = Arrays.copyOf(BYTES, 1 + random.nextInt(2 * BYTES.length));
            for (int damage = random.nextInt(4); damage > 0; damage--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            Timed[] decoded = {new Timed(SAMPLE, 7)};
            Throwable refusal =
                    catchThrowable(() -> decoded[0] = HeartbeatCodec.decode(text(bytes)));

            assertThat(refusal == null || refusal instanceof IllegalArgumentException)
                    .as("%s", refusal)
                    .isTrue();
            assertThat(
                            HeartbeatCodec.decode(
                                    HeartbeatCodec.encode(
                                            decoded[0].heartbeat(), decoded[0].wallMillis())))
                    .isEqualTo(decoded[0]);
        }
    }
}
