package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.membership.NodeRemovalPlan.Cluster;
import io.nextval.server.cluster.membership.NodeRemovalPlan.Group;
import io.nextval.server.cluster.membership.NodeRemovalPlan.Possible;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.view.KnownNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Clusters of {@code n1}, {@code n2} and so on, of which {@code n1} was the first and all others
 * joined. They have the catalog and one group, each led by its first voter.
 */
@Timeout(30)
class NodeRemovalPlanTest {
    private static final List<String> NONE = List.of();

    @Test
    void removingOneOfThreeNodesLeavesTwoVoters() {
        Cluster cluster = cluster(3, nodes("n1 n2 n3"), nodes("n3 n2 n1"), NONE);

        assertThat(planText("n3", cluster))
                .isEqualTo(
                        """
                        Node n3 leaves:
                          the catalog: n1 and n2 vote
                          group 1: n3 transfers leadership, n1 and n2 vote
                          then its process exits
                        After that no other node may fail before a new one has joined.""");
    }

    @Test
    void aLearnerReplacesTheRemovedVoter() {
        Cluster cluster = cluster(4, nodes("n1 n2 n3"), nodes("n1 n2 n4"), NONE);

        assertThat(planText("n3", cluster))
                .isEqualTo(
                        """
                        Node n3 leaves:
                          the catalog: n1, n2 and n4 vote
                          group 1: n1, n2 and n4 vote
                          then its process exits
                        After that one other node may fail.""");
    }

    @Test
    void removingOneOfFiveNodesLeavesAnOddNumberOfVoters() {
        Cluster cluster = cluster(5, nodes("n1 n2 n3 n4 n5"), nodes("n1 n2 n3"), NONE);

        assertThat(NodeRemovalPlan.of("n1", cluster).lines())
                .anyMatch(
                        line ->
                                line.matches(
                                        "  the catalog: n1 transfers.* n\\d, n\\d and n\\d vote"))
                .anyMatch(
                        line -> line.matches("  group 1: n1 transfers.* n\\d, n\\d and n\\d vote"));
    }

    @Test
    void aLeaderThatBecomesALearnerIsNotListedAsAVoter() {
        Cluster cluster = cluster(5, nodes("n5 n1 n2 n3 n4"), nodes("n1 n2 n3"), NONE);

        assertThat(NodeRemovalPlan.of("n4", cluster).lines())
                .contains("  the catalog: n1, n2 and n3 vote", "  group 1: n2, n3 and n5 vote");
    }

    @Test
    void removesANodeThatDoesNotAnswer() {
        Cluster cluster = cluster(3, nodes("n1 n2 n3"), nodes("n1 n2 n3"), nodes("n2"));

        assertThat(planText("n2", cluster))
                .startsWith("Node n2 does not answer, and is removed:\n")
                .contains("if it is started again, it exits immediately");
    }

    @Test
    void refusesToRemoveANodeThatTheQuorumNeeds() {
        Cluster cluster = cluster(3, nodes("n1 n2 n3"), nodes("n1 n2 n3"), nodes("n2"));

        assertThat(planText("n3", cluster))
                .isEqualTo(
                        """
                        Not possible: the catalog would have no quorum without n3: n2 does not answer
                          Start n2 again, or remove n2 first.""");
    }

    @Test
    void refusesARemovalWhileAGroupHasNoQuorum() {
        Cluster cluster = cluster(5, nodes("n1 n2 n3 n4 n5"), nodes("n3 n4 n5"), nodes("n4 n5"));

        assertThat(planText("n5", cluster))
                .isEqualTo(
                        """
                        Not possible: group 1 has no quorum that this node can reach: n4 and n5 do not answer
                          Start n4 or n5 again. If they are running, repair the network. Only if they are permanently lost, use nextval recover: see docs/incidents/lost-quorum.md.""");
    }

    @Test
    void removesTheOnlyVoterOnlyIfALearnerCanTakeOver() {
        Cluster both = cluster(2, nodes("n1"), nodes("n1"), NONE);
        Cluster alone = cluster(2, nodes("n1"), nodes("n1"), nodes("n2"));

        assertThat(planText("n1", both))
                .contains("the catalog: n1 transfers leadership, n2 votes")
                .endsWith("After that no other node may fail before a new one has joined.");
        assertThat(planText("n1", alone))
                .isEqualTo(
                        """
                        Not possible: the catalog has no voter other than n1: n2 does not answer
                          Start n2 again.""");
    }

