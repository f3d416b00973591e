package io.nextval.server.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Map;

/** The estimate of a round trip from its recent samples. */
@Timeout(10)
final class RoundTripsTest {
    private static final long MILLIS = 1_000_000;

    @Test
    void reportsTheShortestSampleOfTheLastFiveSeconds() {
        RoundTrips trips = new RoundTrips();
        trips.answered("n2", 0, 2 * MILLIS);
        trips.answered("n3", 0, 80 * MILLIS);
        trips.answered("n2", 1_000 * MILLIS, 1_300 * MILLIS);

        assertThat(trips.nanosByNode(2_000 * MILLIS))
                .isEqualTo(Map.of("n2", 2 * MILLIS, "n3", 80 * MILLIS));
        assertThat(trips.nanosByNode(6_000 * MILLIS)).isEqualTo(Map.of("n2", 300 * MILLIS));
        assertThat(trips.nanosByNode(7_000 * MILLIS)).isEmpty();
    }
}
