package io.nextval.server.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.consensus.raft.ReplicaEvidence;
import io.nextval.server.consensus.replication.Witness.Leader;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** What node n1 concludes from the evidence of n2 and n3. */
@Timeout(30)
class ComparisonTest {
    private final Comparison comparison = new Comparison(1);
    private Set<String> nodes = Set.of("n2", "n3");
    private Set<String> silent = Set.of();
    private String leader = "n2";
    private boolean needed = true;

    @Test
    void aDifferenceLastsUntilTheNodeIsReplacedOrRemoved() {
        String differs = "the state of group 1 on node n1 differs from that on ";
        assertThat(round(state("n1", 7, "a"), state("n2", 7, "b"), state("n3~x", 7, "c")))
                .containsExactly(differs + "n2, n3");
        assertThat(round(state("n1", 9, "a"), state("n2", 8, "a")))
                .containsExactly(differs + "n2, n3");
        assertThat(round(state("n1", 9, "a"), state("n2", 9, "a")))
                .containsExactly(differs + "n2, n3");
        assertThat(round(state("n1", 9, "a"), state("n2~y", 9, "a")))
                .containsExactly(differs + "n3");
        nodes = Set.of("n2");
        assertThat(round(state("n1", 9, "a"), state("n2~y", 9, "a"))).isEmpty();
        assertThat(comparison.comparisons()).isEqualTo(3);
    }

    @Test
    void statesOfDifferentVersionsAreNotCompared() {
        NodeEvidence newer = new NodeEvidence("n2", "0.4.0", state("n2", 7, "b").replicas());

        assertThat(round(state("n1", 7, "a"), newer)).isEmpty();
    }

    @Test
    void twoLeadersInOneTermStayReported() {
        assertThat(round(saw("n1", 4, "n1"), saw("n2", 5, "n2"), saw("n3", 5, "n2"))).isEmpty();
        assertThat(round(saw("n1", 4, "n1"), saw("n2", 5, "n2"), saw("n3", 5, "n3~x")))
                .containsExactly("group 1 had more than one leader in term 5: n2, n3");
        assertThat(round(saw("n1", 6, "n1"))).hasSize(1);
    }

    @Test
    void aContradictedEntryIsReported() {
        assertThat(round(node("n1", new ReplicaEvidence(1, 7, Map.of(), List.of(), 5))))
                .containsExactly(
                        "the committed log of group 1 on node n1 differs from the leader's");
    }

    @Test
    void aGroupIsUnreachableOnlyIfTheObstacleLasts() {
        leader = "";
        assertUnreachableAtLast("it hears no leader", state("n1", 7, "a"));
        leader = "n2";
        assertThat(round(state("n1", 7, "a"))).isEmpty();

        silent = Set.of("n2");
        assertUnreachableAtLast("the leader does not answer it", state("n1", 7, "a"));
        silent = Set.of("n3");
        assertThat(round(state("n1", 7, "a"), state("n2", 8, "a"))).isEmpty();

        assertUnreachableAtLast(
                "it does not apply the committed entries",
                state("n1", 7, "a"),
                state("n2", 8, "a"));
        needed = false;
        assertThat(round(state("n1", 7, "a"), state("n2", 8, "a"))).as("a spare group").isEmpty();
    }

    @Test
    void aNodeThatCatchesUpSlowlyReachesItsGroup() {
        for (int applied = 0; applied < 10; applied++) {
            assertThat(round(state("n1", applied, "a"), state("n2", 1_000, "b"))).isEmpty();
        }
    }

    @Test
    void anotherNodeReadsTheEvidenceOrRejectsIt() throws IOException {
        NodeEvidence sent =
                new NodeEvidence(
                        "n1",
                        "0.3.0",
                        List.of(
                                new ReplicaEvidence(0, -1, Map.of(), List.of(), -1),
                                new ReplicaEvidence(
                                        1,
                                        9,
                                        Map.of(7L, "a", 9L, "b"),
                                        List.of(new Leader(2, "n2~x")),
                                        3)));
        assertThat(NodeEvidence.parse(sent.toText() + " later\nlater line")).isEqualTo(sent);

        Random random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 5_000; i++) {
            StringBuilder damaged = new StringBuilder(sent.toText());
            int at = random.nextInt(damaged.length());
            damaged.replace(
                    at, at + random.nextInt(12), List.of("", " ", "\n", "x", "-").get(i % 5));
            try {
                assertThat(NodeEvidence.parse(damaged.toString())).isNotNull();
            } catch (IOException e) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1, 4_999);
    }

    @Test
    void onlyAnAgreeingMajorityOfTheVotersOutvotesAReplica() {
        List<String> voters = List.of("n1", "n2", "n3");
        NodeEvidence own = state("n1", 7, "a");
        NodeEvidence older = new NodeEvidence("n3", "0.2.0", state("n3", 7, "b").replicas());
        assertThat(vote(voters, own, state("n2", 7, "b"))).as("one is silent").isFalse();
        assertThat(vote(voters, own, state("n2", 7, "b"), state("n3", 7, "c"))).isFalse();
        assertThat(vote(voters, own, state("n2", 7, "b"), state("n3", 8, "b"))).isFalse();
        assertThat(vote(voters, own, state("n2", 7, "b"), state("learner", 7, "b"))).isFalse();
        assertThat(vote(voters, own, state("n2", 7, "b"), older)).isFalse();
        assertThat(vote(List.of("n2"), own, state("n2", 7, "b"))).as("one against one").isFalse();
        assertThat(
                        vote(
                                List.of("n1", "n2", "n3", "n4", "n5"),
                                own,
                                state("n2", 7, "b"),
                                state("n3", 7, "b")))
                .isFalse();

        assertThat(vote(voters, own, state("n2", 7, "b"), state("n3", 7, "b"))).isTrue();
        assertThat(vote(voters, state("n1", 8, "a"))).as("silence clears nothing").isTrue();
        assertThat(vote(voters, state("n1", 9, "d"), state("n2", 9, "d")))
                .as("nor does agreement")
                .isTrue();
    }

    private boolean vote(List<String> voters, NodeEvidence own, NodeEvidence... others) {
        comparison.vote(new Comparison.Round(own, nodes, silent, List.of(others)), voters);
        return comparison.outvoted();
    }

    private void assertUnreachableAtLast(String why, NodeEvidence own, NodeEvidence... others) {
        for (int i = 1; i < Comparison.UNREACHABLE_ROUNDS; i++) {
            assertThat(round(own, others)).isEmpty();
        }
        assertThat(round(own, others)).containsExactly("node n1 cannot reach group 1: " + why);
    }

    private List<String> round(NodeEvidence own, NodeEvidence... others) {
        return comparison
                .update(new Comparison.Round(own, nodes, silent, List.of(others)), leader, needed)
                .stream()
                .map(Finding::text)
                .toList();
    }

    private static NodeEvidence state(String peer, long index, String digest) {
        return node(peer, new ReplicaEvidence(1, index, Map.of(index, digest), List.of(), -1));
    }

    private static NodeEvidence saw(String peer, long term, String leader) {
        return node(
                peer, new ReplicaEvidence(1, 0, Map.of(), List.of(new Leader(term, leader)), -1));
    }

    private static NodeEvidence node(String peer, ReplicaEvidence replica) {
        return new NodeEvidence(peer, "0.3.0", List.of(replica));
    }
}
