package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ClusterPool;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** {@code nextval dump} of a cluster that lost two of its three nodes. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
final class DumpFaultIT {
    @RegisterExtension final ClusterPool pool = new ClusterPool();

    @TempDir private Path directory = Path.of("");

    @Test
    void writesNothingWithoutAMajority() throws Exception {
        TestCluster cluster = pool.lease();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        String url = cluster.url() + "?retryTimeout=2000";
        Path file = directory.resolve("dump.sql");
        NodeProcess first = cluster.nodes().get(0);
        assertThat(first.kill()).isEqualTo(137);
        assertThat(cluster.nodes().get(1).kill()).isEqualTo(137);

        Run run = Run.of("dump", url, "-o", file.toString());
        assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("nextval: nothing was written to " + file + ": a quorum of nodes");
        assertThat(Run.of("dump", url).out()).isEmpty();
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).isEmpty();
        }

        cluster.restart(first);
        Run.of("dump", cluster.url(), "-o", file.toString()).done();
        assertThat(Files.readString(file))
                .contains("CREATE SEQUENCE " + cluster.schema() + ".orders ");
    }
}
