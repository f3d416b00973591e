package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/** Which nodes vote in each group, and that a group reaches its layout in safe steps. */
class GroupLayoutTest {
    private static final int GROUPS = 3;
    private static final int REPLICAS = 3;
    private static final int STEPS_MAX = 60;

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 9})
    void spreadsVotersAndLeadersEvenly(int size) {
        Map<String, Integer> votes = new HashMap<>();
        Set<String> leaders = new HashSet<>();
        List<KnownNode> nodes = nodes(size);
        nodes.forEach(node -> votes.put(node.record().id(), 0));
        for (int group = 1; group <= GROUPS; group++) {
            List<String> voters = GroupLayout.voters(group, GROUPS, nodes, REPLICAS);
            assertThat(voters).hasSize(REPLICAS).doesNotHaveDuplicates();
            voters.forEach(voter -> votes.merge(voter, 1, Integer::sum));
            leaders.add(voters.get(0));
        }

        assertThat(leaders).hasSize(GROUPS);
        assertThat(Collections.max(votes.values()) - Collections.min(votes.values()))
                .as("%s", votes)
                .isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 3", "4, 3", "5, 5", "9, 5"})
    void theCatalogHasAnOddNumberOfVotersAndAtMostFive(int size, int voters) {
        assertThat(GroupLayout.voters(0, GROUPS, nodes(size), REPLICAS)).hasSize(voters);
    }

    @Test
    void votersAreInDifferentZonesIfThereAreEnoughZones() {
        List<KnownNode> nodes = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            nodes.add(node("n" + i, "zone" + i / 2));
        }
        for (int group = 1; group <= GROUPS; group++) {
            assertThat(GroupLayout.voters(group, GROUPS, nodes, REPLICAS))
                    .extracting(id -> (id.charAt(1) - '0') / 2)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void theSecondNodeIsALearnerUntilTheThirdJoins() {
        GroupPeers one = new GroupPeers(List.of("n0"), List.of(), true);

        GroupPeers two = settle(1, one, nodes(2), "n0", Set.of());
        GroupPeers three = settle(1, two, nodes(3), "n0", Set.of());

        assertThat(two).isEqualTo(new GroupPeers(List.of("n0"), List.of("n1"), true));
        assertThat(three).isEqualTo(new GroupPeers(List.of("n0", "n1", "n2"), List.of(), true));
    }

    @Test
    void bothRemainingVotersKeepTheirVotesAfterARemoval() {
        GroupPeers three = new GroupPeers(List.of("n0", "n1", "n2"), List.of(), true);

        GroupPeers two = settle(1, three, nodes(2), "n1", Set.of("n2"));

        assertThat(two).isEqualTo(new GroupPeers(List.of("n0", "n1"), List.of(), true));
    }

    @Test
    void doesNotPromoteANodeThatIsDown() {
        GroupPeers three = new GroupPeers(List.of("n0", "n1", "n2"), List.of(), true);
        List<KnownNode> nodes = nodes(5);

        GroupPeers settled = settle(2, three, nodes, "n0", Set.of("n3", "n4"));

        assertThat(settled.voters()).containsExactly("n0", "n1", "n2");
        assertThat(settled.learners()).containsExactly("n3", "n4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n0", "n1", "n2", "n3"})
    void aGroupThatShrinksKeepsTheVotersThatAnswer(String dead) {
        List<String> all = List.of("n0", "n1", "n2", "n3");
        List<String> live = all.stream().filter(node -> !node.equals(dead)).toList();
        for (int group = 0; group <= GROUPS; group++) {
            GroupPeers four = new GroupPeers(all, List.of(), true);

            GroupPeers three = settle(group, four, nodes(4), live.get(0), Set.of(dead));

            assertThat(three.voters()).as("group %s", group).isEqualTo(live);
        }
    }

    /**
     * Clusters grow and shrink at random, also while earlier changes are under way and nodes are
     * down. Each step must be safe for Raft, and each group must reach its layout.
     */
    @Test
    void reachesTheWantedVotersInSafeSteps() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            int group = random.nextInt(GROUPS + 1);
            List<KnownNode> nodes = new ArrayList<>(nodes(1 + random.nextInt(5)));
            GroupPeers now = new GroupPeers(List.of("n0"), List.of(), true);
            String leader = "n0";
            for (int change = 0; change < 8; change++) {
                if (random.nextBoolean() && nodes.size() > 1) {
                    nodes.remove(random.nextInt(nodes.size()));
                } else {
                    nodes.add(node("n" + (10 + 10 * seed + change), ""));
                }
                Set<String> down = new HashSet<>();
                nodes.stream()
                        .filter(node -> random.nextInt(4) == 0)
                        .forEach(node -> down.add(node.record().id()));
                for (int step = random.nextInt(6); step > 0; step--) {
                    leader = leader(group, now, nodes, leader);
                    now = step(group, now, nodes, leader, down);
                }
            }

            for (int step = 0; step < STEPS_MAX; step++) {
                leader = leader(group, now, nodes, leader);
                now = step(group, now, nodes, leader, Set.of());
            }

            List<String> wanted = GroupLayout.voters(group, GROUPS, nodes, REPLICAS);
            List<String> all = nodes.stream().map(node -> node.record().id()).toList();
            if (wanted.size() == 1) { // any node may vote, and two of three may remain
                assertThat(now.voters()).as("seed %s", seed).hasSizeBetween(1, nodes.size());
                assertThat(all).as("seed %s", seed).containsAll(now.voters());
            } else {
                assertThat(now.voters())
                        .as("seed %s", seed)
                        .containsExactlyInAnyOrderElementsOf(wanted);
            }
            assertThat(all).as("seed %s", seed).allMatch(now::has);
            assertThat(now.voters().size() + now.learners().size()).isEqualTo(all.size());
        }
    }

    private static GroupPeers settle(
            int group, GroupPeers from, List<KnownNode> nodes, String leader, Set<String> down) {
        GroupPeers now = from;
        for (int step = 0; step < STEPS_MAX; step++) {
            now = step(group, now, nodes, leader, down);
        }
        return now;
    }

    private static String leader(int group, GroupPeers now, List<KnownNode> nodes, String leader) {
        return GroupLayout.leader(
                now,
                now.voters().contains(leader) ? leader : now.voters().get(0),
                GroupLayout.voters(group, GROUPS, nodes, REPLICAS),
                nodes.stream().map(node -> node.record().id()).toList());
    }

    private static GroupPeers step(
            int group, GroupPeers now, List<KnownNode> nodes, String leader, Set<String> down) {
        @Nullable GroupPeers next =
                GroupLayout.next(
                        now,
                        leader,
                        GroupLayout.voters(group, GROUPS, nodes, REPLICAS),
                        nodes.stream().map(node -> node.record().id()).toList(),
                        peer -> !down.contains(peer));
        if (next == null) {
            return now;
        }
        long added = next.voters().stream().filter(m -> !now.voters().contains(m)).count();
        long kept = next.voters().size() - added;
        assertThat(next).isNotEqualTo(now);
        assertThat(next.voters())
                .as("no node that is down is promoted")
                .noneMatch(voter -> down.contains(voter) && !now.voters().contains(voter));
        assertThat(next.voters()).contains(leader);
        assertThat(added + now.voters().size() - kept <= 1).as("from %s to %s", now, next).isTrue();
        assertThat(next.voters()).noneMatch(next.learners()::contains);
        return new GroupPeers(next.voters(), next.learners(), true);
    }

    private static List<KnownNode> nodes(int size) {
        List<KnownNode> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            nodes.add(node("n" + i, ""));
        }
        return nodes;
    }

    private static KnownNode node(String id, String zone) {
        return new KnownNode(
                new NodeRecord(id, new UUID(0, id.hashCode()), "h:1", "h", 2, "h:3"),
                false,
                zone,
                false,
                1);
    }
}
