package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** All nodes restart at once, as after a power loss. */
@Timeout(240)
@Tag("thorough")
class ColdStartFaultIT {
    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void electsLeadersWhenVotesTakeLongerThanTheFirstElectionTimeout() throws SQLException {
        try (Testbed bed = new Testbed(clusters, 3, Equipment.NONE)) {
            bed.start();
            Sql.execute(bed.url(), "CREATE SEQUENCE orders");
            List<NodeProcess> nodes = bed.cluster().nodes();
            nodes.forEach(NodeProcess::kill);
            for (NodeProcess from : nodes) {
                for (NodeProcess to : nodes) {
                    if (!from.equals(to)) {
                        bed.network().link(from, to).replies().addDelay(Duration.ofMillis(650));
                    }
                }
            }

            bed.cluster().restartAll();

            assertThat(Sql.next(bed.url(), "orders")).isEqualTo(1);
        }
    }
}
