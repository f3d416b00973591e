package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** HTTP calls to the last of three nodes, after the quorum is lost. */
@Tag("thorough")
@Timeout(240)
@Tag("nightly")
final class LostMajorityIT {
    private static final int CALLERS = 400;
    private static final String NEXT = "/v1/sequences/builds/next";

    @TempDir Path directory;

    @Test
    void callsFailWithAnErrorAndDoNotBlockOtherRequests() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(directory)) {
            HttpCaller caller = new HttpCaller("http://" + nodes.node(1).httpAddress());
            Description description = new Description(caller.call("GET", "/openapi.yaml").body());
            assertThat(caller.call("PUT", "/v1/sequences/builds").statusCode()).isEqualTo(201);
            assertThat(caller.call("POST", NEXT).body()).isEqualTo("1\n");
            nodes.node(2).close();
            List<CompletableFuture<HttpResponse<String>>> calls =
                    callsDuring(caller, nodes.node(3)::close);

            for (int i = 0; i < CALLERS; i++) {
                calls.add(caller.begin("POST", NEXT));
            }
            long begun = System.nanoTime();
            assertThat(caller.call("GET", "/health/live").statusCode()).isEqualTo(200);
            assertThat(caller.call("GET", "/").statusCode()).isEqualTo(200);
            assertThat(caller.call("GET", "/metrics").statusCode()).isEqualTo(200);
            assertThat(System.nanoTime() - begun)
                    .as("health, the page and metrics wait for no call")
                    .isLessThan(
                            TimeUnit.MILLISECONDS.toNanos(ServerLimits.HTTP_CALL_MILLIS.value()));

            int unknown = 0;
            for (CompletableFuture<HttpResponse<String>> each : calls) {
                HttpResponse<String> answer = each.get(Timeouts.seconds(60), TimeUnit.SECONDS);
                description.check("POST", answer);
                if (answer.statusCode() == 200) {
                    continue; // before the majority was lost
                }
                assertThat(answer.statusCode()).as(answer.body()).isIn(503, 504);
                assertThat(answer.body()).doesNotContain("too many API requests");
                if (answer.statusCode() == 504) {
                    assertThat(answer.body()).contains("outcome unknown", "Idempotency-Key");
                    unknown++;
                }
            }
            assertThat(unknown).isPositive();
        }
    }

    /** Some of the calls reach the last node's log, and wait there for a quorum. */
    private static List<CompletableFuture<HttpResponse<String>>> callsDuring(
            HttpCaller caller, Runnable work) throws InterruptedException {
        List<CompletableFuture<HttpResponse<String>>> calls = new ArrayList<>();
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        var unused =
                thread.scheduleAtFixedRate(
                        () -> calls.add(caller.begin("POST", NEXT)), 0, 50, TimeUnit.MILLISECONDS);
        work.run();
        thread.shutdown();
        assertThat(thread.awaitTermination(Timeouts.seconds(10), TimeUnit.SECONDS)).isTrue();
        return calls;
    }
}
