package io.nextval.server.figures;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.cluster.OtherNodes;
import io.nextval.server.figures.ClusterReport.GroupReport;
import io.nextval.server.figures.ClusterReport.NodeReport;
import io.nextval.server.figures.NodeFigures.Follower;
import io.nextval.server.figures.NodeFigures.Membership;
import io.nextval.server.observe.Events;
import io.nextval.server.observe.Events.Event;
import io.nextval.server.observe.Meters;
import io.nextval.server.raft.GroupMember;
import io.nextval.server.state.KnownNode;
import io.nextval.server.tls.ServerTls;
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
public final class ClusterFigures implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFigures.class);

    /** Nodes that are well answer within milliseconds; the others are not waited for. */
    private static final long ANSWER_MILLIS = 800;

    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final ClusterView view;
    private final Recorder recorder;
    private final SelfPortrait self;
    private final EventGathering events;
    private @Nullable CompletableFuture<ClusterReport> latest;
    private long seenNanos;

    /**
     * Begins to remember what this node does, and to tell others who ask.
     *
     * @param connections how many clients are connected
     * @param events what this node saw happen
     */
    public ClusterFigures(
            ClusterView view,
            Meters meters,
            LongSupplier connections,
            ServerTls tls,
            Events events) {
        this.view = view;
        this.recorder = new Recorder(meters, view.members());
        recorder.start();
        this.self = new SelfPortrait(view, recorder, connections, tls);
        this.events = new EventGathering(view, events);
        view.others().answerWith(OtherNodes.HOW_ARE_YOU, () -> FiguresText.of(self.now()));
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
    private record Heard(boolean up, @Nullable NodeFigures figures) {}

    private CompletableFuture<ClusterReport> gather() {
        Map<String, CompletableFuture<Heard>> others = new HashMap<>();
        view.others()
                .ask(OtherNodes.HOW_ARE_YOU, ANSWER_MILLIS)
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
            return new Heard(true, text.isEmpty() ? null : FiguresText.parse(text));
        } catch (IOException e) {
            LOG.debug("node {} gave figures of another form", node, e);
            return new Heard(true, null);
        }
    }

    private ClusterReport report(Map<String, Heard> heard) {
        List<NodeReport> nodes = new ArrayList<>();
        List<Second> seconds = new ArrayList<>();
        Set<String> alive = alive(heard);
        for (KnownNode node : view.knownNodes()) {
            String id = node.record().id();
            Heard of = heard.getOrDefault(id, new Heard(false, null));
            if (alive.contains(id)) {
                of = new Heard(true, of.figures());
            }
            nodes.add(node(node, of));
            if (of.figures() != null) {
                add(seconds, of.figures().seconds());
            }
        }
        List<GroupReport> groups = new ArrayList<>();
        for (GroupMember member : view.members()) {
            groups.add(group(member, heard));
        }
        return new ClusterReport(
                view.nodeId(),
                nodes,
                groups,
                seconds,
                withMemory(Ailments.of(nodes, groups, Instant.now())));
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
            NodeFigures figures = node.figures();
            if (figures != null) {
                for (Membership in : figures.groups()) {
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
    private static void add(List<Second> sums, List<Second> seconds) {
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
        for (GroupMember member : view.members()) {
            behind = Math.max(behind, member.behind(id));
            votes |= member.members().contains(id);
        }
        return new NodeReport(node, heard.up(), !votes, behind, heard.figures());
    }

    private GroupReport group(GroupMember member, Map<String, Heard> heard) {
        int group = member.group();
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
        Heard believed = heard.get(member.leader());
        if (leading == null && believed != null && believed.figures() == null) {
            leader = member.leader(); // it does not say so itself: it is busy, or older
        }
        int slots = 0;
        for (SlotRun run : view.topology().slots()) {
            slots += run.group() == group ? run.lastSlot() - run.firstSlot() + 1 : 0;
        }
        return new GroupReport(
                group,
                leader,
                leading == null ? member.term() : leading.term(),
                member.members(),
                member.learners(),
                slots,
                leading == null ? 0 : leading.numbersPerSecond(),
                leading == null ? List.of() : leading.followers());
    }

    private static @Nullable Membership membership(Heard node, int group) {
        NodeFigures figures = node.figures();
        if (figures != null) {
            for (Membership in : figures.groups()) {
                if (in.group() == group) {
                    return in;
                }
            }
        }
        return null;
    }

    @Override
    public void close() {
        recorder.close();
    }
}
