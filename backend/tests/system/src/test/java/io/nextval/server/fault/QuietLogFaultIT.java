package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The log of a healthy cluster has no warnings. */
@Timeout(480)
@Tag("thorough")
@Tag("nightly")
class QuietLogFaultIT {
    @RegisterExtension final Clusters clusters = new Clusters();

    private final StringBuilder logs = new StringBuilder();

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void startsRestartsAndStopsWithoutAWarningWhileAnApplicationWaits(int size) throws IOException {
        Path password = Files.writeString(clusters.newDirectory().resolve("password"), "secret");
        TestCluster cluster =
                clusters.prepare(size, "--auth=scram", "--superuser_password_file=" + password);
        String url = cluster.url() + "?user=nextval&password=secret";
        CompletableFuture<Long> application = CompletableFuture.supplyAsync(() -> firstValue(url));

        cluster.nodes().forEach(NodeProcess::start);
        assertThat(application.join()).isEqualTo(1);
        cluster.nodes().forEach(QuietLogFaultIT::awaitReady);
        NodeProcess restarted = cluster.nodes().get(size - 1);
        stop(restarted);
        restarted.start();
        assertThat(firstValue(url)).isGreaterThan(1);
        awaitReady(restarted);
        cluster.nodes().forEach(this::stop);

        assertThat(NodeProcess.complaints(logs.toString())).as("%s", logs).isEmpty();
        assertThat(logs.toString().lines())
                .noneMatch(line -> line.startsWith("\tat "))
                .noneMatch(line -> line.contains("event=LOGIN") && !line.contains("\"ok\""));
    }

    /** Retries ten times a second, like an application that starts before the cluster. */
    private static long firstValue(String url) {
        return await("a value")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(
                        () -> {
                            Sql.execute(url, "CREATE SEQUENCE IF NOT EXISTS orders");
                            return Sql.next(url, "orders");
                        },
                        value -> value > 0);
    }

    private static void awaitReady(NodeProcess node) {
        await(node.id() + " is ready")
                .atMost(Duration.ofMinutes(2))
                .until(() -> node.log().contains(" ready: "));
    }

    private void stop(NodeProcess node) {
        assertThat(node.terminate()).isZero();
        logs.append(node.log());
    }
}
