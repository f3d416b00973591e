package io.nextval.server.state.catalog;

import io.nextval.server.command.NodeRecord;
import io.nextval.server.command.Replicas;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.state.Answer;
import io.nextval.server.state.Answers;
import io.nextval.server.state.StateLimits;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.access.Caller;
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
 * The nodes of the cluster, those that were removed from it, the hosts from which others are to
 * join, and how many members its groups have. Changed by the applying thread only; the public
 * accessors are for any thread.
 *
 * <p>A node is known by its id and by its data directory, whose identity is the incarnation.
 * Another directory under the same id is another node, and a directory that was removed never comes
 * back: its log and its votes are those of a cluster that went on without it.
 */
public final class Nodes {
    private final TreeMap<String, KnownNode> byId = new TreeMap<>();

    /** The latest start of each node that told of one, by id. */
    private final Map<String, UUID> starts = new HashMap<>();

    /** Ids of removed nodes by incarnation, the one that was removed first at the start. */
    private final LinkedHashMap<UUID, String> removed = new LinkedHashMap<>();

    private final ExpectedHosts expected = new ExpectedHosts();

    private volatile List<KnownNode> list = List.of();
    private volatile List<NodeRecord> records = List.of();
    private volatile Set<UUID> removedDirectories = Set.of();

    /** A value of {@link Replicas}. */
    private volatile int replicas = Replicas.UNSET;

    /** Takes in one of the cluster's first nodes, or the new addresses of any. */
    public Answer record(NodeRecord node) {
        KnownNode known = byId.get(node.id());
        Answer refusal = refusal(node.id(), node.incarnation(), known);
        if (refusal == null) {
            put(known == null ? first(node) : known.at(node));
            expected.found(node);
        }
        return refusal == null ? Answers.DONE : refusal;
    }

    /** Takes in a node that joined the cluster, or its new addresses and zone. */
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

    /** Why this data directory cannot be that of the node; null if it can. */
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

    /** Changes nothing if the id has another data directory meanwhile. */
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

    /** Whether nothing is known but the nodes' records, as before members could change. */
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

    /** Puts a node into its place. */
    void put(KnownNode node) {
        byId.put(node.record().id(), node);
        publish();
    }

    private void publish() {
        list = List.copyOf(byId.values());
        records = list.stream().map(KnownNode::record).toList();
    }

    /** Remembers a removed node behind the others; {@link #publishRemoved} makes it seen. */
    void putRemoved(UUID incarnation, String id) {
        removed.put(incarnation, id);
        if (removed.size() > StateLimits.REMOVED_NODES_MAX) {
            removed.remove(removed.keySet().iterator().next());
        }
    }

    void publishRemoved() {
        removedDirectories = Set.copyOf(removed.keySet());
    }

    /** The latest start of each node that told of one, by id. */
    Map<String, UUID> starts() {
        return starts;
    }

    /** Ids of removed nodes by incarnation, in the order of their removal. */
    Map<UUID, String> removed() {
        return removed;
    }

    /** From where nodes are to join. */
    public ExpectedHosts expected() {
        return expected;
    }

    /** By id. */
    public List<KnownNode> list() {
        return list;
    }

    /** By id. */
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
