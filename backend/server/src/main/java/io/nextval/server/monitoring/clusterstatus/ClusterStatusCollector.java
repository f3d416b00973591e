package io.nextval.server.monitoring.clusterstatus;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.monitoring.clusterstatus.ClusterReport.GroupReport;
import io.nextval.server.monitoring.clusterstatus.ClusterReport.NodeReport;
import io.nextval.server.monitoring.clusterstatus.NodeStatus.Follower;
import io.nextval.server.monitoring.clusterstatus.NodeStatus.Membership;
import io.nextval.server.monitoring.instruments.Events;
import io.nextval.server.monitoring.instruments.Events.Event;
import io.nextval.server.monitoring.instruments.Meters;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.view.KnownNode;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What all nodes do right now, gathered on this one when somebody looks. Any thread; nothing
 * blocks. However many look, the others are asked once a second at most.
 */
public final class ClusterStatusCollector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStatusCollector.class);

    /** Nodes that are well answer within milliseconds; the others are not waited for. */
    private static final long ANSWER_MILLIS = 800;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final ClusterView view;
    private final ActivityRecorder activityRecorder;
    private final LocalStatusCollector self;
    private final EventCollector events;
    private @Nullable CompletableFuture<ClusterReport> latest;
    private long seenNanos;

    /**
     * Begins to remember what this node does, and to tell others who ask.
     *
     * @param connections how many clients are connected
     * @param events what this node saw happen
     */
    public ClusterStatusCollector(
            ClusterView view,
            Meters meters,
            LongSupplier connections,
            ServerTls tls,
            Events events) {
        this.view = view;
        this.activityRecorder = new ActivityRecorder(meters, view.replicas());
        activityRecorder.start();
        this.self = new LocalStatusCollector(view, activityRecorder, connections, tls);
        this.events = new EventCollector(view, events);
        view.others()
                .answerWith(PeerStatusExchange.HOW_ARE_YOU, () -> NodeStatusCodec.of(self.now()));
    }

    /** How the cluster is: known within a second, at most a second old, and never a failure. */
    public synchronized CompletableFuture<ClusterReport> look() {
        CompletableFuture<ClusterReport> known = latest;
        if (known == null || (known.isDone() && System.nanoTime() - seenNanos > FRESH_NANOS)) {
            known = gather().whenComplete((report, failure) -> seen());
            latest = known;
        }
        return known.copy();
    }

    private synchronized void seen() {
        seenNanos = System.nanoTime();
    }

    /** What the nodes saw happen lately, the newest first; known as soon, and never a failure. */
    public CompletableFuture<List<Event>> events() {
        return events.look();
    }

    /** What a node answered; figures are null if it did not say any. */
    private record Heard(boolean up, @Nullable NodeStatus nodeStatus) {}

    private CompletableFuture<ClusterReport> gather() {
        Map<String, CompletableFuture<Heard>> others = new HashMap<>();
        view.others()
                .ask(PeerStatusExchange.HOW_ARE_YOU, ANSWER_MILLIS)
                .forEach(
                        (node, answer) ->
                                others.put(
                                        node,
                                        answer.thenApply(text -> heard(node, text))
                                                .exceptionally(silent -> new Heard(false, null))));
        return CompletableFuture.allOf(others.values().toArray(CompletableFuture[]::new))
                .thenApply(
                        done -> {
                            Map<String, Heard> heard = new HashMap<>();
                            others.forEach((node, answer) -> heard.put(node, answer.join()));
                            heard.put(view.nodeId(), new Heard(true, self.now()));
                            return report(heard);
                        });
    }

    private static Heard heard(String node, String text) {
        try {
            return new Heard(true, text.isEmpty() ? null : NodeStatusCodec.parse(text));
        } catch (IOException e) {
            LOG.debug("cannot parse the status of node {}", node, e);
            return new Heard(true, null);
        }
    }

    private ClusterReport report(Map<String, Heard> heard) {
        List<NodeReport> nodes = new ArrayList<>();
        List<ActivitySecond> seconds = new ArrayList<>();
        Set<String> alive = alive(heard);
        for (KnownNode node : view.knownNodes()) {
            String id = node.record().id();
            Heard of = heard.getOrDefault(id, new Heard(false, null));
            if (alive.contains(id)) {
                of = new Heard(true, of.nodeStatus());
            }
            nodes.add(node(node, of));
            if (of.nodeStatus() != null) {
                add(seconds, of.nodeStatus().seconds());
            }
        }
        List<GroupReport> groups = new ArrayList<>();
        for (GroupReplica replica : view.replicas()) {
            groups.add(group(replica, heard));
        }
        return new ClusterReport(
                view.nodeId(),
                nodes,
                groups,
                seconds,
                withMemory(HealthChecks.of(nodes, groups, Instant.now())));
    }

    private List<Problem> withMemory(List<Problem> others) {
        List<Problem> all = new ArrayList<>(others);
        MemoryReport memory = view.memory();
        for (MemoryReport.Limit limit : memory.near()) {
            all.add(
                    new Problem(
                            Problem.Kind.MEMORY_FULL,
                            "cluster",
                            memory.warning(limit),
                            limit.advice(),
                            memory.largest(limit)));
        }
        return all;
    }

    /**
     * Who was heard of lately by others: one that only answers late, as it is busy, is not down.
     */
    private static Set<String> alive(Map<String, Heard> heard) {
        Set<String> alive = new HashSet<>();
        for (Heard node : heard.values()) {
            NodeStatus nodeStatus = node.nodeStatus();
            if (nodeStatus != null) {
                for (Membership in : nodeStatus.groups()) {
                    alive.add(in.leader());
                    in.followers().stream()
                            .filter(Follower::heard)
                            .map(Follower::node)
                            .forEach(alive::add);
                }
            }
        }
        return alive;
    }

    /** Nodes begin their seconds at different moments, so a second here is one and a bit. */
    private static void add(List<ActivitySecond> sums, List<ActivitySecond> seconds) {
        for (int i = 0; i < seconds.size(); i++) {
            if (i < sums.size()) {
                sums.set(i, sums.get(i).and(seconds.get(i)));
            } else {
                sums.add(seconds.get(i));
            }
        }
    }

    private NodeReport node(KnownNode node, Heard heard) {
        String id = node.record().id();
        long behind = -1;
        boolean votes = false;
        for (GroupReplica replica : view.replicas()) {
            behind = Math.max(behind, replica.behind(id));
            votes |= replica.members().contains(id);
        }
        return new NodeReport(node, heard.up(), !votes, behind, heard.nodeStatus());
    }

    private GroupReport group(GroupReplica replica, Map<String, Heard> heard) {
        int group = replica.group();
        String leader = "";
        Membership leading = null;
        for (Map.Entry<String, Heard> node : heard.entrySet()) {
            Membership in = membership(node.getValue(), group);
            if (in != null
                    && in.leader().equals(node.getKey())
                    && (leading == null || leading.term() < in.term())) {
                leader = node.getKey();
                leading = in;
            }
        }
        Heard believed = heard.get(replica.leader());
        if (leading == null && believed != null && believed.nodeStatus() == null) {
            leader = replica.leader(); // it does not say so itself: it is busy, or older
        }
        int slots = 0;
        for (SlotRun run : view.topology().slots()) {
            slots += run.group() == group ? run.lastSlot() - run.firstSlot() + 1 : 0;
        }
        return new GroupReport(
                group,
                leader,
                leading == null ? replica.term() : leading.term(),
                replica.members(),
                replica.learners(),
                slots,
                leading == null ? 0 : leading.numbersPerSecond(),
                leading == null ? List.of() : leading.followers());
    }

    private static @Nullable Membership membership(Heard node, int group) {
        NodeStatus nodeStatus = node.nodeStatus();
        if (nodeStatus != null) {
            for (Membership in : nodeStatus.groups()) {
                if (in.group() == group) {
                    return in;
                }
            }
        }
        return null;
    }

    @Override
    public void close() {
        activityRecorder.close();
    }
}
