package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.consensus.raft.GroupReplica;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Real replicas report their load to the planner, whose rules the simulation tests. */
@Timeout(180)
@Tag("thorough")
final class LeaderBalancerIT {

    private static final List<String> LAYOUT = List.of("n1", "n2", "n3", "n1");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir private Path directory = Path.of("");

    @Test
    void separatesTwoBusyGroupsAndKeepsThemApart() {
        try (InProcessCluster cluster = new InProcessCluster(directory)) {

            await().atMost(LIMIT).until(() -> leaders(cluster), LAYOUT::equals);

            // A new leader keeps a group for 3 s in any case.
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(50))
                    .during(Duration.ofSeconds(5))
                    .until(
                            () -> {
                                load(cluster, 0);
                                load(cluster, 3);
                                return !leaders(cluster).equals(LAYOUT);
                            });

            List<String> leaders = leaders(cluster);
            assertThat(leaders.get(0)).isNotEqualTo(leaders.get(3));
            assertThat(leaders.subList(1, 3)).isEqualTo(LAYOUT.subList(1, 3));
        }
    }

    private static void load(InProcessCluster cluster, int group) {
        GroupReplica leader = cluster.leader(group).replicas().get(group);
        for (int i = 0; i < 200; i++) {
            var unused = leader.submit(new BarrierCommand(0, 0));
        }
    }

    private static List<String> leaders(InProcessCluster cluster) {
        return IntStream.range(0, LAYOUT.size())
                .mapToObj(group -> cluster.leader(group).nodeId())
                .toList();
    }
}