    @Test
    void refusesToRemoveTheLastNodeOrAnUnknownNode() {
        assertThat(planText("n1", cluster(1, nodes("n1"), nodes("n1"), NONE)))
                .isEqualTo(
                        """
                        Not possible: n1 is the only node
                          Add another node before you remove this one.""");
        assertThat(planText("n4", cluster(3, nodes("n1 n2 n3"), nodes("n1 n2 n3"), NONE)))
                .isEqualTo(
                        """
                        Not possible: there is no node "n4"
                          The nodes are n1, n2 and n3.""");
    }

    @Test
    void removesOneNodeAtATime() {
        Cluster calm = cluster(4, nodes("n1 n2 n3"), nodes("n2 n3 n4"), NONE);
        List<KnownNode> nodes = new ArrayList<>(calm.nodes());
        nodes.set(3, nodes.get(3).left());
        Cluster busy = new Cluster(nodes, calm.replicas(), calm.heard(), calm.groups(), 1);

        assertThat(planText("n1", busy))
                .isEqualTo(
                        """
                        Not possible: n4 is leaving, and only one node can leave at a time
                          Wait until SHOW NODES no longer lists it.""");
        assertThat(NodeRemovalPlan.of("n4", busy)).isInstanceOf(Possible.class);
    }

    @Test
    void refusesARemovalDuringAnotherMembershipChange() {
        Cluster calm = cluster(3, nodes("n1 n2 n3"), nodes("n1 n2 n3"), NONE);
        Group group = calm.groups().get(1);
        GroupPeers unsettled = new GroupPeers(group.peers().voters(), List.of(), false);
        Cluster busy =
                new Cluster(
                        calm.nodes(),
                        calm.replicas(),
                        calm.heard(),
                        List.of(calm.groups().get(0), new Group(1, unsettled, "n1")),
                        1);

        assertThat(planText("n3", busy))
                .isEqualTo(
                        """
                        Not possible: group 1 has a membership change in progress
                          Try again soon; if that does not help, start all nodes.""");
    }

    /** Every cluster of up to five voters, with every set of nodes that do not answer. */
    @Test
    void allowsARemovalExactlyIfAQuorumAnswersBeforeAndAfter() {
        for (int size = 2; size <= 5; size++) {
            List<String> all = ids(size);
            for (int bits = 0; bits < 1 << size; bits++) {
                List<String> silent = new ArrayList<>();
                for (int i = 0; i < size; i++) {
                    if ((bits >> i & 1) == 1) {
                        silent.add(all.get(i));
                    }
                }
                for (String node : all) {
                    int answer = size - silent.size();
                    int answerAfter = silent.contains(node) ? answer : answer - 1;
                    boolean possible = answer * 2 > size && answerAfter * 2 > size - 1;

                    assertThat(NodeRemovalPlan.of(node, cluster(size, all, all, silent)))
                            .as("%s leaves %s while %s are silent", node, all, silent)
                            .matches(found -> found instanceof Possible == possible);
                }
            }
        }
    }

    private static String planText(String node, Cluster cluster) {
        return String.join("\n", NodeRemovalPlan.of(node, cluster).lines());
    }

    private static Cluster cluster(
            int size, List<String> catalog, List<String> group, List<String> silent) {
        Set<String> heard = new HashSet<>(ids(size));
        silent.forEach(heard::remove);
        List<KnownNode> nodes = ids(size).stream().map(NodeRemovalPlanTest::node).toList();
        return new Cluster(
                nodes, 3, heard, List.of(group(0, catalog, nodes), group(1, group, nodes)), 1);
    }

    private static KnownNode node(String id) {
        UUID directory = new UUID(7, id.charAt(1));
        NodeRecord record = new NodeRecord(id, directory, id + ":7651", id, 7650, "");
        return new KnownNode(record, !id.equals("n1"), "", false, 1);
    }

    private static Group group(int number, List<String> voters, List<KnownNode> nodes) {
        List<String> voting = new ArrayList<>();
        List<String> learning = new ArrayList<>();
        for (KnownNode node : nodes) {
            (voters.contains(node.record().id()) ? voting : learning).add(PeerIds.of(node));
        }
        return new Group(number, new GroupPeers(voting, learning, true), voters.get(0));
    }

    private static List<String> ids(int size) {
        return IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    }

    private static List<String> nodes(String names) {
        return Arrays.asList(names.split(" ", -1));
    }
}
