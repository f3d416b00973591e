package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerIds;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Notices that nodes of another cluster answer at the addresses of this node's peers, as they do
 * when a data directory of an earlier cluster is started beside a later one. Thread-safe.
 *
 * <p>If that holds for a majority, this node cannot get a quorum and stops. A minority only causes
 * a warning: the wrong directory is then more likely theirs. Nothing is written to the directory,
 * so it starts again once the addresses are right.
 */
final class ForeignPeers {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignPeers.class);

    private final NodeIdentity identity;
    private final Path directory;
    private final Consumer<StartupException> stop;
    private final Map<String, String> foreign = new TreeMap<>();
    private final Set<String> warnedOf = new HashSet<>();

    ForeignPeers(NodeIdentity identity, Path directory, Consumer<StartupException> stop) {
        this.identity = identity;
        this.directory = directory;
        this.stop = stop;
    }

    /**
     * Records the result of one search for a peer.
     *
     * @param clusters the cluster that answers at each of the peer's addresses; empty if the peer
     *     was found, or may still start at one of them
     */
    synchronized void searched(String peer, Map<HostPort, UUID> clusters) {
        if (clusters.isEmpty()
                || !identity.peers().containsKey(peer)
                || clusters.containsValue(identity.clusterId())) {
            foreign.remove(peer);
            return;
        }
        String found =
                clusters.entrySet().stream()
                        .map(at -> at.getKey() + " is in cluster " + at.getValue())
                        .collect(Collectors.joining(", ", PeerIds.node(peer) + ": ", ""));
        foreign.put(peer, found);
        if (foreign.size() * 2 > identity.peers().size()) {
            stop.accept(refusal());
        } else if (warnedOf.add(peer)) {
            LOG.warn(
                    "another cluster answers at a peer's address ({}), and this node is in cluster"
                            + " {}; check --data and --peers on both nodes",
                    found,
                    identity.clusterId());
        }
    }

    private StartupException refusal() {
        return new StartupException(
                StartupException.EXIT_DATA,
                "the data directory "
                        + directory
                        + " belongs to cluster "
                        + identity.clusterId()
                        + ", but another cluster answers at most of its peers' addresses ("
                        + String.join("; ", foreign.values())
                        + "). If the directory is from an earlier cluster, correct --data, or"
                        + " replace the node and start it with an empty directory and --join. If"
                        + " its own cluster has moved, set --peers to the new addresses");
    }
}
