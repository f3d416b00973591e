package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.PeerIds;

import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;

/**
 * Logs each leader that a replica learns of, with the replica's progress. A leader serves only once
 * it has applied its log, so this line explains a long failover. Stateless.
 */
final class LeaderLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLog.class);

    private LeaderLog() {}

    static void elected(
            int group,
            RaftPeerId leader,
            RaftServer server,
            RaftGroupMemberId in,
            @Nullable TermIndex applied) {
        RaftServer.Division member;
        try {
            member = server.getDivision(in.getGroupId());
        } catch (IOException e) {
            return; // The node is closing the group.
        }
        LOG.info(
                "group {}: {} is the leader in term {}; this node has applied its log up to entry {}"
                        + " of {}",
                group,
                PeerIds.node(leader.toString()),
                member.getInfo().getCurrentTerm(),
                applied == null ? RaftLog.INVALID_LOG_INDEX : applied.getIndex(),
                member.getRaftLog().getNextIndex() - 1);
    }
}
