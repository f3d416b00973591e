package io.nextval.server.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.planner.Action;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetGroupsCommand;
import io.nextval.server.command.SetLeaderZoneCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;

/** When a simulated cluster adds groups and moves slots by itself, and when it does not. */
@Timeout(120)
@Tag("thorough")
final class SplitTest {
    private static final int SEEDS = 3;

    private long seed;

    @BeforeEach
    void chooseSeed(RepetitionInfo repetition) {
        seed = repetition.getCurrentRepetition();
    }

    private SimulatedCluster saturated(String zones, int sequences) {
        SimulatedCluster cluster = SimulatedCluster.converged(seed, zones, 1);
        cluster.demand.spread(cluster.demand.calls, sequences, Demand.CAPACITY);
        return cluster;
    }

    private static int groups(SimulatedCluster cluster) {
        return cluster.catalog().placement().wantedGroups();
    }

    private static void assertNothingMoves(SimulatedCluster cluster) {
        long before = cluster.movedNanos;
        cluster.run(400);
        cluster.checks.throwIfViolated();
        assertThat(cluster.movedNanos).as("%s", cluster.trace).isEqualTo(before);
    }

    private static String leaderOf(SimulatedCluster cluster, int slot) {
        return cluster.leaders().get(cluster.demand.owner(slot));
    }

    @RepeatedTest(SEEDS)
    void splitsASaturatedGroupOnceAndKeepsItsGroupsAfterTheLoad() {
        SimulatedCluster cluster = saturated("aaa", 200);
        cluster.run(29);
        assertThat(groups(cluster)).isOne();
        cluster.run(60);
        assertThat(groups(cluster)).isEqualTo(2);
        assertThat(cluster.leaders().subList(1, 3)).doesNotHaveDuplicates();
        assertThat(cluster.catalog().placement().splits().get(2))
                .matches(
                        "group 1 saturated node n2 with [45].,... calls per second, while node n1 had spare processor time");
        assertNothingMoves(cluster);
        cluster.demand.calls.clear();
        assertNothingMoves(cluster);
    }

    @RepeatedTest(SEEDS)
    void givesTwoBusySequencesInNeighbouringSlotsDifferentLeaders() {
        SimulatedCluster cluster = SimulatedCluster.converged(seed, "aaa", 1);
        int slot = List.of(0, 2_046, 4_094).get((int) seed - 1);
        cluster.demand.calls.putAll(
                Map.of(slot, Demand.CAPACITY / 2, slot + 1, Demand.CAPACITY / 2));
        cluster.run(150);
        assertThat(groups(cluster)).isEqualTo(2);
        assertThat(leaderOf(cluster, slot)).isNotEqualTo(leaderOf(cluster, slot + 1));
        assertNothingMoves(cluster);
        cluster.demand.calls.clear();
        cluster.converge(30);
    }

    @RepeatedTest(SEEDS)
    void aFixedNumberOfGroupsStaysWhileSlotsStillMoveByLoad() {
        SimulatedCluster cluster = saturated("aaa", 200);
        cluster.clients.alterCluster(ticket -> new SetGroupsCommand(ticket, 1, true));
        assertNothingMoves(cluster);
        cluster.demand.calls.clear();
        cluster.demand.calls.putAll(Map.of(7, Demand.CAPACITY / 2, 8, Demand.CAPACITY / 2));
        cluster.clients.alterCluster(ticket -> new SetGroupsCommand(ticket, 2, true));
        cluster.run(100);
        assertThat(leaderOf(cluster, 7)).isNotEqualTo(leaderOf(cluster, 8));
    }

