package io.nextval.server.consensus.peers;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A group's configuration according to one node's log, as {@linkplain PeerIds peer ids}.
 *
 * @param voters the replicas that vote
 * @param learners the replicas that receive the log but do not vote
 * @param stable whether the configuration is committed, and is not a joint one
 */
public record GroupPeers(List<String> voters, List<String> learners, boolean stable) {
    public static final GroupPeers NONE = new GroupPeers(List.of(), List.of(), false);

    public static GroupPeers of(RaftServer.Division division) {
        RaftConfiguration in = division.getRaftConf();
        boolean stable =
                in.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()
                        && in.getPreviousPeers(RaftPeerRole.LISTENER).isEmpty()
                        && in.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
        return new GroupPeers(
                ids(in.getCurrentPeers(RaftPeerRole.FOLLOWER)),
                ids(in.getCurrentPeers(RaftPeerRole.LISTENER)),
                stable);
    }

    private static List<String> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId().toString()).sorted().toList();
    }

    /** Whether the peer is a voter or a learner. */
    public boolean has(String peer) {
        return voters.contains(peer) || learners.contains(peer);
    }

    /** A copy with this peer added as a learner. */
    public GroupPeers withLearner(String peer) {
        return new GroupPeers(voters, with(learners, peer), false);
    }

    /** A copy in which this learner is a voter. */
    public GroupPeers promoted(String peer) {
        return new GroupPeers(with(voters, peer), without(learners, peer), false);
    }

    /** A copy without this peer. */
    public GroupPeers without(String peer) {
        return new GroupPeers(without(voters, peer), without(learners, peer), false);
    }

    /** A copy in which this voter is a learner. */
    public GroupPeers demoted(String peer) {
        return without(peer).withLearner(peer);
    }

    private static List<String> with(List<String> peers, String peer) {
        return Stream.concat(without(peers, peer).stream(), Stream.of(peer)).sorted().toList();
    }

    private static List<String> without(List<String> peers, String peer) {
        return peers.stream().filter(p -> !p.equals(peer)).toList();
    }
}
