package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A node's description of itself, for a peer that does not share a group with it yet.
 *
 * @param id the node's name
 * @param incarnation the id of its data directory
 * @param cluster the id of its cluster; null until it has bootstrapped or joined one
 * @param groups the number of groups in that cluster, including the catalog; before a bootstrap,
 *     see {@link SequencerGroups#agreed}
 * @param nodes the Raft addresses of the cluster's nodes, by {@linkplain
 *     io.nextval.server.consensus.peers.PeerIds peer id}
 */
public record NodeIntroduction(
        String id,
        UUID incarnation,
        @Nullable UUID cluster,
        int groups,
        Map<String, HostPort> nodes) {
    /** The request that a node answers with its introduction. */
    static final String QUESTION = "who are you";

    private static final String NONE = "-";
    private static final int GROUPS_MAX = 1_000;

    public NodeIntroduction {
        nodes = new TreeMap<>(nodes);
    }

    String toText() {
        return String.join(
                " ",
                id,
                incarnation.toString(),
                cluster == null ? NONE : cluster.toString(),
                Integer.toString(groups),
                NodeIdentity.peersText(nodes));
    }

    static NodeIntroduction parse(String text) throws IOException {
        String[] words = text.split(" ", -1);
        try {
            int groups = Integer.parseInt(words[3]);
            if (words.length != 5 || groups < 0 || groups > GROUPS_MAX) {
                throw new IllegalArgumentException(text);
            }
            return new NodeIntroduction(
                    words[0],
                    UUID.fromString(words[1]),
                    words[2].equals(NONE) ? null : UUID.fromString(words[2]),
                    groups,
                    NodeIdentity.peers(words[4]));
        } catch (RuntimeException e) {
            throw new IOException("malformed node introduction from a peer", e);
        }
    }
}
