package io.nextval.server.consensus.peers;

import io.nextval.server.config.HostPort;
import io.nextval.server.state.view.KnownNode;

import org.apache.ratis.protocol.RaftPeer;

import java.util.UUID;

/**
 * Maps node ids to Ratis' peer ids. A node that bootstrapped the cluster uses its node id. A node
 * that joined later appends the incarnation of its data directory, as in {@code n3~7c0e…}. So a
 * node that lost its disk, with its votes and log entries, is never mistaken for its former self.
 */
public final class PeerIds {
    /** Not allowed in the id of a node. */
    private static final char INCARNATION = '~';

    private PeerIds() {}

    /** The peer id of a node. */
    public static String of(KnownNode node) {
        return node.joined()
                ? joined(node.record().id(), node.record().incarnation())
                : node.record().id();
    }

    /** The peer id of a node that joined with this data directory. */
    public static String joined(String id, UUID incarnation) {
        return id + INCARNATION + incarnation;
    }

    /** Whether the peer joined an existing cluster, instead of bootstrapping it. */
    public static boolean hasJoined(String peerId) {
        return peerId.indexOf(INCARNATION) >= 0;
    }

    /** The node id in a peer id. */
    public static String node(String peerId) {
        int end = peerId.indexOf(INCARNATION);
        return end < 0 ? peerId : peerId.substring(0, end);
    }

    /** Ratis' description of the peer with this id. */
    public static RaftPeer peer(String id, HostPort address) {
        return RaftPeer.newBuilder().setId(id).setAddress(address.toString()).build();
    }
}
