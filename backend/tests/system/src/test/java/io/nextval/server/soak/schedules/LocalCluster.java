package io.nextval.server.soak.schedules;

import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.cluster.membership.Layout;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.raft.ReplicaEvidence;
import io.nextval.server.consensus.raft.ReplicaLogs;
import io.nextval.server.soak.schedules.LocalNode.Running;
import io.nextval.server.soak.wire.Wire;
import io.nextval.server.state.GroupState;
import io.nextval.server.threads.Periodic;
import io.nextval.testkit.Link;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Nodes in this JVM with a {@link Link} for each ordered pair. Every node that believes it is the
 * leader moves the group towards the current {@link Layout}, as the membership controller would.
 */
final class LocalCluster implements AutoCloseable {
    private static final long STEP_MILLIS = 25;

    private final Wire wire = new Wire();
    private final Map<String, LocalNode> nodes = new TreeMap<>();
    private final Map<List<String>, Link> links = new HashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService controllers;
    private final UUID raftId;
    private volatile Layout layout;

    /** The latest change of the configuration and its outcome, for the report of a failure. */
    private volatile String lastChange = "none";

    /**
     * Starts no node yet. The wanted nodes of the layout will be the first voters.
     *
     * @param ports one for each node that may ever run, from n1 on
     */
    LocalCluster(Path directory, List<Integer> ports, Layout first, boolean guarded) {
        layout = first;
        UUID cluster = UUID.randomUUID();
        raftId = ReplicaLogs.raftId(cluster, LocalNode.GROUP);
        for (int from = 1; from <= ports.size(); from++) {
            Map<String, HostPort> addresses = new TreeMap<>();
            for (int to = 1; to <= ports.size(); to++) {
                String host = from == to ? "127.0.0.1" : "127.0." + from + "." + to;
                addresses.put("n" + to, new HostPort(host, ports.get(to - 1)));
                if (from != to) {
                    List<String> pair = List.of("n" + from, "n" + to);
                    links.put(
                            pair,
                            new Link(
                                    new InetSocketAddress(host, ports.get(to - 1)),
                                    () -> wire.tap(pair.get(0), pair.get(1))));
                }
            }
            String id = "n" + from;
            nodes.put(
                    id,
                    new LocalNode(
                            id,
                            cluster,
                            first.wanted(),
                            directory.resolve(id),
                            addresses,
                            guarded,
                            reason -> failures.add(id + ": " + reason.getMessage())));
        }
        nodes.values().forEach(node -> node.admit(first.nodes()));
        controllers = Executors.newScheduledThreadPool(nodes.size());
        nodes.values()
                .forEach(
                        node ->
                                Periodic.withDelay(
                                        controllers,
                                        "layout",
                                        0,
                                        STEP_MILLIS,
                                        () -> node.running().ifPresent(this::step)));
    }

    private void step(Running node) {
        Layout target = layout;
        GroupPeers now = node.replica().peers();
        if (!node.replica().leading() || !now.stable()) {
            return;
        }
        try {
            GroupPeers next =
                    target.next(now, node.id(), peer -> node.replica().following().contains(peer));
            if (next != null) {
                lastChange = node.id() + " began " + next;
                node.raft().change(node.replica(), now, next);
                lastChange = node.id() + " committed " + next;
            } else if (!target.wanted().contains(node.id())) {
                List<String> live =
                        target.wanted().stream()
                                .filter(peer -> node.replica().following().contains(peer))
                                .toList();
                String successor = GroupLayout.leader(now, node.id(), live, target.nodes());
                if (!successor.equals(node.id())) {
                    node.raft().transfer(node.replica(), successor);
                }
            }
        } catch (IllegalArgumentException e) {
            failures.add(node.id() + " refused a step of the layout: " + e.getMessage());
        } catch (IOException | IllegalStateException e) {
            lastChange = node.id() + " failed: " + e; // a fault hit it, or the node is stopping
        }
    }

