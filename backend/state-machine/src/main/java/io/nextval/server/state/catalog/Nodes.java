package io.nextval.server.state.catalog;

import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.KnownNode;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The catalog's record of the membership: the nodes, the removed nodes, the hosts from which nodes
 * may join, and the replication factor. Changed by the applying thread only; the public accessors
 * are thread-safe.
 *
 * <p>A node is identified by its id and by the incarnation of its data directory. Another directory
 * with the same id is another node. A removed directory can never return, because the cluster has
 * continued without its log and its votes.
 */
public final class Nodes {
    private final TreeMap<String, KnownNode> byId = new TreeMap<>();

    /** The random id of the latest start that each node has reported, by node id. */
    private final Map<String, UUID> starts = new HashMap<>();

    /** The ids of the removed nodes by incarnation, in the order of their removal. */
    private final LinkedHashMap<UUID, String> removed = new LinkedHashMap<>();

    private final ExpectedHosts expected = new ExpectedHosts();

    private volatile List<KnownNode> list = List.of();
    private volatile List<NodeRecord> records = List.of();
    private volatile Set<UUID> removedDirectories = Set.of();

    /** A value of {@link Replicas}. */
    private volatile int replicas = Replicas.UNSET;

    /** Registers an initial node of the cluster, or updates the addresses of any node. */
    public Answer record(NodeRecord node) {
        KnownNode known = byId.get(node.id());
        Answer refusal = refusal(node.id(), node.incarnation(), known);
        if (refusal == null) {
            put(known == null ? first(node) : known.at(node));
            expected.found(node);
        }
        return refusal == null ? Answers.DONE : refusal;
    }

    /** Registers a joining node, or updates a node's addresses and zone. */
    public Answer admit(NodeRecord node, String zone) {
        KnownNode known = byId.get(node.id());
        Answer refusal = refusal(node.id(), node.incarnation(), known);
        if (refusal == null) {
            put(
                    known == null
                            ? new KnownNode(node, true, zone, false, 0)
                            : known.at(node).in(zone));
            expected.found(node);
        }
        return refusal == null ? Answers.DONE : refusal;
    }

    /** Why the node cannot use this data directory; null if it can. */
    private @Nullable Answer refusal(String id, UUID incarnation, @Nullable KnownNode known) {
        if (removed.containsKey(incarnation)) {
            return NodeRefusals.removed(id);
        } else if (known == null) {
            return byId.size() >= StateLimits.NODES_MAX ? NodeRefusals.tooMany() : null;
        }
        return known.record().incarnation().equals(incarnation)
                ? null
                : NodeRefusals.otherIncarnation(id);
    }

    public Answer start(StartNodeCommand start) {
        KnownNode known = byId.get(start.node());
        Answer refusal = refusal(start.node(), start.incarnation(), known);
        if (refusal != null) {
            return refusal;
        } else if (known == null) {
            return NodeRefusals.unknown(start.node());
        } else if (start.starts() == known.starts()
                && start.start().equals(starts.get(start.node()))) {
            return Answers.DONE;
        } else if (start.starts() <= known.starts()) {
            return NodeRefusals.olderDirectory(start.node(), start.starts(), known.starts());
        }
        put(known.started(start.starts()));
        starts.put(start.node(), start.start());
        return Answers.DONE;
    }

    public Answer remove(String id, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedCluster();
        }
        KnownNode node = byId.get(id);
        if (node == null) {
            return removed.containsValue(id)
                    ? Answers.unchanged("node \"" + id + "\" was removed before")
                    : NodeRefusals.unknown(id);
        } else if (node.leaving()) {
            return Answers.unchanged("node \"" + id + "\" is leaving already");
        } else if (byId.size() == 1) {
            return NodeRefusals.onlyOne(id);
        }
        for (KnownNode other : byId.values()) {
            if (other.leaving()) {
                return NodeRefusals.otherIsLeaving(id, other.record().id());
            }
        }
        put(node.left());
        return Answers.DONE;
    }

    /** Completes a removal. Changes nothing if the id now has another incarnation. */
    public Answer forget(String id, UUID incarnation) {
        KnownNode known = byId.get(id);
        if (known == null || !known.record().incarnation().equals(incarnation)) {
            return Answers.unchanged("node \"" + id + "\" is not known with this data folder");
        }
        byId.remove(id);
        starts.remove(id);
        publish();
        putRemoved(incarnation, id);
        publishRemoved();
        return Answers.DONE;
    }

    /** Whether this holds only the nodes' records, which is all that the first release stores. */
    public boolean plain() {
        return replicas == Replicas.UNSET
                && removed.isEmpty()
                && expected.list().isEmpty()
                && list.stream().allMatch(node -> node.equals(first(node.record())));
    }

    private static KnownNode first(NodeRecord node) {
        return new KnownNode(node, false, "", false, 0);
    }

    public Answer setReplicas(int number, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedCluster();
        } else if (!Replicas.isValid(number)) {
            return NodeRefusals.badReplicas(number);
        }
        replicas = number;
        return Answers.DONE;
    }

    public Answer expect(String host, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedCluster();
        }
        expected.add(host);
        return Answers.DONE;
    }

    void setReplicas(int number) {
        replicas = number;
    }

    /** Adds or replaces a node. */
    void put(KnownNode node) {
        byId.put(node.record().id(), node);
        publish();
    }

    private void publish() {
        list = List.copyOf(byId.values());
        records = list.stream().map(KnownNode::record).toList();
    }

    /** Appends a removed node. Other threads see it after {@link #publishRemoved}. */
    void putRemoved(UUID incarnation, String id) {
        removed.put(incarnation, id);
        if (removed.size() > StateLimits.REMOVED_NODES_MAX) {
            removed.remove(removed.keySet().iterator().next());
        }
    }

    void publishRemoved() {
        removedDirectories = Set.copyOf(removed.keySet());
    }

    /** The random id of the latest start that each node has reported, by node id. */
    Map<String, UUID> starts() {
        return starts;
    }

    /** The ids of the removed nodes by incarnation, in the order of their removal. */
    Map<UUID, String> removed() {
        return removed;
    }

    /** The hosts from which nodes may join. */
    public ExpectedHosts expected() {
        return expected;
    }

    /** The nodes, sorted by id. */
    public List<KnownNode> list() {
        return list;
    }

    /** The nodes' records, sorted by id. */
    public List<NodeRecord> records() {
        return records;
    }

    public boolean removed(UUID incarnation) {
        return removedDirectories.contains(incarnation);
    }

    /** The stored value, see {@link Replicas}. */
    public int replicas() {
        return replicas;
    }
}
