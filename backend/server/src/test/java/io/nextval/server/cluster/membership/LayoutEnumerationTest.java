package io.nextval.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Takes every step that the layout and the replacement of dead voters can take: from any set of
 * voters, with any nodes down, any node joining or leaving, and any live voter as the leader. A set
 * of nodes is a bit mask.
 */
@Timeout(120)
class LayoutEnumerationTest {
    private static final int NODES_MAX = 7;
    private static final int SETS = 1 << NODES_MAX;
    private static final List<List<String>> IDS =
            IntStream.range(0, SETS)
                    .mapToObj(
                            set ->
                                    IntStream.range(0, NODES_MAX)
                                            .filter(i -> (set >> i & 1) == 1)
                                            .mapToObj(i -> "n" + i)
                                            .toList())
                    .toList();

    private final Map<List<Integer>, Boolean> intersections = new HashMap<>();
    private long steps;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, NODES_MAX})
    @Tag("thorough")
    void quorumsIntersectAtEveryStepAndTheLayoutConverges(int size) {
        int all = (1 << size) - 1;
        for (int replicas = 3; replicas <= Math.max(3, size); replicas += 2) {
            for (int leaving = 0; leaving <= all; leaving = Math.max(1, leaving * 2)) {
                for (int down = 0; down < all; down++) {
                    new Situation(all, replicas, leaving, down, 0).explore();
                    if (down != 0) {
                        new Situation(all, replicas, leaving, down, down).explore();
                    }
                }
            }
        }
        System.out.println(size + " nodes: " + steps + " steps");
        assertThat(steps).isPositive();
    }

    @Test
    void theCheckRejectsTheStepsOfEarlierReleases() {
        assertThat(intersect(0b0111, 0b1110)).as("a swap").isFalse();
        assertThat(intersect(0b00111, 0b11111)).as("three to five").isFalse();
        assertThat(intersect(0b001, 0b111)).as("one to three").isFalse();
        assertThat(intersect(0b0111, 0b1111)).isTrue();
    }

    /** Tries all pairs of majorities. */
    private boolean intersect(int one, int other) {
        return intersections.computeIfAbsent(
                List.of(one, other),
                key ->
                        majorities(one)
                                .noneMatch(a -> majorities(other).anyMatch(b -> (a & b) == 0)));
    }

    private static IntStream majorities(int voters) {
        return IntStream.range(0, SETS)
                .filter(set -> (set & ~voters) == 0 && isQuorum(set, voters));
    }

    private static boolean isQuorum(int nodes, int voters) {
        return 2 * Integer.bitCount(nodes & voters) > Integer.bitCount(voters);
    }

    private static int set(List<String> ids) {
        int set = 0;
        for (String id : ids) {
            set |= bit(id);
        }
        return set;
    }

    private static int bit(String id) {
        return 1 << (id.charAt(1) - '0');
    }

    private record State(int voters, int members) {
        @Override
        public String toString() {
            return "voters " + IDS.get(voters) + " of " + IDS.get(members);
        }
    }

    /** The catalog and the health of the nodes, which stay the same while the group changes. */
    private final class Situation {
        private final int all;
        private final int staying;
        private final int live;
        private final int dead;
        private final List<String> wanted;
        private final Predicate<String> ready;
        private final VoterReplacement replacement;
        private final Set<State> path = new HashSet<>();
        private final Set<State> explored = new HashSet<>();

        Situation(int all, int replicas, int leaving, int down, int dead) {
            this.all = all;
            this.staying = all & ~leaving;
            this.live = all & ~down;
            this.dead = dead;
            List<KnownNode> nodes =
                    IDS.get(staying).stream()
                            .map(
                                    id ->
                                            new KnownNode(
                                                    new NodeRecord(
                                                            id,
                                                            new UUID(0, 0),
                                                            "h:1",
                                                            "h",
                                                            2,
                                                            "h:3"),
                                                    false,
                                                    "",
                                                    false,
                                                    1))
                            .toList();
            wanted = GroupLayout.voters(1, 1, nodes, replicas);
            ready = id -> (bit(id) & live) != 0;
            replacement = new VoterReplacement(wanted, nodes, id -> (bit(id) & dead) != 0, ready);
        }

        void explore() {
            for (int voters = 1; voters <= all; voters++) {
                if (isQuorum(live, voters)) {
                    // Once with a node that has yet to join.
                    visit(new State(voters, all & ~Integer.lowestOneBit(staying & ~voters)));
                    visit(new State(voters, all));
                }
            }
        }

        private void visit(State state) {
            require(!path.contains(state), state, "is reached again and again");
            if (!explored.add(state)) {
                return;
            }
            path.add(state);
            GroupPeers now =
                    new GroupPeers(
                            IDS.get(state.voters), IDS.get(state.members & ~state.voters), true);
            boolean atRest = true;
            for (String leader : IDS.get(state.voters & live)) {
                GroupPeers next = GroupLayout.next(now, leader, wanted, IDS.get(staying), ready);
                next = next == null ? replacement.next(now) : next;
                if (next != null) {
                    atRest = false;
                    State after =
                            new State(
                                    set(next.voters()), set(next.voters()) | set(next.learners()));
                    check(state, after, bit(leader));
                    visit(after);
                }
            }
            if (atRest) {
                checkEnd(state);
            }
            path.remove(state);
        }

        private void check(State before, State after, int leader) {
            steps++;
            require(
                    intersect(before.voters, after.voters),
                    before,
                    "has a quorum that misses one of its next step");
            require(
                    Integer.bitCount(before.voters ^ after.voters)
                                    + Integer.bitCount(before.members ^ after.members)
                            == 1,
                    before,
                    "changes several things at once");
            require((after.voters & leader) != 0, before, "loses its leader");
            require(isQuorum(live, after.voters), before, "loses its quorum");
            require(
                    (after.voters & ~before.voters & ~live) == 0,
                    before,
                    "promotes a node that is down");
        }

        private void checkEnd(State state) {
            int liveStaying = Integer.bitCount(live & staying);
            if (live == all) {
                require(state.members == staying, state, "is the end, with the wrong nodes");
                require(
                        wanted.size() < 3 || state.voters == set(wanted),
                        state,
                        "is the end, with the wrong voters");
            } else if (dead != 0
                    && staying == all
                    && wanted.size() >= 3
                    && liveStaying >= wanted.size()) {
                require(
                        (state.voters & dead) == 0
                                && Integer.bitCount(state.voters) == wanted.size(),
                        state,
                        "is the end, although enough nodes are alive");
            }
        }

        private void require(boolean condition, State state, String otherwise) {
            if (!condition) {
                throw new AssertionError(
                        "%s %s: wanted %s, staying %s, live %s, dead %s"
                                .formatted(
                                        state,
                                        otherwise,
                                        wanted,
                                        IDS.get(staying),
                                        IDS.get(live),
                                        IDS.get(dead)));
            }
        }
    }
}
