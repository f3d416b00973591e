package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Appends a leader's configuration entries: one promotes or demotes one node, as in section 4.1 of
 * Ongaro's thesis, or adds and removes learners. This is the only code that changes a group's
 * members. Stateless; the caller holds the leader's monitor.
 *
 * <p>Ratis' own method writes a joint entry first. That would allow larger steps, but Ratis does
 * not keep the rules of joint consensus: a new leader drops the old half without committing it. It
 * also waits, without a deadline, until an added node has caught up. No quorum includes a learner,
 * so there is nothing to wait for.
 */
public final class MemberEntries {
    private MemberEntries() {}

    /**
     * Appends an entry with these voters, in which all other nodes of the group are learners. The
     * entry takes effect at once.
     *
     * @return the entry's index
     * @throws IllegalArgumentException unless every quorum of these voters intersects every quorum
     *     of the current ones, of both halves if the configuration is joint
     */
    public static long append(RaftServer.Division leader, Collection<RaftPeer> voters) {
        RaftConfiguration now = leader.getRaftConf();
        Set<RaftPeer> members = new LinkedHashSet<>(now.getAllPeers(RaftPeerRole.FOLLOWER));
        members.addAll(now.getAllPeers(RaftPeerRole.LISTENER));
        boolean joint = !now.getPreviousPeers().isEmpty();
        if (!isOneStep(now.getCurrentPeers(), voters)
                || (joint && !isOneStep(now.getPreviousPeers(), voters))) {
            throw new IllegalArgumentException(
                    "voters must change one at a time, but " + now + " would get " + voters);
        } else if (!members.containsAll(voters) || !voters.contains(leader.getPeer())) {
            throw new IllegalArgumentException(
                    "the voters " + voters + " must include the leader, and belong to " + now);
        }
        members.removeAll(voters);
        return append(leader, voters, members);
    }

    /**
     * Appends an entry with the same voters and these learners, and starts or stops replicating to
     * those that differ.
     *
     * @return the entry's index
     */
    public static long appendLearners(RaftServer.Division leader, Collection<RaftPeer> learners) {
        RaftConfiguration now = leader.getRaftConf();
        List<RaftPeer> before = List.copyOf(now.getCurrentPeers(RaftPeerRole.LISTENER));
        long index = append(leader, now.getCurrentPeers(), learners);
        before.stream()
                .filter(peer -> !learners.contains(peer))
                .forEach(peer -> RatisInternals.stopAppender(leader, peer.getId()));
        learners.stream()
                .filter(peer -> !before.contains(peer))
                .forEach(peer -> RatisInternals.startAppender(leader, peer));
        return index;
    }

    private static long append(
            RaftServer.Division leader,
            Collection<RaftPeer> voters,
            Collection<RaftPeer> learners) {
        long index = leader.getRaftLog().getNextIndex();
        RaftConfiguration next =
                ServerImplUtils.newRaftConfiguration(
                        List.copyOf(voters), List.copyOf(learners), index, List.of(), List.of());
        // Set the configuration first: an appender that finds the entry must see the demotion.
        RatisInternals.setConfiguration(leader, next);
        return leader.getRaftLog().append(leader.getInfo().getCurrentTerm(), next);
    }

    /**
     * Makes a joint configuration of an earlier release safe, before a new leader's first entry.
     *
     * <p>Those releases changed two voters in one step, so the two halves can have disjoint
     * quorums. Other nodes may act on either half alone: on the old one if the joint entry is
     * uncommitted, on the new one if it is committed. The leader therefore continues with the old
     * voters plus one new voter. That is one step from each half. The layout completes the change
     * later.
     */
    static void leaveJointConfiguration(RaftServer.Division leader) {
        Collection<RaftPeer> before = leader.getRaftConf().getPreviousPeers();
        Collection<RaftPeer> after = leader.getRaftConf().getCurrentPeers();
        if (before.isEmpty() || isOneStep(before, after)) {
            return;
        }
        List<RaftPeer> added = after.stream().filter(voter -> !before.contains(voter)).toList();
        List<RaftPeer> between = new ArrayList<>(before);
        between.add(added.contains(leader.getPeer()) ? leader.getPeer() : added.get(0));
        append(leader, between);
    }

    /** Whether the two differ by at most one node; then their quorums intersect. */
    private static boolean isOneStep(Collection<RaftPeer> from, Collection<RaftPeer> to) {
        long removed = from.stream().filter(voter -> !to.contains(voter)).count();
        long added = to.stream().filter(voter -> !from.contains(voter)).count();
        return removed + added <= 1;
    }
}
