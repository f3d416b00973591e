package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** During a failover, psql waits briefly and loses no number. */
@Timeout(240)
@Tag("thorough")
class PostgresFaultIT {
    private static final Pattern ADDRESS = Pattern.compile("postgres 127\\.0\\.0\\.1:(\\d+)");
    private static final Path PSQL = Path.of("/usr/bin/psql");
    private static final int NUMBERS = Size.of(800, 3_000);

    @RegisterExtension final ClusterPool pool = new ClusterPool();

    @TempDir private Path directory = Path.of("");

    @Test
    void aFailoverIsAPauseForPsql() throws Exception {
        if (!Files.exists(PSQL)) {
            System.err.println("=== NO FAILOVER UNDER PSQL: it is not installed ===");
        }
        assumeThat(PSQL).exists();
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        cluster.awaitLeadersWhereTheyBelong();
        NodeProcess leader = cluster.leaderOf(cluster.groupOf("orders"));
        NodeProcess other =
                cluster.nodes().stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
        Path script =
                Files.write(
                        directory.resolve("draw.sql"),
                        Collections.nCopies(
                                NUMBERS, "SELECT nextval('" + cluster.schema() + ".orders');"));
        Path output = directory.resolve("numbers");
        Process psql =
                new ProcessBuilder(
                                PSQL.toString(),
                                "-XAtq",
                                "-v",
                                "ON_ERROR_STOP=1",
                                "-f",
                                script.toString(),
                                "postgresql://anna@127.0.0.1:" + port(other) + "/nextval")
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> Files.size(output) > 100);
            leader.kill();
            assertThat(Files.readAllLines(output)).hasSizeLessThan(NUMBERS);
            assertThat(psql.waitFor(Timeouts.seconds(120), TimeUnit.SECONDS)).isTrue();
        } finally {
            psql.destroyForcibly();
        }
        List<String> all = IntStream.rangeClosed(1, NUMBERS).mapToObj(Integer::toString).toList();
        assertThat(Files.readAllLines(output)).isEqualTo(all);
    }

    static String port(NodeProcess node) {
        return await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> {
                            Matcher matcher = ADDRESS.matcher(node.log());
                            return matcher.find() ? matcher.group(1) : "";
                        },
                        port -> !port.isEmpty());
    }
}
