package io.nextval.server.cluster.consistency;

import io.nextval.server.cluster.consistency.Finding.Kind;
import io.nextval.server.cluster.peers.PeerStatusExchange;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.raft.ReplicaEvidence;
import io.nextval.server.consensus.raft.StateDigests;
import io.nextval.server.consensus.transport.WrongNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Fetches the other nodes' evidence every five seconds, compares it with this node's, and logs what
 * it finds. A replica that differs from an agreeing majority is marked for good. It runs on its own
 * thread and writes nothing to the Raft logs. Thread-safe.
 */
public final class ConsistencyCheck implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsistencyCheck.class);
    private static final long ROUND_MILLIS = StateDigests.PERIOD_MILLIS / 6;
    private static final long ANSWER_MILLIS = 3_000;

    private final RaftNode raft;
    private final String peer;
    private final PeerStatusExchange others;
    private final Map<Integer, Comparison> groups = new HashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("consistency-check"));
    private volatile List<Finding> findings = List.of();
    private volatile long comparisons;

    /**
     * @param peer this node's peer id
     */
    public ConsistencyCheck(RaftNode raft, String peer, PeerStatusExchange others) {
        this.raft = raft;
        this.peer = peer;
        this.others = others;
        others.answerWith(PeerStatusExchange.REPLICA_EVIDENCE, () -> evidence().toText());
        Periodic.withDelay(thread, "consistency check", ROUND_MILLIS, ROUND_MILLIS, this::check);
    }

    /** The problems that the latest round found. */
    public List<Finding> findings() {
        return findings;
    }

    /** How often this node has compared the state of a replica with another node's. */
    public long comparisons() {
        return comparisons;
    }

    private NodeEvidence evidence() {
        return new NodeEvidence(
                peer,
                ServerVersion.current(),
                raft.replicas().stream().map(ReplicaEvidence::of).toList());
    }

    private void check() {
        Map<String, CompletableFuture<String>> answers =
                others.ask(PeerStatusExchange.REPLICA_EVIDENCE, ANSWER_MILLIS);
        Comparison.Round round = collect(answers);
        List<Finding> found = new ArrayList<>();
        for (GroupReplica replica : raft.replicas()) {
            if (!answers.isEmpty()) {
                ReplicaEvidence.renew(replica);
            }
            Comparison comparison = groups.computeIfAbsent(replica.group(), Comparison::new);
            found.addAll(comparison.update(round, replica.leader(), isNeeded(replica)));
            comparison.vote(round, replica.peers().voters());
            if (comparison.outvoted() || replica.diverges()) {
                replica.markAsDiffering();
                found.add(comparison.diverged(PeerIds.node(peer)));
            }
        }
        for (WrongNode wrong : raft.wrongNodes()) {
            if (catalog().knownNodes().stream()
                    .map(PeerIds::of)
                    .anyMatch(wrong.expected()::equals)) {
                found.add(finding(wrong));
            }
        }
        comparisons = groups.values().stream().mapToLong(Comparison::comparisons).sum();
        if (!thread.isShutdown()) {
            publish(found);
        }
    }

    private Comparison.Round collect(Map<String, CompletableFuture<String>> answers) {
        Set<String> silent = new HashSet<>();
        List<NodeEvidence> received = new ArrayList<>();
        answers.forEach(
                (node, answer) -> {
                    String text = answer.exceptionally(failure -> null).join();
                    NodeEvidence evidence =
                            text == null || text.isEmpty() ? null : parse(node, text);
                    if (text == null
                            || (evidence != null && !PeerIds.node(evidence.peer()).equals(node))) {
                        silent.add(node);
                    } else if (evidence != null) {
                        received.add(evidence);
                    }
                });
        return new Comparison.Round(evidence(), answers.keySet(), silent, received);
    }

    private static @Nullable NodeEvidence parse(String node, String text) {
        try {
            return NodeEvidence.parse(text);
        } catch (IOException e) {
            LOG.warn("the replicas of node {} cannot be compared: {}", node, e.getMessage());
            return null;
        }
    }

    /** No sequence depends on a new or spare group. */
    private boolean isNeeded(GroupReplica replica) {
        return replica.group() == GroupState.CATALOG_GROUP
                || catalog().slots().stream().anyMatch(run -> run.group() == replica.group());
    }

    private GroupState catalog() {
        return raft.replicas().get(GroupState.CATALOG_GROUP).state();
    }

    private static Finding finding(WrongNode wrong) {
        String expected = PeerIds.node(wrong.expected());
        String found = PeerIds.node(wrong.found());
        String intruder =
                found.equals(expected) ? "a node with another data directory" : "node " + found;
        return new Finding(
                Kind.WRONG_NODE,
                -1,
                "%s answers at %s, the Raft address of node %s"
                        .formatted(intruder, wrong.address(), expected));
    }

    private void publish(List<Finding> found) {
        for (Finding finding : found) {
            if (!findings.contains(finding)) {
                boolean unsafe =
                        finding.kind() == Kind.REPLICAS_DIFFER
                                || finding.kind() == Kind.TWO_LEADERS;
                LOG.atLevel(unsafe ? Level.ERROR : Level.WARN)
                        .log("{}; {}", finding.text(), finding.kind().advice());
            }
        }
        findings.stream()
                .filter(earlier -> !found.contains(earlier))
                .forEach(earlier -> LOG.info("resolved: {}", earlier.text()));
        findings = List.copyOf(found);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
