package io.nextval.server.cluster.health;

import io.nextval.server.state.GroupState;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The health of all nodes and groups, as one node sees it at one moment. Immutable.
 *
 * @param self this node's id
 * @param nodes all nodes, sorted by id. This node's entry has only the faults that have lasted for
 *     {@link Timing#PATIENCE}, while its peers see them at once. So a node never looks better to
 *     others than to itself, and a group cannot be handed in a circle
 * @param groups by number, the catalog first
 * @param diskOverdue whether an fsync of this node is overdue
 * @param differs whether any replica of this node is marked as differing. A leader reads other
 *     groups too, so such a node should lead none
 * @param createdGroups how many groups this node has finished creating, the catalog included
 */
public record ClusterHealth(
        String self,
        Map<String, NodeHealth> nodes,
        List<GroupHealth> groups,
        boolean diskOverdue,
        boolean differs,
        int createdGroups) {
    public NodeHealth node(String id) {
        return nodes.getOrDefault(id, NodeHealth.UNKNOWN);
    }

    public GroupHealth catalog() {
        return groups.get(GroupState.CATALOG_GROUP);
    }

    public boolean leads(GroupHealth group) {
        return group.leader().equals(self);
    }

    /**
     * The nodes that are not known to have a cluster version, by id, with the versions that they
     * reported last. Empty if the catalog proves the version.
     */
    public Map<String, Integer> olderThan(int version) {
        Map<String, Integer> older = new TreeMap<>();
        if (catalog().contents().version() < version) {
            nodes.forEach((id, node) -> older.put(id, node.heartbeat().version()));
            older.values().removeIf(reported -> reported >= version);
        }
        return older;
    }
}
