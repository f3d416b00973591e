package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.internals.RatisInternals;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Passes a leader's entries and snapshots to Ratis, and keeps the replica's configuration and role
 * in step with its log. Stateless.
 *
 * <p><b>The caller holds the replica's monitor.</b> Ratis checks the leader's term under that
 * monitor, but appends after releasing it. A vote in between would go to a candidate that lacks an
 * entry which this replica then acknowledges. The replica must not be a candidate or an earlier
 * leader, because Ratis would wait for their threads: see {@code Candidacies}.
 *
 * <p><b>The configuration</b> must be the latest one in the log. Ratis forgets configurations that
 * are still in the log: those after a repeated request, and those that arrive in a request which
 * also truncates the log. A replica with an older configuration would count the wrong quorum.
 *
 * <p><b>The role</b> follows the configuration. Ratis never demotes a follower, and closes the
 * group at its next election timeout. It can deadlock with the timer thread when it promotes a
 * learner. So the role is switched here, and Ratis sees only followers receive configurations.
 */
final class FollowerLog {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerLog.class);

    private FollowerLog() {}

    /** Returns once the entries are in the log's memory and queued for the disk. */
    static CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer.Division member, AppendEntriesRequestProto request) throws IOException {
        boolean wasLearner = member.getInfo().isListener();
        boolean reconfigures = hasConfiguration(request);
        long configurationBefore = member.getRaftConf().getLogEntryIndex();
        if (wasLearner && reconfigures) {
            RatisInternals.setRole(member, RaftPeerRole.FOLLOWER);
        }
        try {
            CompletableFuture<AppendEntriesReplyProto> reply =
                    ((RaftServerAsynchronousProtocol) member)
                            .appendEntriesAsync(withProvenCommit(request));
            if (request.getEntriesCount() > 0
                    && (reconfigures || configurationBefore >= request.getEntries(0).getIndex())) {
                restoreConfiguration(member, request, configurationBefore);
            }
            return reply;
        } finally {
            updateRole(member, wasLearner);
        }
    }

    /** Installs one chunk of a snapshot. Blocks. */
    static InstallSnapshotReplyProto install(
            RaftServer.Division member, InstallSnapshotRequestProto request) throws IOException {
        boolean wasLearner = member.getInfo().isListener();
        if (wasLearner && request.getSnapshotChunk().getDone()) {
            RatisInternals.setRole(member, RaftPeerRole.FOLLOWER);
        }
        try {
            return ReceivedConfiguration.install(member, request);
        } finally {
            updateRole(member, wasLearner);
        }
    }

    /** Removes the entries from this index on, if there are any, and their configurations. */
    static void truncate(RaftServer.Division member, long index) throws IOException {
        RaftLog log = member.getRaftLog();
        if (log.getTermIndex(index) == null) {
            return;
        }
        boolean wasLearner = member.getInfo().isListener();
        for (long next = index; next < log.getNextIndex(); next++) {
            RatisInternals.forgetEntry(member, log.get(next));
        }
        var unused = log.truncate(index);
        updateRole(member, wasLearner);
    }

    private static boolean hasConfiguration(AppendEntriesRequestProto request) {
        for (int i = 0; i < request.getEntriesCount(); i++) {
            if (request.getEntries(i).hasConfigurationEntry()) {
                return true;
            }
        }
        return false;
    }

    /**
     * A request without a previous entry proves only that its own entries match the leader's log.
     * Ratis would commit one entry more, which may be left from another term.
     */
    private static AppendEntriesRequestProto withProvenCommit(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()) {
            return request;
        }
        int count = request.getEntriesCount();
        long proven =
                count == 0 ? RaftLog.INVALID_LOG_INDEX : request.getEntries(count - 1).getIndex();
        return request.getLeaderCommit() <= proven
                ? request
                : request.toBuilder().setLeaderCommit(proven).build();
    }

    /**
     * If Ratis has accepted the request, it has forgotten all configurations from the request's
     * first index on. This registers them again.
     */
    private static void restoreConfiguration(
            RaftServer.Division member, AppendEntriesRequestProto request, long indexBefore)
            throws IOException {
        RaftLog log = member.getRaftLog();
        if (!log.contains(TermIndex.valueOf(request.getEntries(request.getEntriesCount() - 1)))) {
            return;
        }
        long first = Math.max(request.getEntries(0).getIndex(), log.getSnapshotIndex() + 1);
        if (first < log.getNextIndex()) {
            for (LogEntryHeader header : log.getEntries(first, log.getNextIndex())) {
                if (header.getLogEntryBodyCase() == LogEntryBodyCase.CONFIGURATIONENTRY) {
                    register(member, log.get(header.getIndex()));
                }
            }
        }
        if (member.getRaftConf().getLogEntryIndex() < indexBefore) {
            // The configuration of a snapshot may be ahead of the log, and is the only one known
            // for the entries that the snapshot replaced.
            LogEntryProto saved = ReceivedConfiguration.saved(member);
            if (saved != null && saved.getIndex() > member.getRaftConf().getLogEntryIndex()) {
                register(member, saved);
            }
        }
    }

    private static void register(RaftServer.Division member, LogEntryProto entry) {
        RatisInternals.setConfiguration(member, LogProtoUtils.toRaftConfiguration(entry));
    }

    private static void updateRole(RaftServer.Division member, boolean wasLearner) {
        DivisionInfo info = member.getInfo();
        if (!info.isFollower() && !info.isListener()) {
            return;
        }
        boolean learner = !isVoter(member);
        if (learner != info.isListener()) {
            RatisInternals.setRole(member, learner ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER);
        }
        if (learner != wasLearner) {
            LOG.info(
                    "{}: this node is now a {}",
                    member.getMemberId().getGroupId(),
                    learner ? "learner" : "voter");
        }
    }

    private static boolean isVoter(RaftServer.Division member) {
        for (RaftPeer voter : member.getRaftConf().getCurrentPeers()) {
            if (voter.getId().equals(member.getId())) {
                return true;
            }
        }
        return false;
    }
}
