package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Of four nodes, two can fail so that only one of two groups loses its quorum. */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
class RenameDeadlineFaultIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @RegisterExtension final Clusters clusters = new Clusters();

    private record Outage(int group, List<NodeProcess> nodes) {}

    @Test
    void aRenameIntoAGroupWithoutAQuorumIsAbortedAndTheSequenceServesAgain() throws Exception {
        TestCluster cluster = clusters.start(4, "-Dnextval.raft.groups=2");
        String url = cluster.url();
        await("three voters in each group")
                .atMost(LIMIT)
                .until(() -> voters(url).stream().allMatch(ids -> ids.split(",", -1).length == 3));
        for (int n = 0; n < 12; n++) {
            Sql.execute(url, "CREATE SEQUENCE s" + n);
        }
        Outage outage = outageOfOneGroup(cluster);
        String from = nameIn(url, 3 - outage.group());
        String to = nameIn(url, outage.group());
        Sql.execute(url, "DROP SEQUENCE " + to);
        outage.nodes().forEach(NodeProcess::kill);
        assertThat(Sql.next(url, from)).isEqualTo(1);

        String rename = "ALTER SEQUENCE " + from + " RENAME TO " + to;
        assertThatThrownBy(() -> Sql.execute(url, rename))
                .hasMessageContaining("group " + outage.group() + " did not answer")
                .hasMessageContaining("Nothing was changed")
                .hasMessageNotContaining("heap")
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55000"));
        assertThat(Sql.next(url, from)).isEqualTo(2);

        outage.nodes().get(0).start();
        cluster.awaitAnswering(outage.nodes().get(0));
        Sql.execute(url, rename);
        assertThat(Sql.next(url, to)).isEqualTo(3);
    }

    private static Outage outageOfOneGroup(TestCluster cluster) throws SQLException {
        List<String> voters = voters(cluster.url());
        for (NodeProcess one : cluster.nodes()) {
            for (NodeProcess other : cluster.nodes()) {
                List<String> lost =
                        voters.stream()
                                .filter(ids -> ids.contains(one.id()) && ids.contains(other.id()))
                                .toList();
                if (!one.equals(other) && lost.size() == 1 && voters.indexOf(lost.get(0)) > 0) {
                    return new Outage(voters.indexOf(lost.get(0)), List.of(one, other));
                }
            }
        }
        throw new AssertionError("no two nodes vote together in only one group: " + voters);
    }

    private static List<String> voters(String url) throws SQLException {
        return Sql.rows(url, "SELECT members FROM nextval.groups ORDER BY group_id");
    }

    private static String nameIn(String url, int group) throws SQLException {
        return Sql.rows(url, "SELECT name FROM nextval.sequences WHERE group_id = " + group).get(0);
    }
}
