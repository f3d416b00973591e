package io.nextval.server.statuspage;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.instruments.Events;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.threads.Periodic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Records leader changes and nodes that join or leave, by polling this node's view of the cluster
 * once a second. Nodes deduplicate these events by their text, so the wording must be the same in
 * all versions.
 */
final class EventWatch {
    private static final Logger LOG = LoggerFactory.getLogger(EventWatch.class);

    private final ClusterView view;
    private final Events events;
    private final Map<Integer, String> leaders = new HashMap<>();
    private Map<String, KnownNode> nodes = Map.of();
    private boolean caughtUp;

    private EventWatch(ClusterView view, Events events) {
        this.view = view;
        this.events = events;
    }

    /** Starts polling, until the executor shuts down. */
    static void begin(ClusterView view, Events events, ScheduledExecutorService thread) {
        EventWatch watch = new EventWatch(view, events);
        events.cluster("node " + view.nodeId() + " started", false);
        Periodic.withDelay(thread, "event watch", 0, 1_000, watch::tryLook);
    }

    private void noted(String text) {
        events.cluster(text, true);
    }

    private void tryLook() {
        try {
            look();
        } catch (IllegalStateException e) { // a term or a group has just ended
            LOG.debug("cannot poll for cluster events; retrying in a second", e);
        }
    }

    private void look() {
        view.replicas().forEach(this::leader);
        if (!caughtUp) { // entries that a starting node replays are not new events
            GroupReplica catalog = view.replicas().get(0);
            caughtUp = !catalog.leader().isEmpty() && catalog.keepsUp();
            return;
        }
        Map<String, KnownNode> now = new TreeMap<>();
        view.knownNodes().forEach(node -> now.put(node.record().id(), node));
        if (!nodes.isEmpty()) {
            now.values().forEach(this::node);
            nodes.keySet().stream()
                    .filter(id -> !now.containsKey(id))
                    .forEach(id -> noted("node " + id + " was removed"));
        }
        nodes = now;
    }

    /** Records a leader change. The first leader that this node sees is not an event. */
    private void leader(GroupReplica replica) {
        String leader = replica.leader();
        String before = leaders.get(replica.group());
        if (leader.isEmpty() || leader.equals(before)) {
            return;
        }
        leaders.put(replica.group(), leader);
        if (before != null) {
            String group = replica.group() == 0 ? "the catalog" : "group " + replica.group();
            noted("node " + leader + " leads " + group + " in place of " + before);
        }
    }

    private void node(KnownNode node) {
        String id = node.record().id();
        KnownNode before = nodes.get(id);
        if (before == null) {
            noted("node " + id + " joined");
        } else if (!before.record().incarnation().equals(node.record().incarnation())) {
            noted("node " + id + " joined with another data directory");
        } else if (node.leaving() && !before.leaving()) {
            noted("node " + id + " is being removed");
        } else if (!before.record().raftAddress().equals(node.record().raftAddress())) {
            noted("node " + id + " moved to " + node.record().raftAddress());
        }
    }
}
