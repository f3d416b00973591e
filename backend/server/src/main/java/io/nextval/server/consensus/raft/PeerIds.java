package io.nextval.server.consensus.raft;

import io.nextval.server.state.view.KnownNode;

import java.util.UUID;

/**
 * How Ratis calls the nodes. One that was there when the cluster formed has its id; one that joined
 * has its id and the identity of its data directory, as in {@code n3~7c0e…}, so that a node which
 * lost its disk is never taken for the one that it replaces, whose votes and entries are gone.
 */
public final class PeerIds {
    /** Not allowed in the id of a node. */
    private static final char INCARNATION = '~';

    private PeerIds() {}

    /** The peer that a node is. */
    public static String of(KnownNode node) {
        return node.joined()
                ? joined(node.record().id(), node.record().incarnation())
                : node.record().id();
    }

    /** The peer that a node is which joined with this data directory. */
    public static String joined(String id, UUID incarnation) {
        return id + INCARNATION + incarnation;
    }

    /** Whether the node that a peer is came to a cluster that was there. */
    static boolean hasJoined(String peerId) {
        return peerId.indexOf(INCARNATION) >= 0;
    }

    /** The id of the node that a peer is. */
    public static String node(String peerId) {
        int end = peerId.indexOf(INCARNATION);
        return end < 0 ? peerId : peerId.substring(0, end);
    }
}
