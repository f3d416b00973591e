package io.nextval.server.cluster.membership;

import io.nextval.server.consensus.raft.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What follows when a node is told to leave the cluster, or what is in its way: a pure function of
 * what the catalog's leader knows.
 */
public sealed interface NodeRemovalPlan {

    /**
     * The cluster as it is.
     *
     * @param replicas how many members a sequencer group is to have
     * @param heard ids of the nodes that answer
     * @param groups all groups, the catalog among them
     */
    record Cluster(List<KnownNode> nodes, int replicas, Set<String> heard, List<Group> groups) {}

    /**
     * One group.
     *
     * @param number 0 for the catalog
     * @param leader id of the node that leads, empty if none does
     */
    record Group(int number, GroupPeers peers, String leader) {}

    /** What a person is told, line by line. */
    List<String> lines();

    /** The node can leave, in these steps. */
    record Possible(List<String> lines) implements NodeRemovalPlan {}

    /**
     * The node cannot leave now.
     *
     * @param cause why not
     * @param remedy what to do about it
     */
    record Blocked(String cause, String remedy) implements NodeRemovalPlan {
        @Override
        public List<String> lines() {
            return List.of("Not possible: " + cause, "  " + remedy);
        }
    }

    /** What follows when the node with this id is told to leave. */
    static NodeRemovalPlan of(String node, Cluster cluster) {
        Blocked blocked = blocked(node, cluster.nodes());
        if (blocked != null) {
            return blocked;
        }
        List<KnownNode> nodes =
                cluster.nodes().stream().map(n -> isCalled(node, n) ? n.left() : n).toList();
        Cluster without = new Cluster(nodes, cluster.replicas(), cluster.heard(), cluster.groups());
        boolean answers = cluster.heard().contains(node);
        List<String> lines = new ArrayList<>();
        lines.add("Node " + node + (answers ? " leaves:" : " does not answer, and is removed:"));
        int spare = Integer.MAX_VALUE;
        for (Group group : cluster.groups()) {
            GroupRemovalPlan steps = new GroupRemovalPlan(node, group, without);
            blocked = steps.take();
            if (blocked != null) {
                return blocked;
            }
            lines.add("  " + steps.line());
            spare = Math.min(spare, steps.spare());
        }
        lines.add(
                answers
                        ? "  then its process exits"
                        : "  if it is started again, it exits immediately");
        lines.add(
                switch (spare) {
                    case 0 -> "After that no other node may fail before a new one has joined.";
                    case 1 -> "After that one other node may fail.";
                    default -> "After that " + spare + " other nodes may fail.";
                });
        return new Possible(List.copyOf(lines));
    }

    private static boolean isCalled(String id, KnownNode node) {
        return node.record().id().equals(id);
    }

    /** What is in the way whatever the groups are like. */
    private static @Nullable Blocked blocked(String node, List<KnownNode> nodes) {
        List<KnownNode> others = nodes.stream().filter(n -> !isCalled(node, n)).toList();
        List<String> ids = others.stream().map(n -> n.record().id()).toList();
        if (others.size() == nodes.size()) {
            return new Blocked(
                    "there is no node \"" + node + '"',
                    "The nodes are " + NodeNames.and(ids) + ".");
        } else if (others.isEmpty()) {
            return new Blocked(
                    node + " is the only node", "Add another node before you remove this one.");
        }
        for (KnownNode other : others) {
            if (other.leaving()) {
                return new Blocked(
                        other.record().id() + " is leaving, and only one node can leave at a time",
                        "Wait until SHOW NODES no longer lists it.");
            }
        }
        return null;
    }
}
