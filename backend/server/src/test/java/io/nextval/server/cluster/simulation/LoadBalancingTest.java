package io.nextval.server.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.planner.Action;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetLeaderZoneCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.value.Replicas;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Counts the leadership transfers of simulated clusters under noisy loads, and with zones. */
@Timeout(120)
@Tag("sized")
final class LoadBalancingTest {
    private static final double BUSY = 5_000;
    private static final double[] EVEN = {0, BUSY, BUSY, BUSY, BUSY, BUSY, BUSY};

    /** Groups 1 and 2 of six prefer n2. */
    private static final double[] TWO_ON_N2 = {0, BUSY, BUSY};

    private final SplittableRandom random = new SplittableRandom(Long.getLong("nextval.seed", 1));

    private SimulatedCluster cluster(String zones, int groups) {
        return SimulatedCluster.converged(random.nextLong(), zones, groups);
    }

    /**
     * Returns the number of transfers in this time.
     *
     * @param rates commands per second of each group, the catalog first; the others are idle
     */
    private static int run(SimulatedCluster cluster, int seconds, double... rates) {
        cluster.groups.forEach(
                group ->
                        group.commandsPerSecond =
                                group.number < rates.length ? rates[group.number] : 0);
        int before = cluster.transfers;
        cluster.run(seconds);
        return cluster.transfers - before;
    }

