package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.LostDirectoryMessages;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.PeerClient;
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
 * What a node with an empty directory asks every peer before it forms a cluster with them: were you
 * given the same peers, and what is the identity of your data directory? Used by the thread that
 * starts the node.
 *
 * <p><b>The cluster's identity</b> is made of the directories' identities, which are random. So all
 * nodes come to the same one by themselves, clusters that are formed at the same addresses one
 * after the other never have the same, and a node whose directory was lost since is noticed: the
 * others have formed with the directory before.
 *
 * <p><b>Whose list is wrong.</b> A list is <em>agreed</em> when more than half of the nodes in it
 * have it, or a cluster has formed with it. A node that was given another one stops, and has
 * written nothing that would be in the way of its next start. The others go on waiting, and so does
 * everybody while no list is agreed, since nobody can say who should stop. Two lists of the same
 * nodes are never both agreed.
 */
final class BootstrapHandshake {
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapHandshake.class);
    private static final long ASK_AGAIN_MILLIS = 300;

    private final PeerClient client;
    private final PeerPort port;
    private final NodeConfig config;
    private final UUID incarnation;
    private final String list;

    /** The peers that answered in this round. */
    private final Map<String, NodeIntroduction> present = new TreeMap<>();

    /** Those that must still be waited for after the last round, each with its address. */
    private final List<String> missing = new ArrayList<>();

    private BootstrapHandshake(
            PeerClient client, PeerPort port, NodeConfig config, UUID incarnation) {
        this.client = client;
        this.port = port;
        this.config = config;
        this.incarnation = incarnation;
        this.list = NodeIdentity.peersText(config.peers());
    }

    /**
     * Waits until all peers are there and have the same list.
     *
     * @param incarnation identity of this node's directory
     * @param stopped tells to give up
     * @return the identity of the cluster; null if told to give up
     * @throws StartupException if this node has the wrong peers or has lost its disk
     */
    static @Nullable UUID await(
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

    private @Nullable UUID await(BooleanSupplier stopped) throws InterruptedException {
        long reportAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        Level level = Level.INFO; // nodes may be started one after the other
        while (!stopped.getAsBoolean()) {
            askAll();
            if (missing.isEmpty()) {
                return cluster();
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
        present.clear();
        int agreeing = 1;
        for (String peer : config.peers().keySet()) {
            if (peer.equals(config.id())) {
                continue;
            }
            String where = peer + " at " + config.peers().get(peer);
            try {
                PeerList theirs = client.peerList(peer);
                if (!theirs.peers().equals(list)) {
                    missing.add(where + ", " + refused(where, theirs));
                    continue;
                }
                agreeing++;
                present.put(
                        peer,
                        NodeIntroduction.parse(client.question(peer, NodeIntroduction.QUESTION)));
            } catch (IOException e) {
                LOG.debug("{} did not answer", peer, e);
                missing.add(where);
            }
        }
        port.announce(new PeerList(agreeing * 2 > config.peers().size(), list));
    }

    /** What is wrong with a peer of another list, if it is not this node that must stop. */
    private String refused(String where, PeerList theirs) {
        String difference =
                "--peers must be the same on all nodes: this node has "
                        + list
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

    /** The cluster that all present make; a peer may be a moment ahead, and have formed it. */
    private UUID cluster() {
        Map<String, UUID> incarnations = new TreeMap<>();
        incarnations.put(config.id(), incarnation);
        present.forEach((peer, theirs) -> incarnations.put(peer, theirs.incarnation()));
        String text = list + " " + incarnations;
        UUID cluster = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        present.forEach(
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
