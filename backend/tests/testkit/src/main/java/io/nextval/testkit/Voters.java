package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.wire.GroupInfo;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The voters of a cluster's sequencer groups, as its running nodes report them. */
public final class Voters {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private Voters() {}

    /** The sequencer groups as one node sees them. */
    public static List<GroupInfo> groups(NodeProcess node) {
        return TestCluster.topology(node).stream()
                .flatMap(topology -> topology.groups().stream())
                .filter(group -> group.group() != 0)
                .toList();
    }

    /** Waits until every running node reports this many voters in every sequencer group. */
    public static void awaitCount(TestCluster cluster, int voters) {
        awaitEach(cluster, group -> assertThat(group.members()).hasSize(voters));
    }

    /** Waits until every sequencer group passes an assertion on every running node. */
    public static void awaitEach(TestCluster cluster, Consumer<GroupInfo> assertion) {
        await("the voters of every group")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(
                        () -> {
                            for (NodeProcess node : cluster.nodes()) {
                                if (node.running()) {
                                    assertThat(groups(node)).isNotEmpty().allSatisfy(assertion);
                                }
                            }
                        });
    }
}
