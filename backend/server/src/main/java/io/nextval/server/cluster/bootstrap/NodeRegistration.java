package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.health.Timing;
import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.state.value.Answer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps this node's addresses and zone up to date in the catalog, and stops the node if the catalog
 * rejects its record. Called by the maintenance thread; may block.
 */
public final class NodeRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRegistration.class);
    private static final long LEADER_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final RaftNode raft;
    private final NodeRecord record;
    private final String zone;
    private final Consumer<StartupException> fatal;
    private final long startNanos = System.nanoTime();
    private boolean wasListed;

    /**
     * @param zone the zone of this node; empty if it has none
     * @param fatal receives the catalog's rejection
     */
    public NodeRegistration(
            RaftNode raft, NodeRecord record, String zone, Consumer<StartupException> fatal) {
        this.raft = raft;
        this.record = record;
        this.zone = zone;
        this.fatal = fatal;
    }

    /** Sends the catalog whatever it lacks about this node. */
    public void tick() {
        GroupReplica catalog = raft.replicas().get(0);
        registerNode(catalog);
        registerZone(catalog);
    }

    /** Whether the catalog has this node's addresses and zone. */
    public boolean isCurrent() {
        return raft.replicas().get(0).state().knownNodes().stream()
                .anyMatch(n -> n.record().equals(record) && n.zone().equals(zone));
    }

    private void registerNode(GroupReplica catalog) {
        String leader = catalog.leaderHint();
        // After an address change, no leader contacts this node until it has registered, so the
        // wait for a leader is limited.
        boolean early = leader.isEmpty() && System.nanoTime() - startNanos < LEADER_WAIT_NANOS;
        List<NodeRecord> nodes = catalog.state().nodes();
        boolean listed =
                nodes.stream()
                        .anyMatch(
                                node ->
                                        node.id().equals(record.id())
                                                && node.incarnation().equals(record.incarnation()));
        wasListed |= listed;
        // A node that has applied its own removal stops through the RemovalCheck, without an error.
        if (early || nodes.contains(record) || (wasListed && !listed)) {
            return;
        }
        if (!leader.equals(record.id())) {
            registerWithRemoteLeader();
        } else if (catalog.leading()) {
            Answer answer = propose(catalog, new RecordNodeCommand(record));
            stopIfRejected(
                    answer instanceof Answer.Rejected rejected
                            ? ReplicatedTexts.reword(rejected.message())
                            : "");
        }
    }

    /** The initial nodes of a cluster register their zones once all nodes support the command. */
    private void registerZone(GroupReplica catalog) {
        AdmitNodeCommand command = new AdmitNodeCommand(record, zone);
        boolean changed =
                catalog.state().knownNodes().stream()
                        .anyMatch(n -> n.record().equals(record) && !n.zone().equals(zone));
        if (changed && catalog.allSupport(command)) {
            var unused = propose(catalog, command);
        }
    }

    /**
     * Waits only briefly, and returns null after that: the next tick proposes the command again.
     */
    private static @Nullable Answer propose(GroupReplica catalog, Command command) {
        return catalog.submit(command)
                .copy()
                .orTimeout(Timing.TICK, TimeUnit.NANOSECONDS)
                .exceptionally(unanswered -> null)
                .join();
    }

    private void registerWithRemoteLeader() {
        try (PeerClient client = raft.peerClient()) {
            stopIfRejected(client.tell(new RecordNodeCommand(record)));
        } catch (IOException e) {
            // Expected while a cluster starts: the catalog has no reachable leader yet.
            boolean overdue = System.nanoTime() - startNanos > WARN_AFTER_NANOS;
            LOG.atLevel(overdue ? Level.WARN : Level.DEBUG)
                    .log("cannot register this node in the catalog yet: {}", e.toString());
        }
    }

    /**
     * A node can be removed before it has applied its own record. Only the text shows that reason,
     * and it begins alike in every release. Asking the peers instead would delay the stop of a node
     * with a wrong data directory.
     */
    private void stopIfRejected(String rejection) {
        if (rejection.startsWith("node \"" + record.id() + "\" was removed from the cluster")) {
            fatal.accept(RemovalCheck.removal(record.id()));
        } else if (!rejection.isEmpty()) {
            fatal.accept(new StartupException(StartupException.EXIT_DATA, rejection));
        }
    }
}
