package io.nextval.server.cluster.membership;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which nodes should vote in each group, and the next step towards that. Every node has
 * every group, so a promoted node already has the log, and a demoted node keeps it.
 *
 * <p>Each step adds or removes a learner, or changes the role of one node. To replace a voter, the
 * leader first promotes the successor, so the group never has fewer live voters than before.
 *
 * <p>A group should have an odd number of voters, because an even number tolerates no more failures
 * than one less. So a group with an odd number grows only when two learners are ready. If two
 * voters remain after a removal, both keep their votes, since one alone would be the only safe
 * copy.
 *
 * <p>All methods are pure functions. Nodes are named by their {@linkplain PeerIds peer ids}.
 */
public final class GroupLayout {
    /** The catalog is small, and logins and DDL depend on it. */
    private static final int CATALOG_VOTERS_MAX = 5;

    private GroupLayout() {}

    /**
     * The voters that a group should have, its preferred leader first. They are consecutive nodes
     * of a ring in which the zones alternate.
     *
     * @param group 0 is the catalog
     * @param groups how many sequencer groups there are
     * @param replicas how many voters a sequencer group should have
     */
    public static List<String> voters(int group, int groups, List<KnownNode> nodes, int replicas) {
        List<String> ring = ring(nodes);
        int size = ring.size();
        int most = group == 0 ? Math.max(CATALOG_VOTERS_MAX, replicas) : replicas;
        int count = Math.min(most, size);
        count -= count > 0 && count % 2 == 0 ? 1 : 0;
        int first = group == 0 ? 0 : 1 + (group - 1) * size / Math.max(1, groups);
        List<String> voters = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            voters.add(ring.get((first + i) % size));
        }
        return voters;
    }

    /** The nodes that are not leaving, taken from each zone in turn. */
    private static List<String> ring(List<KnownNode> nodes) {
        Map<String, List<String>> zones = new TreeMap<>();
        nodes.stream()
                .filter(node -> !node.leaving())
                .sorted(Comparator.comparing(node -> node.record().id()))
                .forEach(
                        node ->
                                zones.computeIfAbsent(node.zone(), zone -> new ArrayList<>())
                                        .add(PeerIds.of(node)));
        List<String> ring = new ArrayList<>();
        for (int i = 0; ring.size() < zones.values().stream().mapToInt(List::size).sum(); i++) {
            for (List<String> zone : zones.values()) {
                if (i < zone.size()) {
                    ring.add(zone.get(i));
                }
            }
        }
        return ring;
    }

    /**
     * The next change of a group; null if none is needed, or if the change has to wait. The voters
     * change only if a quorum of the new voters is ready.
     *
     * @param now the current configuration, which must be stable
     * @param self the leader. It cannot take its own vote away, and must transfer its leadership
     *     first
     * @param wanted the result of {@link #voters}
     * @param staying the nodes of the cluster that are not leaving
     * @param ready whether a node has answered recently and has nearly all of the log
     */
    public static @Nullable GroupPeers next(
            GroupPeers now,
            String self,
            List<String> wanted,
            Collection<String> staying,
            Predicate<String> ready) {
        GroupPeers next = step(now, self, wanted, staying, ready);
        if (next == null || next.voters().equals(now.voters())) {
            return next;
        }
        long answering =
                next.voters().stream().filter(p -> p.equals(self) || ready.test(p)).count();
        return answering * 2 > next.voters().size() ? next : null;
    }

    /** As {@link #next}, without the check for a quorum. */
    static @Nullable GroupPeers step(
            GroupPeers now,
            String self,
            List<String> wanted,
            Collection<String> staying,
            Predicate<String> ready) {
        int voters = now.voters().size();
        boolean odd = voters % 2 == 1;
        List<String> successors =
                wanted.stream().filter(p -> now.learners().contains(p) && ready.test(p)).toList();
        String leaving = first(now.voters(), p -> !staying.contains(p) && !p.equals(self));
        if (leaving != null) {
            return odd && !successors.isEmpty()
                    ? now.promoted(successors.get(0))
                    : now.demoted(leaving);
        }
        String gone = first(now.learners(), p -> !staying.contains(p));
        if (gone != null) {
            return now.without(gone);
        }
        String missing = first(staying, p -> !now.has(p));
        if (missing != null) {
            return now.withLearner(missing);
        }
        boolean onlyVoterLeaves = !staying.contains(self) && voters == 1;
        if (onlyVoterLeaves || voters < wanted.size()) {
            int needed = odd && !onlyVoterLeaves ? 2 : 1;
            return successors.size() < needed ? null : now.promoted(successors.get(0));
        }
        if (wanted.size() < 3) {
            return null;
        }
        String surplus = first(now.voters(), p -> !wanted.contains(p) && !p.equals(self));
        if (voters > wanted.size()) {
            // A silent voter goes first; if it is wanted, it displaces the surplus one on return.
            String silent = first(now.voters(), p -> !ready.test(p) && !p.equals(self));
            String demoted = silent != null ? silent : surplus;
            return demoted == null ? null : now.demoted(demoted);
        }
        return successors.isEmpty() || surplus == null ? null : now.promoted(successors.get(0));
    }

    /**
     * The voter that should lead: the first wanted node that already votes. If there is none, the
     * current leader keeps the group, unless it is leaving.
     */
    public static String leader(
            GroupPeers now, String self, List<String> wanted, Collection<String> staying) {
        String first = first(wanted, now.voters()::contains);
        if (first == null && !staying.contains(self)) {
            first = first(now.voters(), staying::contains);
        }
        return first == null ? self : first;
    }

    private static @Nullable String first(Collection<String> from, Predicate<String> which) {
        return from.stream().filter(which).findFirst().orElse(null);
    }
}
