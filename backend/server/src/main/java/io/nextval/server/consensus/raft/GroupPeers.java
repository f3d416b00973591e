package io.nextval.server.consensus.raft;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Who is in a group, by the names of {@link PeerIds}, as one node's log says.
 *
 * @param voters those that vote
 * @param learners those that get the log and do not vote
 * @param settled whether a majority has this, and no change is under way
 */
public record GroupPeers(List<String> voters, List<String> learners, boolean settled) {
    static final GroupPeers NONE = new GroupPeers(List.of(), List.of(), false);

    static GroupPeers of(RaftServer.Division division) {
        RaftConfiguration in = division.getRaftConf();
        boolean settled =
                in.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()
                        && in.getPreviousPeers(RaftPeerRole.LISTENER).isEmpty()
                        && in.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
        return new GroupPeers(
                ids(in.getCurrentPeers(RaftPeerRole.FOLLOWER)),
                ids(in.getCurrentPeers(RaftPeerRole.LISTENER)),
                settled);
    }

    private static List<String> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId().toString()).sorted().toList();
    }

    /** True if the peer votes or learns. */
    public boolean has(String peer) {
        return voters.contains(peer) || learners.contains(peer);
    }

    /** With another learner. */
    public GroupPeers withLearner(String peer) {
        return new GroupPeers(voters, with(learners, peer), false);
    }

    /** With a vote for this learner. */
    public GroupPeers promoted(String peer) {
        return new GroupPeers(with(voters, peer), without(learners, peer), false);
    }

    /** Without that peer. */
    public GroupPeers without(String peer) {
        return new GroupPeers(without(voters, peer), without(learners, peer), false);
    }

    /** Without the vote of that peer, which learns from then on. */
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
