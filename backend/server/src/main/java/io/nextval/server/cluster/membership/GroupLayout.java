package io.nextval.server.cluster.membership;

import io.nextval.server.consensus.raft.GroupPeers;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Which nodes are to vote in which group, and the next step towards that. Every node has every
 * group, so a node that begins to vote has the log already, and a node that ceases to keeps it.
 *
 * <p>A group has an odd number of members: an even one tolerates no more losses than one less. So
 * the second node of a cluster learns until there is a third, then both get their votes in one
 * step, and adding a node never makes the cluster more fragile. Where two vote after a third was
 * removed, both go on, since one alone would be the only safe copy.
 *
 * <p>Pure functions of what the catalog and the group's log say. Nodes go by the names of {@link
 * PeerIds}.
 */
public final class GroupLayout {
    /** The catalog is small, and without it nobody logs in and nothing is created. */
    private static final int CATALOG_MEMBERS_MAX = 5;

    private GroupLayout() {}

    /**
     * The members that a group is to have, first the one that is to lead it. Neighbours in a ring
     * of all nodes, in which those of one zone stand apart.
     *
     * @param group 0 is the catalog
     * @param groups how many sequencer groups there are
     * @param replicas how many members a sequencer group is to have
     */
    public static List<String> members(int group, int groups, List<KnownNode> nodes, int replicas) {
        List<String> ring = ring(nodes);
        int size = ring.size();
        int most = group == 0 ? Math.max(CATALOG_MEMBERS_MAX, replicas) : replicas;
        int count = Math.min(most, size);
        count -= count > 0 && count % 2 == 0 ? 1 : 0;
        int first = group == 0 ? 0 : 1 + (group - 1) * size / Math.max(1, groups);
        List<String> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(ring.get((first + i) % size));
        }
        return members;
    }

    /** The nodes that stay, one of each zone after the other. */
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
     * The next change of a group; null if it is as it should be, or has to wait. After it, a
     * majority answers, or it is not made.
     *
     * @param now who is in it; settled
     * @param self the leader, who cannot take its own vote away: it has to give up the lead first
     * @param wanted what {@link #members} says
     * @param staying all nodes of the cluster but those that leave
     * @param ready whether a node was heard of lately and has nearly all of the log
     */
    static @Nullable GroupPeers next(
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

    /** As {@link #next}, whoever answers afterwards. */
    static @Nullable GroupPeers step(
            GroupPeers now,
            String self,
            List<String> wanted,
            Collection<String> staying,
            Predicate<String> ready) {
        Set<String> members = new HashSet<>(now.voters());
        List<String> heirs =
                wanted.stream().filter(p -> now.learners().contains(p) && ready.test(p)).toList();
        String leaving = first(now.voters(), p -> !staying.contains(p) && !p.equals(self));
        if (leaving != null) {
            if (!heirs.isEmpty() && members.size() > 2) {
                return now.without(leaving).withMember(heirs.get(0));
            }
            return now.without(leaving);
        }
        String gone = first(now.learners(), p -> !staying.contains(p));
        if (gone != null) {
            return now.without(gone);
        }
        String missing = first(staying, p -> !now.has(p));
        if (missing != null) {
            return now.withLearner(missing);
        }
        boolean odd = members.size() % 2 == 1;
        boolean needsHeir = !staying.contains(self) && members.size() == 1;
        if (needsHeir || members.size() < wanted.size()) {
            if (heirs.size() > 1 && odd) {
                return now.withMember(heirs.get(0)).withMember(heirs.get(1));
            }
            return heirs.isEmpty() || (odd && !needsHeir) ? null : now.withMember(heirs.get(0));
        }
        if (wanted.size() < 3) {
            return null;
        }
        String surplus = first(now.voters(), p -> !wanted.contains(p) && !p.equals(self));
        if (members.size() > wanted.size()) {
            // A silent voter goes first; if it is wanted, it displaces the surplus one on return.
            String silent = first(now.voters(), p -> !ready.test(p) && !p.equals(self));
            String demoted = silent != null ? silent : surplus;
            return demoted == null ? null : now.demoted(demoted);
        }
        return heirs.isEmpty() || surplus == null
                ? null
                : now.demoted(surplus).withMember(heirs.get(0));
    }

    /**
     * The member that is to lead: the first of the wanted ones that votes already; else the leader
     * keeps the lead, unless it leaves.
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
