package io.nextval.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.client.calls.ScriptedCluster;
import io.nextval.client.calls.ScriptedNode;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.wire.Compile;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

@Timeout(120)
final class ClusterHealthTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Failure REFUSAL = new Failure("0A000", Retry.NEVER, "no views", "", "", 0);

    @Test
    void answersWhileTheNodeIsPausedAndRunsOneCheckForAllCallers() {
        try (ScriptedCluster cluster = new ScriptedCluster(1)) {
            cluster.node(0).pause();
            String url = cluster.url() + "?loginTimeout=600&connectTimeout=600000";
            ClusterHealth health = ClusterHealth.of(url, null, null);

            List<CompletableFuture<String>> calls =
                    Stream.generate(() -> ask(health)).limit(8).toList();

            for (CompletableFuture<String> call : calls) {
                assertThat(call)
                        .succeedsWithin(PATIENCE)
                        .isEqualTo("the cluster has not answered within 1850 ms");
            }
            await().atMost(PATIENCE).until(() -> runningChecks() == 1);
            cluster.node(0).close();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(health.problem()).contains("08001"));
        }
    }

    @Test
    void warmsUpBeforeTheFirstCall() {
        try (ScriptedCluster cluster = new ScriptedCluster(1)) {
            ScriptedNode node = cluster.node(0);
            node.script(request -> request instanceof Compile ? new Say(REFUSAL) : new Obey());

            var unused = ClusterHealth.of(cluster.url() + "?loginTimeout=600", null, null);

            await().atMost(PATIENCE).until(() -> !node.requests(Compile.class).isEmpty());
        }
    }

    private static CompletableFuture<String> ask(ClusterHealth health) {
        return CompletableFuture.supplyAsync(
                () -> String.valueOf(health.problem()), task -> new Thread(task).start());
    }

    private static long runningChecks() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("nextval-health"))
                .count();
    }
}