    @RepeatedTest(SEEDS)
    void doesNotSplitWhereThatCannotHelp() {
        assertNothingMoves(saturated("aaa", 1));
        assertNothingMoves(saturated("a", 50));

        SimulatedCluster oneMachine = saturated("aaa", 50);
        oneMachine.demand.oneMachine = true;
        assertNothingMoves(oneMachine);

        SimulatedCluster busyWithItsLog = saturated("aaa", 50);
        busyWithItsLog.demand.clientsPercent = 30;
        assertNothingMoves(busyWithItsLog);

        SimulatedCluster oneLeader = saturated("abb", 50);
        oneLeader.clients.alterCluster(ticket -> new SetLeaderZoneCommand(ticket, "a"));
        oneLeader.run(10);
        assertNothingMoves(oneLeader);
    }

    @RepeatedTest(SEEDS)
    void aThirdGroupNeedsMoreWorkForClientsAndIsOnlyRecommended() {
        SimulatedCluster cluster = SimulatedCluster.converged(seed, "aaaaa", 1);
        cluster.demand.clientsPercent = 50;
        cluster.demand.spread(cluster.demand.calls, 500, 1.6 * Demand.CAPACITY);
        cluster.run(300);
        assertThat(groups(cluster)).isEqualTo(2);
        assertThat(cluster.actions()).noneMatch(action -> action.kind() == Action.Kind.GROUPS);
        cluster.demand.clientsPercent = 65;
        cluster.run(60);
        assertThat(groups(cluster)).isEqualTo(2);
        assertThat(cluster.actions())
                .anyMatch(action -> action.obstacle().contains("ALTER CLUSTER SET GROUPS 3"));
    }

    @RepeatedTest(SEEDS)
    void ignoresBursts() {
        SimulatedCluster cluster = SimulatedCluster.converged(seed, "aaa", 1);
        for (int burst = 0; burst < 10; burst++) {
            cluster.demand.spread(cluster.demand.calls, 50, 2 * Demand.CAPACITY);
            cluster.run(20);
            cluster.demand.calls.clear();
            cluster.run(20);
        }
        assertThat(groups(cluster)).isOne();
    }

    @RepeatedTest(SEEDS)
    void keepsItsGroupsWhenNodesJoin() {
        SimulatedCluster cluster = SimulatedCluster.converged(seed, "aaa", 3);
        cluster.join("a", ClusterVersion.CURRENT);
        cluster.join("a", ClusterVersion.CURRENT);
        cluster.run(200);
        assertThat(groups(cluster)).isEqualTo(3);
    }

    @RepeatedTest(SEEDS)
    void waitsForAnAbsentNodeAndSaysSo() {
        SimulatedCluster cluster = saturated("aaaaa", 50);
        cluster.node("n4").kill();
        cluster.disturb("n4 is killed");
        cluster.run(60);
        assertThat(groups(cluster)).isOne();
        assertThat(cluster.actions())
                .filteredOn(action -> action.kind() == Action.Kind.GROUPS)
                .singleElement()
                .extracting(Action::obstacle)
                .isEqualTo("node n4 does not answer");
        cluster.heal();
        cluster.run(60);
        assertThat(groups(cluster)).isEqualTo(2);
    }

    @RepeatedTest(SEEDS)
    void aMoveThatNeverFitsDoesNotPreventASplit() {
        SimulatedCluster cluster = SimulatedCluster.converged(seed, "aaa", 2);
        cluster.clients.createSequences();
        cluster.run(5);
        for (SimulatedGroup group : cluster.groups.subList(1, 3)) {
            var unused = group.submit(null, new SetBudgetCommand(cluster.heapBytes, 1, 1, 1));
        }
        cluster.clients.alterCluster(ticket -> new SetGroupsCommand(ticket, 1, false));
        cluster.run(100);
        assertThat(groups(cluster)).isOne();
        assertThat(cluster.catalog().slots())
                .as("%s", cluster.trace)
                .anyMatch(run -> run.group() == 2);

        cluster.demand.calls.putAll(Map.of(5, Demand.CAPACITY / 2, 6, Demand.CAPACITY / 2));
        cluster.run(120);

        assertThat(groups(cluster)).as("%s", cluster.trace).isGreaterThan(1);
    }
}
