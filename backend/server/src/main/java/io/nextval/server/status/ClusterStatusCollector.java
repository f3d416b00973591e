package io.nextval.server.status;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.cluster.clock.ClockProblem;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.instruments.Events;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.instruments.Meters;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.status.ClusterReport.GroupReport;
import io.nextval.server.status.ClusterReport.NodeReport;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.NodeStatus.Membership;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Collects the status of all nodes on demand, for the SQL views and the web page. Thread-safe and
 * non-blocking. It queries the other nodes at most once a second, however many callers there are.
 */
public final class ClusterStatusCollector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStatusCollector.class);

    /** Healthy nodes respond within milliseconds; the collector does not wait longer for others. */
    private static final long ANSWER_MILLIS = 800;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** How many damaged sequences of a group are problems of their own. */
    private static final int DAMAGED_NAMED_MAX = 20;

    private final ClusterView view;
    private final ActivityRecorder activityRecorder;
    private final LocalStatusCollector self;
    private final EventCollector events;
    private @Nullable CompletableFuture<ClusterReport> latest;
    private long collectedNanos;

    /**
     * Starts to record this node's activity and to serve its status to peers.
     *
     * @param connections returns the count of client connections
     * @param events the events that this node observed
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
                .answerWith(
                        PeerStatusExchange.HOW_ARE_YOU,
                        () -> NodeStatusCodec.of(view.nodeId(), self.now()));
    }

    /** Returns a report that is at most a second old. Completes within a second and never fails. */
    public synchronized CompletableFuture<ClusterReport> look() {
        CompletableFuture<ClusterReport> known = latest;
        if (known == null || (known.isDone() && System.nanoTime() - collectedNanos > FRESH_NANOS)) {
            known = collect().whenComplete((report, failure) -> markCollected());
            latest = known;
        }
        return known.copy();
    }

    private synchronized void markCollected() {
        collectedNanos = System.nanoTime();
    }

    /**
     * Returns the recent events of all nodes, newest first. Completes within a second and never
     * fails.
     */
    public CompletableFuture<List<Event>> events() {
        return events.look();
    }

    /** A node's response; the status is null if the node sent none. */
    private record Response(boolean up, @Nullable NodeStatus nodeStatus) {}

    private CompletableFuture<ClusterReport> collect() {
        Map<String, CompletableFuture<Response>> others = new HashMap<>();
        view.others()
                .ask(PeerStatusExchange.HOW_ARE_YOU, ANSWER_MILLIS)
                .forEach(
                        (node, answer) ->
                                others.put(
                                        node,
                                        answer.thenApply(text -> heard(node, text))
                                                .exceptionally(
                                                        silent -> new Response(false, null))));
        return CompletableFuture.allOf(others.values().toArray(CompletableFuture[]::new))
                .thenApply(
                        done -> {
                            Map<String, Response> heard = new HashMap<>();
                            others.forEach((node, answer) -> heard.put(node, answer.join()));
                            heard.put(view.nodeId(), new Response(true, self.now()));
                            return report(heard);
                        });
    }

    private static Response heard(String node, String text) {
        if (NodeStatusCodec.isFromOtherThan(node, text)) {
            return new Response(false, null);
        }
        try {
            return new Response(true, text.isEmpty() ? null : NodeStatusCodec.parse(text));
        } catch (IOException e) {
            LOG.debug("cannot parse the status of node {}", node, e);
            return new Response(true, null);
        }
    }

    private ClusterReport report(Map<String, Response> heard) {
        List<NodeReport> nodes = new ArrayList<>();
        List<ActivitySecond> seconds = new ArrayList<>();
        Set<String> alive = alive(heard);
        for (KnownNode node : view.knownNodes()) {
            String id = node.record().id();
            Response of = heard.getOrDefault(id, new Response(false, null));
            if (alive.contains(id)) {
                of = new Response(true, of.nodeStatus());
            }
            nodes.add(node(node, of));
            if (of.nodeStatus() != null) {
                add(seconds, of.nodeStatus().seconds());
            }
        }
        MoveProgress moves = MoveProgress.of(view.replicas().get(0).state());
        List<GroupReport> groups = new ArrayList<>();
        for (GroupReplica replica : view.replicas()) {
            groups.add(group(replica, heard, moves.slotsOf(replica.group())));
        }
        return new ClusterReport(
                view.nodeId(),
                nodes,
                groups,
                seconds,
                withState(HealthChecks.of(nodes, groups, view.clock().now())),
                moves);
    }

    private List<Problem> withState(List<Problem> others) {
        List<Problem> all = new ArrayList<>(others);
        for (ClockProblem clock : view.clock().problems()) {
            all.add(
                    new Problem(
                            Problem.Kind.CLOCK_WRONG,
                            clock.subject(),
                            clock.text(),
                            clock.advice()));
        }
        all.addAll(Problem.of(view.memory(), view.capacity()));
        for (GroupReplica replica : view.replicas()) {
            if (replica.state().damagedCount() > 0) {
                replica.lastKnown(state -> state.damaged(DAMAGED_NAMED_MAX, state.logTimeMillis()))
                        .forEach(damaged -> all.add(Problem.of(damaged, replica.group())));
            }
        }
        return all;
    }

    /**
     * Returns the nodes that others heard from recently. A busy node that responds late is not
     * down.
     */
    private static Set<String> alive(Map<String, Response> heard) {
        Set<String> alive = new HashSet<>();
        for (Response node : heard.values()) {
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

    /** Nodes sample at different instants, so each sum covers slightly more than a second. */
    private static void add(List<ActivitySecond> sums, List<ActivitySecond> seconds) {
        for (int i = 0; i < seconds.size(); i++) {
            if (i < sums.size()) {
                sums.set(i, sums.get(i).plus(seconds.get(i)));
            } else {
                sums.add(seconds.get(i));
            }
        }
    }

    private NodeReport node(KnownNode node, Response heard) {
        String id = node.record().id();

        long roundTripNanos =
                view.others().roundTrips().nanosByNode(System.nanoTime()).getOrDefault(id, -1L);
        return new NodeReport(node, heard.up(), roundTripNanos, heard.nodeStatus());
    }

    private GroupReport group(GroupReplica replica, Map<String, Response> heard, int slots) {
        int group = replica.group();
        String leader = "";
        Membership leading = null;
        for (Map.Entry<String, Response> node : heard.entrySet()) {
            Membership in = membership(node.getValue(), group);
            if (in != null
                    && in.leader().equals(node.getKey())
                    && (leading == null || leading.term() < in.term())) {
                leader = node.getKey();
                leading = in;
            }
        }
        String presumed =
                replica.leader().isEmpty() ? heardByOthers(heard, group) : replica.leader();
        Response presumedLeader = heard.get(presumed);
        if (leading == null && presumedLeader != null && presumedLeader.nodeStatus() == null) {
            leader = presumed; // too busy to report, or cut off from this node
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

    /** The leader that the responding nodes hear, in their latest term; empty if they hear none. */
    private static String heardByOthers(Map<String, Response> heard, int group) {
        return heard.values().stream()
                .map(node -> membership(node, group))
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(Membership::term).thenComparing(Membership::leader))
                .map(Membership::leader)
                .orElse("");
    }

    private static @Nullable Membership membership(Response node, int group) {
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
