package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What a node says of itself to another that does not share a group with it yet.
 *
 * @param id its name
 * @param incarnation identity of its data directory
 * @param cluster the cluster that it belongs to; null while it looks for one
 * @param groups how many groups that cluster has, the catalog included
 * @param nodes where the nodes of the cluster are found, by the names of {@link
 *     io.nextval.server.consensus.raft.PeerIds}
 */
public record NodeIntroduction(
        String id,
        UUID incarnation,
        @Nullable UUID cluster,
        int groups,
        Map<String, HostPort> nodes) {
    /** What it is asked by. */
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
