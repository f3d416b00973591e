package io.nextval.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientLimits;
import io.nextval.client.settings.Endpoint;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** When the attempts of a race start. */
@Timeout(60)
class RaceTest {
    /**
     * The delay that docs/internals/protocol.md specifies, deliberately not taken from the code.
     */
    private static final long STAGGER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int HOSTS = 5;

    private final List<Long> starts = new CopyOnWriteArrayList<>();
    private final CountDownLatch released = new CountDownLatch(1);

    private Link block(Endpoint endpoint, InetAddress address, ConnectAttempt attempt)
            throws IOException {
        starts.add(System.nanoTime());
        try {
            released.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IOException("in vain");
    }

    @Test
    void staggersAttemptsWhileEarlierOnesArePending() {
        List<Endpoint> hosts =
                IntStream.rangeClosed(1, HOSTS).mapToObj(i -> new Endpoint("h" + i, i)).toList();
        long begin = System.nanoTime();
        Race race =
                Race.start(
                        hosts,
                        (host, deadline) -> List.of(InetAddress.getLoopbackAddress()),
                        this::block,
                        link -> {},
                        ClientLimits.CONNECTING_PATIENCE_NANOS,
                        begin + TimeUnit.MINUTES.toNanos(10));
        await().atMost(Duration.ofSeconds(20)).until(() -> starts.size() == HOSTS);
        for (int i = 0; i < HOSTS; i++) {
            assertThat(starts.get(i) - begin).isGreaterThanOrEqualTo(i * STAGGER_NANOS);
        }
        assertThat(race.isOver()).isFalse();
        released.countDown();
        assertThatThrownBy(() -> race.await(begin + TimeUnit.MINUTES.toNanos(1)))
                .hasMessageContaining("h1:1 in vain")
                .hasMessageContaining("h5:5 in vain");
    }
}
