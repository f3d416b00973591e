package io.nextval.server.endpoint.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** The threads for what blocks, without a node. */
@Timeout(60)
final class GatewayTest {

    @Test
    void refusesWorkBeyondWhatMayRunAndWait() throws Exception {
        int running = ServerLimits.GATEWAY_CALLS.asInt();
        int all = running + ServerLimits.GATEWAY_CALLS_WAITING.asInt();
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger begun = new AtomicInteger();
        try (Gateway gateway = new Gateway(new HostPort("127.0.0.1", 1), ServerTls.OFF)) {
            List<CompletableFuture<Integer>> taken = new ArrayList<>();
            for (int i = 0; i < all; i++) {
                taken.add(
                        gateway.run(
                                60_000,
                                () -> {
                                    int number = begun.incrementAndGet();
                                    end.await();
                                    return number;
                                }));
            }
            assertThatThrownBy(() -> gateway.run(60_000, () -> 0).get())
                    .hasCauseInstanceOf(SQLException.class)
                    .hasMessageContaining("too many statements are queued");
            assertThat(begun.get()).isLessThanOrEqualTo(running);
            end.countDown();
            CompletableFuture.allOf(taken.toArray(new CompletableFuture<?>[0])).get();
            assertThat(begun.get()).isEqualTo(all);
        }
    }
}
