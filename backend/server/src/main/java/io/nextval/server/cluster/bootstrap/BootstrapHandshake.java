package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.Auth;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.PeerList;
import io.nextval.server.consensus.transport.PeerPort;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The handshake with which the initial nodes bootstrap a cluster. A node with an empty data
 * directory asks every peer for its peer list and its incarnation (the random id of its data
 * directory). Runs on the thread that starts the node.
 *
 * <p><b>Cluster id.</b> The id is derived from the incarnations. All nodes therefore compute the
 * same id independently, successive clusters at the same addresses have different ids, and a node
 * that has since lost its directory is detected: the others bootstrapped with its previous
 * incarnation.
 *
 * <p><b>Conflicting peer lists.</b> A list is <em>agreed</em> if more than half of the nodes in it
 * have it, or if a cluster was bootstrapped with it. A node with a different list stops, and has
 * written nothing that would obstruct its next start. The others keep waiting. While no list is
 * agreed, all nodes wait, because none can tell which should stop. Two lists of the same nodes are
 * never both agreed.
 */
final class BootstrapHandshake {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapHandshake.class);
    private static final long ASK_AGAIN_MILLIS = 300;

    /** What the nodes have agreed on; the catalog counts as a group. */
    record Agreement(UUID cluster, int groups) {}

    private final PeerClient client;
    private final PeerPort port;
    private final NodeConfig config;
    private final UUID incarnation;
    private final String peerList;

    /** The peers that answered in this round. */
    private final Map<String, NodeIntroduction> answered = new TreeMap<>();

    /** The peers that are still awaited after the last round, with their addresses. */
    private final List<String> missing = new ArrayList<>();

    private BootstrapHandshake(
            PeerClient client, PeerPort port, NodeConfig config, UUID incarnation) {
        this.client = client;
        this.port = port;
        this.config = config;
        this.incarnation = incarnation;
        this.peerList = NodeIdentity.peersText(config.peers());
    }

    /**
     * Waits until all peers answer with the same peer list.
     *
     * @param incarnation the id of this node's data directory
     * @param stopped cancels the wait
     * @return null if cancelled
     * @throws StartupException if this node has the wrong peer list, has weaker authentication than
     *     a peer, or has lost its data
     */
    static @Nullable Agreement await(
            RaftNode raft,
            PeerPort port,
            NodeConfig config,
            UUID incarnation,
            BooleanSupplier stopped) {
        try (PeerClient client = raft.peerClient()) {
            return new BootstrapHandshake(client, port, config, incarnation).await(stopped);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException(
                    StartupException.EXIT_FAILURE, "interrupted while waiting for the peers", e);
        }
    }

    private @Nullable Agreement await(BooleanSupplier stopped) throws InterruptedException {
        long reportAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        Level level = Level.INFO; // nodes may be started one after the other
        while (!stopped.getAsBoolean()) {
            askAll();
            if (missing.isEmpty()) {
                return new Agreement(
                        clusterId(),
                        SequencerGroups.agreed(
                                answered.values().stream().map(NodeIntroduction::groups).toList()));
            }
            if (System.nanoTime() - reportAt > 0) {
                LOG.atLevel(level)
                        .log(
                                "all nodes must be running to bootstrap a cluster; still waiting"
                                        + " for {}",
                                String.join(" and ", missing));
                level = Level.WARN;
                reportAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            }
            TimeUnit.MILLISECONDS.sleep(ASK_AGAIN_MILLIS);
        }
        return null;
    }

    private void askAll() {
        missing.clear();
        answered.clear();
        int agreeing = 1;
        for (String peer : config.peers().keySet()) {
            if (peer.equals(config.id())) {
                continue;
            }
            String where = peer + " at " + config.peers().get(peer);
            try {
                PeerList theirs = client.peerList(peer);
                if (!theirs.peers().equals(peerList)) {
                    missing.add(where + ", " + describeConflict(where, theirs));
                    continue;
                }
                agreeing++;
                checkAuth(peer);
                answered.put(
                        peer,
                        NodeIntroduction.parse(client.question(peer, NodeIntroduction.QUESTION)));
            } catch (IOException e) {
                LOG.debug("{} did not answer", peer, e);
                missing.add(where);
            }
        }
        port.announce(new PeerList(agreeing * 2 > config.peers().size(), peerList));
    }

    private void checkAuth(String peer) throws IOException {
        Auth theirs = AuthCheck.parse(client.questionOrNothing(peer, AuthCheck.QUESTION));
        String refusal =
                theirs == null ? "" : AuthCheck.refusal(config.security().auth(), peer, theirs);
        if (!refusal.isEmpty()) {
            throw new StartupException(StartupException.EXIT_USAGE, refusal);
        }
    }

    /**
     * Describes a peer whose list differs; throws if that list is agreed, so this node must stop.
     */
    private String describeConflict(String where, PeerList theirs) {
        String difference =
                "--peers must be the same on all nodes: this node has "
                        + peerList
                        + ", the peer has "
                        + theirs.peers();
        if (theirs.agreed()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    where
                            + " belongs to another cluster; "
                            + difference
                            + "; to join an existing cluster, use --join instead of --peers");
        }
        return "which has a different peer list (" + difference + ")";
    }

    /** Computes the cluster id. A peer that has already bootstrapped must have the same one. */
    private UUID clusterId() {
        Map<String, UUID> incarnations = new TreeMap<>();
        incarnations.put(config.id(), incarnation);
        answered.forEach((peer, theirs) -> incarnations.put(peer, theirs.incarnation()));
        String text = peerList + " " + incarnations;
        UUID cluster = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        answered.forEach(
                (peer, theirs) -> {
                    if (theirs.cluster() != null && !cluster.equals(theirs.cluster())) {
                        throw LostDirectoryMessages.of(
                                config,
                                config.peers(),
                                "is empty, but "
                                        + peer
                                        + " knows node "
                                        + config.id()
                                        + " as a member that had a Raft log");
                    }
                });
        return cluster;
    }
}
