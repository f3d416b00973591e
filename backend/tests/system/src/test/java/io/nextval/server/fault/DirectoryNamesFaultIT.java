package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.StartupException;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Clusters.Refusal;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** The path of a data directory is taken literally, though Ratis' settings have a syntax. */
@Timeout(120)
@Tag("thorough")
@Tag("nightly")
class DirectoryNamesFaultIT {
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void storesEverythingInADirectoryWithACommaAndAVariable() throws Exception {
        Path parent = clusters.newDirectory();
        String name = "${java.version}, Inc";

        TestCluster cluster = killedAfterOneNumber(parent.resolve(name));

        assertThat(parent.toFile().list()).containsExactly(name);
        cluster.restartAll();
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
    }

    @Test
    void reportsWhereAnEarlierReleaseLeftTheLogs() throws Exception {
        Path data = clusters.newDirectory().resolve("Acme, Inc");
        TestCluster cluster = killedAfterOneNumber(data);
        NodeAddress node = cluster.node("n1").address();
        Path misplaced = Files.move(data.resolve("raft"), data.resolveSibling("Acme"));

        Refusal refusal = clusters.launchInVain(node, node.arguments());

        assertThat(refusal.exitCode()).isEqualTo(StartupException.EXIT_DATA);
        assertThat(refusal.errors()).contains(misplaced + " and Inc/raft", "docs/changelog.md");
        Files.move(misplaced, data.resolve("raft"));
        cluster.restartAll();
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(2);
    }

    private TestCluster killedAfterOneNumber(Path data) throws SQLException {
        Path output = clusters.newDirectory();
        TestCluster cluster =
                clusters.prepare(List.of(NodeAddress.create("n1", output).withData(data)), output);
        cluster.restartAll();
        Sql.execute(cluster.url(), "CREATE SEQUENCE orders");
        assertThat(Sql.next(cluster.url(), "orders")).isEqualTo(1);
        cluster.killAll();
        return cluster;
    }
}
