package io.nextval.server.cluster.simulation;

import static io.nextval.server.cluster.simulation.VirtualTime.MILLIS;
import static io.nextval.server.cluster.simulation.VirtualTime.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.planner.Action;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.SetLeaderZoneCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.value.Replicas;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Timeout;

import java.util.Collections;
import java.util.List;

/** Faults in which the rules of the planner meet, each simulated with several seeds. */
@Timeout(60)
final class ScenarioTest {
    private static final int SEEDS = 5;

    private long seed;

    @BeforeEach
    void chooseSeed(RepetitionInfo repetition) {
        seed = repetition.getCurrentRepetition();
    }

    private SimulatedCluster cluster(String zones, int groups) {
        return SimulatedCluster.converged(seed, zones, groups);
    }

    private static void cut(SimulatedCluster cluster, String one, String other) {
        cluster.setCut(cluster.node(one), cluster.node(other), true);
        cluster.setCut(cluster.node(other), cluster.node(one), true);
        cluster.disturb(one + " is cut from " + other);
    }

    private static void slowDisk(SimulatedCluster cluster, String node, boolean slow) {
        cluster.node(node).slowDisk = slow;
        cluster.disturb(node + " slow disk: " + slow);
    }

    private static List<String> obstacles(SimulatedCluster cluster, Action.Kind kind) {
        return cluster.actions().stream()
                .filter(action -> action.kind() == kind)
                .map(Action::obstacle)
                .distinct()
                .toList();
    }

    @RepeatedTest(SEEDS)
    void theBridgeOfAPartialPartitionKeepsItsGroupsAlthoughItsDiskIsSlow() {
        SimulatedCluster cluster = cluster("aaa", 3);
        slowDisk(cluster, "n3", true);
        cut(cluster, "n1", "n2");
        cluster.run(6);
        assertThat(cluster.leaders()).containsOnly("n3");

        int transfers = cluster.transfers;
        cluster.run(300);
        assertThat(cluster.transfers).isEqualTo(transfers);
    }

    /** The coordinator must reach every leader, and no node reaches all nodes. */
    @RepeatedTest(SEEDS)
    void withoutABridgeTheGroupsGoToNodesThatReachTheLeaderOfTheCatalog() {
        SimulatedCluster cluster = cluster("aaaaa", 5);
        cut(cluster, "n1", "n2");
        cut(cluster, "n3", "n4");
        cut(cluster, "n4", "n5");
        cluster.run(8);

        SimulatedNode coordinator = cluster.node(cluster.leaders().get(0));
        assertThat(cluster.leaders())
                .allMatch(id -> cluster.connects(coordinator, cluster.node(id)));
    }

    @RepeatedTest(SEEDS)
    void aNodeThatReachesOnlyOneOtherMovesNoLeaderOfTheRest() {
        SimulatedCluster cluster = cluster("aaaaa", 3);
        List<String> leaders = cluster.leaders();
        assertThat(leaders).doesNotContain("n4");
        List.of("n1", "n2", "n3").forEach(other -> cut(cluster, "n4", other));

        cluster.run(60);

        assertThat(cluster.leaders()).isEqualTo(leaders);
    }

    @RepeatedTest(SEEDS)
    void anIntermittentlySlowDiskSoonStopsMovingGroups() {
        SimulatedCluster cluster = cluster("aaa", 3);
        List<String> layout = cluster.leaders();
        int before = cluster.transfers;
        for (int round = 0; round < 20; round++) {
            slowDisk(cluster, "n2", true);
            cluster.run(5);
            assertThat(cluster.leaders()).doesNotContain("n2");
            slowDisk(cluster, "n2", false);
            cluster.run(50);
        }
        assertThat(cluster.transfers - before).as("away, and twice back and away").isEqualTo(5);

        cluster.converge(330);
        assertThat(cluster.leaders()).isEqualTo(layout);
    }

    @RepeatedTest(SEEDS)
    void disksThatAreAllSlowMoveNothingEvenForTheLeaderZone() {
        SimulatedCluster cluster = cluster("abc", 3);
        int before = cluster.transfers;
        cluster.nodes.forEach(node -> slowDisk(cluster, node.id, true));

        cluster.run(3);
        cluster.clients.alterCluster(ticket -> new SetLeaderZoneCommand(ticket, "c"));
        cluster.run(60);

        assertThat(cluster.transfers).isEqualTo(before);
        assertThat(obstacles(cluster, Action.Kind.LEADERSHIP))
                .isNotEmpty()
                .allMatch(text -> text.endsWith("has a slow disk"));

        cluster.heal();
        cluster.converge(30);
        assertThat(cluster.leaders()).containsOnly("n3");
    }

