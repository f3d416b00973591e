package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.consensus.peers.PeerIds;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private LeaderLayout() {}

    /** The choice for each group, the catalog first. */
    static List<Choice> choices(CatalogSummary catalog, List<GroupHealth> groups) {
        List<Choice> choices = new ArrayList<>();
        for (GroupHealth group : groups) {
            choices.add(choice(catalog, group));
        }
        if (!catalog.leaderZone().isEmpty()) {
            spreadOverZone(choices);
        }
        return choices;
    }

    private static Choice choice(CatalogSummary catalog, GroupHealth group) {
        List<String> wanted = voting(catalog.layout().get(group.number()), group);
        List<String> candidates = wanted.isEmpty() ? voting(catalog.staying(), group) : wanted;
        // Until a wanted node votes, the leader keeps the group unless it is leaving.
        boolean stays =
                candidates.isEmpty() || (wanted.isEmpty() && candidates.contains(group.leader()));
        String zone = catalog.leaderZone();
        return new Choice(
                stays || !catalog.formed() ? group.leader() : candidates.get(0),
                candidates,
                zone.isEmpty()
                        ? List.of()
                        : wanted.stream().filter(id -> isIn(zone, id, catalog)).toList(),
                !zone.isEmpty() && group.number() >= 1 && group.number() <= catalog.wantedGroups());
    }

    private static boolean isIn(String zone, String id, CatalogSummary catalog) {
        return catalog.nodes().stream()
                .anyMatch(node -> node.record().id().equals(id) && node.zone().equals(zone));
    }

    /** The node ids of those peers that vote in the group. */
    private static List<String> voting(List<String> peers, GroupHealth group) {
        List<String> ids = new ArrayList<>();
        for (String peer : peers) {
            if (group.peers().voters().contains(peer)) {
                ids.add(PeerIds.node(peer));
            }
        }
        return ids;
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
