package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.raft.RaftNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;

/** Asks the other nodes whether this node was removed from the cluster. Stateless; blocks. */
public final class RemovalCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RemovalCheck.class);

    private RemovalCheck() {}

    /** The reason with which a removed node stops. */
    public static StartupException removal(String id) {
        return new StartupException(
                StartupException.EXIT_OK, "node " + id + " was removed from the cluster");
    }

    /** True if another node says that this one was removed. */
    public static boolean removed(RaftNode raft, NodeIdentity identity) {
        try (PeerClient client = raft.peerClient()) {
            for (String peer : identity.peers().keySet()) {
                if (!peer.equals(identity.peerId()) && says(client, peer, identity)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean says(PeerClient client, String peer, NodeIdentity identity) {
        try {
            return client.question(peer, ControlRequestHandler.removed(identity))
                    .equals(ControlRequestHandler.YES);
        } catch (IOException e) {
            LOG.debug("cannot ask {} whether this node was removed", peer, e);
            return false;
        }
    }
}