    private static void setZone(SimulatedCluster cluster, String zone) {
        cluster.clients.alterCluster(ticket -> new SetLeaderZoneCommand(ticket, zone));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnsToTheLayoutWhenIdleOrEvenlyLoaded(boolean loaded) {
        SimulatedCluster three = cluster("aaa", 6);
        List<String> layout = three.leaders();
        double[] rates = loaded ? EVEN : new double[0];
        assertThat(run(three, 300, rates)).isZero();
        three.groups.forEach(group -> group.lead(three.any(three.nodes)));

        assertThat(run(three, 10, rates)).isLessThanOrEqualTo(7);
        assertThat(three.leaders()).isEqualTo(layout);
    }

    @Test
    void leavesOneHotGroupWhereItIs() {
        assertThat(run(cluster("aaa", 6), 900, 100, 10 * BUSY, BUSY / 5, 200, 200)).isZero();
    }

    @Test
    void separatesTwoBusyGroupsUntilTheLoadHasEnded() {
        SimulatedCluster three = cluster("aaa", 6);
        List<String> layout = three.leaders();

        // The simulated load is so noisy that the 15 seconds of patience can take over a minute.
        assertThat(run(three, 180, TWO_ON_N2)).isOne();
        assertThat(three.leaders().get(1)).isNotEqualTo(three.leaders().get(2));
        assertThat(run(three, 900, TWO_ON_N2)).isZero();

        assertThat(run(three, 420)).isOne();
        assertThat(three.leaders()).isEqualTo(layout);
    }

    @Test
    void ignoresShortBurstsAndFollowsLongOnesOnce() {
        SimulatedCluster three = cluster("aaa", 6);
        int transfers = 0;
        for (int i = 0; i < 10; i++) {
            transfers += run(three, 5, 0, 20 * BUSY, 20 * BUSY) + run(three, 30);
        }
        assertThat(transfers).isZero();

        for (int i = 0; i < 6; i++) {
            transfers += run(three, 60, TWO_ON_N2) + run(three, 180);
        }
        assertThat(transfers).isOne();
    }

    @Test
    void twoOverloadedNodesDoNotPickTheSameIdleNode() {
        SimulatedCluster five = cluster("aaaaa", 10);

        assertThat(run(five, 600, 0, BUSY, BUSY, BUSY, BUSY)).isEqualTo(2);
        assertThat(five.leaders().subList(1, 5)).doesNotHaveDuplicates();
    }

    @Test
    @Tag("thorough")
    void settlesUnderRandomLoadsWithOrWithoutADeadNode() {
        for (int run = 0; run < Size.of(4, 10); run++) {
            SimulatedCluster five = cluster("aaaaa", 8);
            double[] rates = random.doubles(9).map(x -> x * x * x * 2 * BUSY).toArray();
            if (run % 2 == 0) {
                five.node("n2").kill();
            }

            assertThat(run(five, 900, rates)).as(Arrays.toString(rates)).isLessThanOrEqualTo(6);
            Map<String, Double> byNode = new HashMap<>();
            for (int group = 0; group < rates.length; group++) {
                byNode.merge(five.leaders().get(group), rates[group], Double::sum);
            }
            double unavoidable =
                    Math.max(
                            Arrays.stream(rates).max().orElseThrow(),
                            Arrays.stream(rates).sum() / 4);
            assertThat(Collections.max(byNode.values())).isLessThan(1.9 * unavoidable + 1_000);
        }
    }

    @Test
    void aLeavingNodeHandsOverWhateverTheLoad() {
        SimulatedCluster five = cluster("aaaaa", 10);
        run(five, 60, TWO_ON_N2);
        String leaving = five.leaders().get(five.leaders().get(1).equals("n2") ? 2 : 1);
        setZone(five, "a");
        five.clients.alterCluster(ticket -> new RemoveNodeCommand(ticket, leaving));

        run(five, 3, TWO_ON_N2);

        assertThat(five.leaders()).doesNotContain(leaving, "");
    }

    @Test
    void theLeaderZoneLeadsEvenlyForAsLongAsOneOfItsNodesCan() {
        SimulatedCluster five = cluster("aaabb", 6);
        List<String> withoutZone = five.leaders();
        setZone(five, "a");
        run(five, 10);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n1", 2L, "n2", 2L, "n3", 2L));
        assertThat(five.leaders().get(0)).isIn("n1", "n2", "n3");

        five.node("n1").kill();
        run(five, 20);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n2", 3L, "n3", 3L));

        five.heal();
        setZone(five, "b");
        run(five, 20);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n4", 3L, "n5", 3L));

        five.node("n4").kill();
        five.node("n5").kill();
        run(five, 30);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n1", 2L, "n2", 2L, "n3", 2L));
        assertThat(five.actions())
                .isNotEmpty()
                .allMatch(action -> action.reason().endsWith("is outside the leader zone"));
        assertThat(run(five, 300)).isZero();

        five.heal();
        setZone(five, "");
        run(five, 20);
        assertThat(five.leaders()).isEqualTo(withoutZone);
    }

    @Test
    void loadNeverTakesAGroupOutOfTheLeaderZone() {
        SimulatedCluster zoned = cluster("abb", 6);
        setZone(zoned, "a");
        run(zoned, 10);

        assertThat(run(zoned, 300, EVEN)).isZero();
        assertThat(zoned.leaders()).containsOnly("n1");
    }

    /**
     * The condition that docs/internals/placement.md states, and a cluster that does not meet it.
     */
    @Test
    void everyGroupHasAVoterInALargestZoneUnlessThereAreMoreZonesThanVoters() {
        for (String zones : List.of("aabc", "aabbc", "aabbcc", "aaabbbccc", "aaaabb", "aabbcd")) {
            SimulatedCluster cluster = cluster(zones, zones.length());
            cluster.clients.alterCluster(
                    ticket -> new SetReplicasCommand(ticket, Replicas.EXPLICIT_THREE));
            cluster.run(1);
            setZone(cluster, "a");
            run(cluster, 30);

            boolean possible = !zones.contains("d");
            assertThat(cluster.leaders().stream().allMatch(id -> cluster.node(id).zone.equals("a")))
                    .as(zones)
                    .isEqualTo(possible);
            assertThat(cluster.actions().stream().map(Action::obstacle).distinct())
                    .containsExactlyElementsOf(
                            possible ? List.of() : List.of("the group has no voter in zone a"));
        }
    }

    private static Map<String, Long> groupsByLeader(SimulatedCluster cluster) {
        return cluster.leaders().stream()
                .skip(1)
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    }
}