    Wire wire() {
        return wire;
    }

    /** The id of the group in the nodes' messages. */
    UUID raftId() {
        return raftId;
    }

    /** The ids of all nodes that may ever run. */
    List<String> ids() {
        return List.copyOf(nodes.keySet());
    }

    LocalNode node(String id) {
        return nodes.get(id);
    }

    Layout layout() {
        return layout;
    }

    /** Starts the nodes that join, and lets the leader work towards this layout. */
    void aimAt(Layout next) {
        nodes.values().forEach(node -> node.admit(next.nodes()));
        next.nodes().stream()
                .filter(id -> !layout.nodes().contains(id))
                .forEach(id -> node(id).start());
        layout = next;
    }

    List<Running> running() {
        return nodes.values().stream().flatMap(node -> node.running().stream()).toList();
    }

    /** All nodes that believe they are the leader. */
    List<Running> leaders() {
        return running().stream().filter(node -> node.replica().leading()).toList();
    }

    /** The one of those with the highest term. */
    Optional<Running> leader() {
        return leaders().stream()
                .max((a, b) -> Long.compare(a.replica().term(), b.replica().term()));
    }

    /**
     * Blocks the links between the pairs of nodes that meet the condition in either order.
     *
     * @param lose whether the repair discards what the links hold, or delivers it late
     * @return the repair
     */
    Runnable cut(BiPredicate<String, String> between, boolean lose) {
        List<Link> cut =
                links.entrySet().stream()
                        .filter(
                                link ->
                                        between.test(link.getKey().get(0), link.getKey().get(1))
                                                || between.test(
                                                        link.getKey().get(1), link.getKey().get(0)))
                        .map(Map.Entry::getValue)
                        .toList();
        for (Link link : cut) {
            link.requests().block();
            link.replies().block();
        }
        return () -> {
            if (lose) {
                cut.forEach(Link::reset);
            }
            for (Link link : cut) {
                link.requests().unblock();
                link.replies().unblock();
            }
        };
    }

    /** Whether the group has reached the layout, and each of its nodes knows that. */
    boolean hasConverged() {
        GroupPeers now = leader().map(node -> node.replica().peers()).orElse(null);
        List<String> wanted = layout.wanted();
        return now != null
                && now.stable()
                && now.voters().size() + now.learners().size() == layout.nodes().size()
                && layout.nodes().stream().allMatch(now::has)
                && (wanted.size() < 3 || Set.copyOf(now.voters()).equals(Set.copyOf(wanted)))
                && members().stream().allMatch(node -> node.replica().peers().equals(now));
    }

    /** Whether all nodes of the layout have the same state at the same index. */
    boolean replicasAreEqual() {
        return members().stream()
                        .map(
                                node ->
                                        ReplicaEvidence.of(node.replica()).applied()
                                                + Arrays.toString(
                                                        node.replica()
                                                                .lastKnown(GroupState::snapshot)))
                        .distinct()
                        .count()
                == 1;
    }

    /** Passes each node's committed entries to the wire's invariant checks. */
    void reportLogs() {
        running().forEach(node -> wire.holds(node.id(), ReplicaLogs.committed(node.replica())));
    }

    private List<Running> members() {
        return running().stream().filter(node -> layout.nodes().contains(node.id())).toList();
    }

    /** Why nodes would have exited, and steps that were refused as unsafe. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public String toString() {
        return running().stream()
                .map(
                        node ->
                                "%s: term %d, leader %s, committed %d, %s"
                                        .formatted(
                                                node.id(),
                                                node.replica().term(),
                                                node.replica().leaderHint(),
                                                node.replica().committed(),
                                                node.replica().peers()))
                .collect(
                        Collectors.joining(
                                "\n    ", layout + "\n    ", "\n    last change: " + lastChange));
    }

    @Override
    public void close() {
        controllers.shutdownNow();
        links.values().forEach(Link::close);
        nodes.values().forEach(LocalNode::stop);
    }
}