    @RepeatedTest(SEEDS)
    void theLeadersReturnToTheirZoneAtOnceAfterAnElectionOutsideIt() {
        SimulatedCluster cluster = cluster("aab", 1);
        cluster.clients.alterCluster(ticket -> new SetLeaderZoneCommand(ticket, "a"));
        cluster.run(30);
        String killed = cluster.leaders().get(1);
        String survivor = killed.equals("n1") ? "n2" : "n1";

        cluster.node(killed).kill();
        cluster.disturb(killed + " is killed");
        cluster.groups.get(1).lead(cluster.node("n3"));
        cluster.run(2);

        assertThat(cluster.leaders().get(1)).isEqualTo(survivor);
    }

    /** The same node leads both groups. */
    @RepeatedTest(SEEDS)
    void anUrgentTransferDoesNotWaitForAnotherGroup() {
        SimulatedCluster cluster = cluster("aaa", 6);
        assertThat(cluster.leaders().subList(1, 3)).containsOnly("n2");
        cluster.groups.get(1).changesHangNanos = 60 * SECONDS;
        cluster.join("a", ClusterVersion.CURRENT);
        cluster.run(2);
        assertThat(cluster.leaders().subList(1, 3)).containsOnly("n2");

        slowDisk(cluster, "n2", true);
        cluster.run(3);

        assertThat(cluster.leaders().get(2)).isIn("n1", "n3");
    }

    @RepeatedTest(SEEDS)
    void aGroupWhoseChangesFailDoesNotDelayTheOthers() {
        SimulatedCluster cluster = cluster("aaa", 6);
        cluster.groups.get(1).changesHangNanos = 10 * MILLIS;
        cluster.join("a", ClusterVersion.CURRENT);
        cluster.run(3);

        String joined = cluster.node("n4").peer;
        assertThat(cluster.groups)
                .allMatch(group -> group.peers.has(joined) == (group.number != 1));
        assertThat(
                        cluster.runUntil(
                                () ->
                                        obstacles(cluster, Action.Kind.MEMBERSHIP)
                                                .toString()
                                                .contains("the last attempt failed"),
                                5))
                .isTrue();
    }

    @RepeatedTest(SEEDS)
    void aStoppingNodeSpreadsItsGroupsOverTheBestVoters() {
        SimulatedCluster cluster = cluster("aaaaa", 10);
        slowDisk(cluster, "n5", true);
        cluster.run(4);

        cluster.node("n2").shutDown(() -> {});
        cluster.time.run(100 * MILLIS);

        assertThat(cluster.node("n2").isUp()).isFalse();
        assertThat(cluster.leaders()).containsOnly("n1", "n3", "n4");
        assertThat(List.of("n1", "n3", "n4"))
                .allMatch(id -> Collections.frequency(cluster.leaders().subList(1, 11), id) >= 3);
    }

    @RepeatedTest(SEEDS)
    void aDeadVoterIsReplacedAndGetsItsVoteBackAfterItsProbation() {
        SimulatedCluster cluster = cluster("aaaaaa", 2);
        SimulatedNode dead = cluster.node("n3");
        dead.kill();
        cluster.disturb("n3 is killed");
        cluster.run(6);
        assertThat(cluster.groups).allMatch(group -> group.peers.voters().contains("n3"));

        cluster.run(8);
        assertThat(cluster.groups)
                .allMatch(
                        group ->
                                group.peers.voters().size() == 5
                                        && group.peers.learners().equals(List.of("n3")));
        assertThat(obstacles(cluster, Action.Kind.MEMBERSHIP))
                .containsExactly("node n3 does not follow the log");

        cluster.heal();
        cluster.run(5);
        assertThat(cluster.groups).allMatch(group -> group.peers.learners().equals(List.of("n3")));
        cluster.converge(30);
    }

    @RepeatedTest(SEEDS)
    void theVersionRisesWithTheLastNodeAndUntilThenNamesIt() {
        SimulatedCluster cluster = new SimulatedCluster(seed);
        cluster.bootstrap("aaa", 3, ClusterVersion.V0_2);
        cluster.converge(30);
        for (SimulatedNode node : cluster.nodes) {
            assertThat(cluster.groups)
                    .allMatch(group -> group.state.clusterVersion() == ClusterVersion.V0_2);
            if (node.id.equals("n3")) {
                assertThat(obstacles(cluster, Action.Kind.UPGRADE))
                        .containsExactly("node n3 runs an older release");
            }
            node.kill();
            node.version = ClusterVersion.CURRENT;
            node.start();
            cluster.run(15);
        }
        assertThat(cluster.groups)
                .allMatch(group -> group.state.clusterVersion() == ClusterVersion.CURRENT);
    }

