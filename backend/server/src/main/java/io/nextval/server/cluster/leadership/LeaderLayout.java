package io.nextval.server.cluster.leadership;

import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.consensus.raft.GroupPeers;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which nodes may lead each group, and which of them leads it unless the load is uneven. A pure
 * function of the catalog and the groups' voters, so all nodes reach the same result.
 */
final class LeaderLayout {
    /**
     * The possible leaders of one group, by node id.
     *
     * @param preferred the leader of an idle or evenly loaded cluster
     * @param candidates the voters that keep their votes. Any other leader must hand over, because
     *     a leader cannot take its own vote away
     * @param inZone the candidates in the leader zone
     * @param spread whether the group counts when a leader zone spreads groups by their number
     */
    record Choice(String preferred, List<String> candidates, List<String> inZone, boolean spread) {
        /** The nodes to which this leader may hand the group without leaving the leader zone. */
        List<String> peersOf(String leader) {
            return inZone.contains(leader) ? inZone : candidates;
        }
    }

    private final List<KnownNode> nodes;
    private final int replicas;
    private final int wantedGroups;
    private final String zone;

    /**
     * @param replicas how many voters a sequencer group should have
     * @param wantedGroups how many groups should own slots
     * @param zone the leader zone; empty for none
     */
    LeaderLayout(List<KnownNode> nodes, int replicas, int wantedGroups, String zone) {
        this.nodes = nodes;
        this.replicas = replicas;
        this.wantedGroups = wantedGroups;
        this.zone = zone;
    }

    /** Sorts node ids so that those in the leader zone come first. */
    static Comparator<String> zoneFirst(GroupState catalog) {
        Set<String> inZone = nodesIn(catalog.placement().leaderZone(), catalog.knownNodes());
        return Comparator.comparing(node -> !inZone.contains(node));
    }

    private static Set<String> nodesIn(String zone, List<KnownNode> nodes) {
        return nodes.stream()
                .filter(node -> !zone.isEmpty() && node.zone().equals(zone))
                .map(node -> node.record().id())
                .collect(Collectors.toSet());
    }

    /**
     * The choice for each group, the catalog first.
     *
     * @param peers the members of each group
     * @param leaders the node that leads each group; empty if it is unknown
     */
    List<Choice> choices(List<GroupPeers> peers, List<String> leaders) {
        List<Choice> choices = new ArrayList<>();
        for (int group = 0; group < peers.size(); group++) {
            choices.add(choice(group, peers.get(group), leaders.get(group)));
        }
        spreadOverZone(choices);
        return choices;
    }

    private Choice choice(int group, GroupPeers peers, String leader) {
        List<String> wanted = GroupLayout.members(group, wantedGroups, nodes, replicas);
        List<String> staying = nodes.stream().filter(n -> !n.leaving()).map(PeerIds::of).toList();
        List<String> candidates = voting(wanted, peers);
        String leaderPeer =
                peers.voters().stream()
                        .filter(peer -> PeerIds.node(peer).equals(leader))
                        .findFirst()
                        .orElse(leader);
        return new Choice(
                PeerIds.node(GroupLayout.leader(peers, leaderPeer, wanted, staying)),
                candidates.isEmpty() ? voting(staying, peers) : candidates,
                candidates.stream().filter(nodesIn(zone, nodes)::contains).toList(),
                !zone.isEmpty() && group >= 1 && group <= wantedGroups);
    }

    private static List<String> voting(List<String> some, GroupPeers peers) {
        return some.stream().filter(peers.voters()::contains).map(PeerIds::node).toList();
    }

    /** Groups with slots choose first, and among them those with the fewest voters in the zone. */
    private static void spreadOverZone(List<Choice> choices) {
        List<Integer> order =
                IntStream.range(0, choices.size())
                        .filter(group -> !choices.get(group).inZone().isEmpty())
                        .boxed()
                        .sorted(
                                Comparator.comparing(
                                                (Integer group) -> !choices.get(group).spread())
                                        .thenComparing(group -> choices.get(group).inZone().size()))
                        .toList();
        Map<String, Integer> led = new HashMap<>();
        for (int group : order) {
            Choice choice = choices.get(group);
            String node =
                    Collections.min(
                            choice.inZone(), Comparator.comparing(id -> led.getOrDefault(id, 0)));
            led.merge(node, 1, Integer::sum);
            choices.set(
                    group, new Choice(node, choice.candidates(), choice.inZone(), choice.spread()));
        }
    }
}
