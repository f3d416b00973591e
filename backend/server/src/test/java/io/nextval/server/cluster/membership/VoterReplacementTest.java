package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

@Timeout(60)
class VoterReplacementTest {
    private static final int GROUPS = 3;
    private static final int STEPS_MAX = 30;
    private static final List<String> FIRST_THREE = List.of("n0", "n1", "n2");

    @Test
    void prefersALearnerFromTheZoneThatLostItsVoter() {
        GroupPeers now = new GroupPeers(FIRST_THREE, List.of("n3", "n4", "n5"), true);

        assertThat(next(now, nodes(6), Set.of("n2"), Set.of())).isEqualTo(now.promoted("n5"));
        assertThat(next(now, nodes(6), Set.of("n2"), Set.of("n5"))).isEqualTo(now.promoted("n3"));
    }

    @Test
    void changesNothingWithoutADeadVoterAndAReadyLearnerThatStays() {
        GroupPeers now = new GroupPeers(FIRST_THREE, List.of("n3"), true);
        List<KnownNode> leaving = new ArrayList<>(nodes(4));
        leaving.set(3, leaving.get(3).left());

        assertThat(next(now, nodes(4), Set.of(), Set.of("n2"))).isNull();
        assertThat(next(now, nodes(4), Set.of("n2"), Set.of("n3"))).isNull();
        assertThat(next(now, leaving, Set.of("n2"), Set.of())).isNull();
    }

    private static @Nullable GroupPeers next(
            GroupPeers now, List<KnownNode> nodes, Set<String> dead, Set<String> lagging) {
        return new VoterReplacement(
                        FIRST_THREE,
                        nodes,
                        dead::contains,
                        peer -> !dead.contains(peer) && !lagging.contains(peer))
                .next(now);
    }

    /** Starts from three voters anywhere, as after an upgrade or earlier replacements. */
    @Test
    void endsWithAsManyLiveVotersAsPossibleAndReturnsToTheLayout() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<KnownNode> nodes = nodes(4 + random.nextInt(6));
            List<String> ids = new ArrayList<>(ids(nodes));
            Collections.shuffle(ids, random);
            List<String> wanted =
                    GroupLayout.voters(
                            random.nextInt(GROUPS + 1), GROUPS, nodes, 3 + 2 * random.nextInt(3));
            GroupPeers start =
                    new GroupPeers(
                            sorted(ids.subList(0, 3)), sorted(ids.subList(3, ids.size())), true);
            Set<String> dead = Set.copyOf(ids.subList(2, 3 + random.nextInt(ids.size() - 2)));

            GroupPeers replaced = settle(start, nodes, wanted, dead, random);

            assertThat(live(replaced, dead))
                    .as("seed %s: %s without %s", seed, replaced, dead)
                    .isEqualTo(
                            Math.min(wanted.size(), ids.size() - dead.size())
                                            >= replaced.voters().size()
                                    ? replaced.voters().size()
                                    : ids.size() - dead.size());
            if (ids.size() - dead.size() >= wanted.size()) {
                assertThat(replaced.voters()).as("seed %s", seed).hasSameSizeAs(wanted);
            }
            assertThat(settle(replaced, nodes, wanted, Set.of(), random).voters())
                    .as("seed %s", seed)
                    .containsExactlyInAnyOrderElementsOf(wanted);
        }
    }

    /** Takes steps until no live voter would take one as the leader. */
    private static GroupPeers settle(
            GroupPeers start,
            List<KnownNode> nodes,
            List<String> wanted,
            Set<String> dead,
            Random random) {
        GroupPeers now = start;
        for (int step = 0; step < STEPS_MAX; step++) {
            List<String> leaders = new ArrayList<>(now.voters());
            leaders.removeAll(dead);
            Collections.shuffle(leaders, random);
            GroupPeers next = null;
            for (int i = 0; next == null && i < leaders.size(); i++) {
                next =
                        GroupLayout.next(
                                now, leaders.get(i), wanted, ids(nodes), p -> !dead.contains(p));
                if (next == null) {
                    next =
                            new VoterReplacement(
                                            wanted, nodes, dead::contains, p -> !dead.contains(p))
                                    .next(now);
                }
            }
            if (next == null) {
                return now;
            }
            assertThat(spare(next, dead))
                    .as("%s to %s", now, next)
                    .isGreaterThanOrEqualTo(spare(now, dead));
            assertThat(ids(nodes)).allMatch(next::has);
            now = new GroupPeers(next.voters(), next.learners(), true);
        }
        throw new AssertionError("the voters keep changing: " + now + " without " + dead);
    }

    private static int live(GroupPeers peers, Set<String> dead) {
        return (int) peers.voters().stream().filter(voter -> !dead.contains(voter)).count();
    }

    private static int spare(GroupPeers peers, Set<String> dead) {
        return live(peers, dead) - (peers.voters().size() / 2 + 1);
    }

    private static List<String> sorted(List<String> ids) {
        return ids.stream().sorted().toList();
    }

    private static List<String> ids(List<KnownNode> nodes) {
        return nodes.stream().map(node -> node.record().id()).toList();
    }

    /** Nodes in three alternating zones. */
    private static List<KnownNode> nodes(int size) {
        return IntStream.range(0, size)
                .mapToObj(
                        i ->
                                new KnownNode(
                                        new NodeRecord(
                                                "n" + i, new UUID(0, i), "h:1", "h", 2, "h:3"),
                                        false,
                                        "zone" + i % 3,
                                        false,
                                        1))
                .toList();
    }
}
