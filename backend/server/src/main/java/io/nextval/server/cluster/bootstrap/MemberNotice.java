package io.nextval.server.cluster.bootstrap;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.state.GroupState;

import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the node at an address that the sender's cluster expects a member there. The text is {@code
 * notice CLUSTER RECEIVER SENDER ADDRESS DIRECTORY,…}; later versions may append words.
 *
 * @param receiver the peer id of that member
 * @param sender the sender's peer id
 * @param address the sender's Raft address
 * @param directories the ids of the data directories of the cluster's nodes, the sender's first
 */
public record MemberNotice(
        UUID cluster, String receiver, String sender, HostPort address, List<UUID> directories) {
    /** A peer id appears in log lines and error messages. */
    private static final Pattern PEER = Pattern.compile("\\p{Graph}{1,200}");

    /** The notice that a node sends to one of its peers. */
    public static MemberNotice of(
            NodeIdentity sender, String receiver, HostPort address, GroupState catalog) {
        List<UUID> directories =
                Stream.concat(
                                Stream.of(sender.incarnation()),
                                catalog.knownNodes().stream()
                                        .map(node -> node.record().incarnation()))
                        .distinct()
                        .toList();
        return new MemberNotice(
                sender.clusterId(), receiver, sender.peerId(), address, directories);
    }

    public String toText() {
        return PeerPort.NOTICE
                + String.join(
                        " ",
                        cluster.toString(),
                        receiver,
                        sender,
                        address.toString(),
                        directories.stream().map(UUID::toString).collect(Collectors.joining(",")));
    }

    /**
     * Reads a notice.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static MemberNotice parse(String text) {
        String[] words = text.split(" ", -1);
        if (words.length < 6
                || !Stream.of(words[2], words[3], words[4]).allMatch(PEER.asMatchPredicate())) {
            throw new IllegalArgumentException("malformed notice");
        }
        return new MemberNotice(
                UUID.fromString(words[1]),
                words[2],
                words[3],
                HostPort.parse(words[4]),
                Stream.of(words[5].split(",", -1)).map(UUID::fromString).toList());
    }
}