    /** The promotion waits for a read of the catalog, whose leader is the learner that has hung. */
    @RepeatedTest(SEEDS)
    void aLearnerThatHangsIsNotPromotedInPlaceOfADeadVoter() {
        SimulatedCluster cluster = cluster("aaaaa", 1);
        cluster.clients.alterCluster(
                ticket -> new SetReplicasCommand(ticket, Replicas.EXPLICIT_THREE));
        cluster.run(20);
        SimulatedGroup group = cluster.groups.get(1);
        assertThat(group.peers.learners()).containsExactly("n1", "n5");
        assertThat(cluster.leaders()).containsExactly("n1", "n2");

        cluster.node("n3").kill();
        cluster.disturb("n3 is killed");
        cluster.time.run(cluster.replaceVoterNanos + (seed * 200 - 200) * MILLIS);
        cluster.node("n1").paused = true;
        cluster.disturb("n1 hangs");
        cluster.run(30);

        cluster.checks.throwIfViolated();
        assertThat(group.peers.voters()).containsExactly("n2", "n4", "n5");
    }

    @RepeatedTest(SEEDS)
    void aNodeThatStopsDuringARetriedChangeStillHandsOver() {
        SimulatedCluster cluster = cluster("aaa", 3);
        cluster.groups.get(1).changesHangNanos = SECONDS;
        cluster.join("a", ClusterVersion.CURRENT);
        cluster.run(2);
        assertThat(cluster.time.runUntil(cluster.node("n2").controller()::isBusy, 5 * SECONDS))
                .isTrue();
        int before = cluster.transfers;

        cluster.node("n2").shutDown(() -> {});
        cluster.run(2);

        assertThat(cluster.transfers).isGreaterThan(before);
        assertThat(cluster.leaders()).doesNotContain("n2", "");
    }

    @RepeatedTest(SEEDS)
    void aTransactionCompletesWhenNoNodeCanConnectToALeader() {
        SimulatedCluster cluster = cluster("aaa", 3);
        List.of("n1", "n3")
                .forEach(id -> cluster.setCut(cluster.node(id), cluster.node("n2"), true));
        cluster.disturb("no node can connect to n2");
        cluster.clients.startTask(false);
        cluster.run(1);
        assertThat(cluster.catalog().currentTask()).isNotNull();

        assertThat(cluster.runUntil(() -> cluster.catalog().currentTask() == null, 10)).isTrue();
    }

    /** With four nodes, each group has a learner, so some voters are demoted. */
    @RepeatedTest(SEEDS)
    void aNodeThatBecomesALearnerInOneGroupDoesNotPassForPartitioned() {
        SimulatedCluster cluster = cluster("aaa", 4);
        cluster.join("a", ClusterVersion.CURRENT);

        for (int tick = 0; tick < 80; tick++) {
            cluster.time.run(Timing.TICK);
            assertThat(cluster.actions())
                    .noneMatch(action -> action.reason().contains("cannot reach"));
            assertThat(cluster.nodes).noneMatch(node -> node.controller().heartbeat().recovering());
        }

        cluster.converge(0);
        assertThat(cluster.groups).anyMatch(group -> group.peers.learners().contains("n1"));
    }

    @RepeatedTest(SEEDS)
    void fourNodesSurviveTwoDeathsInARowAndReturnToTheirLayout() {
        SimulatedCluster cluster = cluster("aaaa", 1);
        SimulatedGroup group = cluster.groups.get(1);
        cluster.node("n2").kill();
        cluster.disturb("n2 is killed");
        cluster.run(15);
        assertThat(group.peers.voters()).containsExactly("n1", "n3", "n4");

        cluster.node("n3").kill();
        cluster.disturb("n3 is killed");
        cluster.run(15);
        assertThat(cluster.leaders()).doesNotContain("");

        // It is on probation, but needed at once.
        cluster.node("n2").start();
        cluster.disturb("n2 starts");
        cluster.run(4);
        assertThat(group.peers.voters()).containsExactly("n1", "n2", "n4");

        cluster.heal();
        cluster.converge(30);
    }

    @RepeatedTest(SEEDS)
    void heartbeatsThatAreLateOnOverloadedNodesDoNotPassForAPartition() {
        SimulatedCluster cluster = cluster("aaaaa", 1);
        int before = cluster.transfers;
        cluster.lostHeartbeats = 0.6;

        for (int second = 0; second < 120; second++) {
            cluster.disturb("the nodes are overloaded");
            cluster.run(1);
        }

        assertThat(cluster.transfers).isEqualTo(before);
    }
}
