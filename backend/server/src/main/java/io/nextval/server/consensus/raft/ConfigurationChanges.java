package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.internals.RatisInternals;
import io.nextval.server.consensus.replication.VoterEntries;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Proposes the configurations of the groups that this node leads. Thread-safe; blocks.
 *
 * <p>A step either adds and removes learners, or changes the role of one node. Ratis performs the
 * first kind, in which the quorum stays the same, and {@link VoterEntries} the second. A role
 * changes only after the leader has committed an entry of its own term and the previous
 * configuration. Without that rule, two leaders could start different changes from one
 * configuration, and the results could have disjoint quorums.
 */
final class ConfigurationChanges {
    private static final long COMMIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Function<List<String>, List<RaftPeer>> withAddresses;

    ConfigurationChanges(Function<List<String>, List<RaftPeer>> withAddresses) {
        this.withAddresses = withAddresses;
    }

    /** See {@link RaftNode#change}. */
    void change(RaftServer.Division leader, GroupPeers before, GroupPeers after)
            throws IOException {
        if (Set.copyOf(before.voters()).equals(Set.copyOf(after.voters()))) {
            changeLearners(leader, before, after);
        } else if (members(before).equals(members(after))) {
            changeRole(leader, before, after);
        } else {
            throw new IllegalArgumentException(
                    "only learners may join or leave, but " + before + " would become " + after);
        }
    }

    private static Set<String> members(GroupPeers peers) {
        Set<String> members = new HashSet<>(peers.voters());
        members.addAll(peers.learners());
        return members;
    }

    private void changeLearners(RaftServer.Division leader, GroupPeers before, GroupPeers after)
            throws IOException {
        RaftClientReply reply =
                leader.getRaftServer()
                        .setConfiguration(
                                new SetConfigurationRequest(
                                        clientId,
                                        leader.getId(),
                                        leader.getMemberId().getGroupId(),
                                        callIds.incrementAndGet(),
                                        SetConfigurationRequest.Arguments.newBuilder()
                                                .setMode(
                                                        SetConfigurationRequest.Mode
                                                                .COMPARE_AND_SET)
                                                .setServersInCurrentConf(
                                                        withAddresses.apply(before.voters()))
                                                .setListenersInCurrentConf(
                                                        withAddresses.apply(before.learners()))
                                                .setServersInNewConf(
                                                        withAddresses.apply(after.voters()))
                                                .setListenersInNewConf(
                                                        withAddresses.apply(after.learners()))
                                                .build()));
        if (!reply.isSuccess()) {
            throw new IOException(leader.getMemberId() + ": " + reply.getException());
        }
    }

    private void changeRole(RaftServer.Division leader, GroupPeers before, GroupPeers after)
            throws IOException {
        long term;
        long index;
        synchronized (leader) {
            if (!leader.getInfo().isLeaderReady()
                    || RatisInternals.isAddingLearner(leader)
                    || !GroupPeers.of(leader)
                            .equals(new GroupPeers(before.voters(), before.learners(), true))) {
                throw new IOException(
                        leader.getMemberId() + " is not the leader of a settled " + before);
            }
            term = leader.getInfo().getCurrentTerm();
            index = VoterEntries.append(leader, withAddresses.apply(after.voters()));
            RatisInternals.notifyAppenders(leader);
        }
        long end = System.nanoTime() + COMMIT_NANOS_MAX;
        while (true) {
            boolean committed = leader.getRaftLog().getLastCommittedIndex() >= index;
            boolean sameTerm = leader.getInfo().getCurrentTerm() == term;
            if (committed && sameTerm) {
                return;
            } else if (!sameTerm
                    || !leader.getInfo().isLeader()
                    || System.nanoTime() - end > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException(
                        leader.getMemberId() + " has not committed " + after + " yet");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
