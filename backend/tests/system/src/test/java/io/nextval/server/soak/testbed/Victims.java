package io.nextval.server.soak.testbed;

import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the nodes that a fault hits. Most choices leave a quorum, so that liveness is checked;
 * the others take it away. Used by one thread, the test's.
 */
public final class Victims {
    private static final double BEYOND_THE_QUORUM = 0.15;

    private final TestCluster cluster;
    private final Quorum quorum;
    private final Set<NodeProcess> claimed = ConcurrentHashMap.newKeySet();

    private boolean asManyAsAllowed;

    Victims(TestCluster cluster, Quorum quorum) {
        this.cluster = cluster;
        this.quorum = quorum;
    }

    /** From now on, a fault hits every node that the quorum can spare, and at least one. */
    public void hitAsManyAsTheQuorumAllows() {
        asManyAsAllowed = true;
    }

    /** The nodes whose process and disk no fault controls now. */
    public List<NodeProcess> unclaimed() {
        return cluster.nodes().stream().filter(node -> !claimed.contains(node)).toList();
    }

    /** Whether any fault affects the node with this id now. Thread-safe. */
    boolean isHit(String id) {
        return quorum.isImpaired(id) || claimed.stream().anyMatch(node -> node.id().equals(id));
    }

    /** At least one and at most {@code most} of the candidates; none if there is none. */
    public List<NodeProcess> choose(List<NodeProcess> candidates, int most, Random random) {
        List<NodeProcess> order = new ArrayList<>(candidates);
        Collections.shuffle(order, random);
        boolean beyond = !asManyAsAllowed && random.nextDouble() < BEYOND_THE_QUORUM;
        if (!beyond && quorum.spare() <= 0) {
            order.sort(Comparator.comparing(node -> !quorum.isImpaired(node)));
        }
        int limit = Math.max(1, Math.min(most, beyond ? order.size() : quorum.spare()));
        int count = asManyAsAllowed ? limit : 1 + random.nextInt(limit);
        return List.copyOf(order.subList(0, Math.min(count, order.size())));
    }

    /** Chooses among the unclaimed nodes, and claims the chosen ones. */
    public List<NodeProcess> claim(int most, Random random) {
        return claim(choose(unclaimed(), most, random));
    }

    /** Gives a fault control of these nodes' processes and disks, and counts them as impaired. */
    public List<NodeProcess> claim(List<NodeProcess> nodes) {
        claimed.addAll(nodes);
        quorum.impair(nodes);
        return nodes;
    }

    public void release(List<NodeProcess> nodes) {
        nodes.forEach(claimed::remove);
        quorum.restore(nodes);
    }

    /** Releases a node that was started again. */
    public void releaseStarted(NodeProcess node) {
        claimed.remove(node);
        quorum.restoreStarted(List.of(node));
    }

    /** Keeps other faults off a node that is joining, and does not count towards a quorum yet. */
    public void shield(NodeProcess joining, boolean shielded) {
        if (shielded) {
            claimed.add(joining);
        } else {
            claimed.remove(joining);
        }
    }
}
