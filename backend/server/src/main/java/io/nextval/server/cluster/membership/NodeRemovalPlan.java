package io.nextval.server.cluster.membership;

import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The result of a dry run of ALTER CLUSTER REMOVE NODE: either the steps, or what blocks the
 * removal. A pure function of what the catalog's leader knows.
 */
public sealed interface NodeRemovalPlan {

    /**
     * The current state of the cluster.
     *
     * @param replicas the target number of voters per sequencer group
     * @param heard the ids of the nodes that respond
     * @param groups all groups, including the catalog
     */
    record Cluster(
            List<KnownNode> nodes,
            int replicas,
            Set<String> heard,
            List<Group> groups,
            int wantedGroups) {}

    /**
     * One group.
     *
     * @param number 0 for the catalog
     * @param leader the leader's node id; empty if there is none
     */
    record Group(int number, GroupPeers peers, String leader) {}

    /** The plan as lines of text for the operator. */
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

    /** Plans the removal of the node with this id. */
    static NodeRemovalPlan of(String node, Cluster cluster) {
        Blocked blocked = blocked(node, cluster.nodes());
        if (blocked != null) {
            return blocked;
        }
        List<KnownNode> nodes =
                cluster.nodes().stream().map(n -> hasId(node, n) ? n.left() : n).toList();
        Cluster without =
                new Cluster(
                        nodes,
                        cluster.replicas(),
                        cluster.heard(),
                        cluster.groups(),
                        cluster.wantedGroups());
        boolean answers = cluster.heard().contains(node);
        List<String> lines = new ArrayList<>();
        lines.add("Node " + node + (answers ? " leaves:" : " does not answer, and is removed:"));
        int spare = Integer.MAX_VALUE;
        for (Group group : cluster.groups()) {
            GroupRemovalPlan steps = new GroupRemovalPlan(node, group, without);
            blocked = steps.simulate();
            if (blocked != null) {
                return blocked;
            }
            lines.add("  " + steps.line());
            spare = Math.min(spare, steps.tolerableFailures());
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

    private static boolean hasId(String id, KnownNode node) {
        return node.record().id().equals(id);
    }

    /** Returns an obstacle that does not depend on the state of the groups, or null. */
    private static @Nullable Blocked blocked(String node, List<KnownNode> nodes) {
        List<KnownNode> others = nodes.stream().filter(n -> !hasId(node, n)).toList();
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
