package io.nextval.server.consensus.election;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes this node give up the leadership of a group. The term stays the same, so Ratis writes
 * nothing, and it works while the disk hangs. Callers with requests in flight are told that the
 * outcome is unknown, and retry at the next leader. Thread-safe and non-blocking.
 */
public final class StepDown {
    private static final Logger LOG = LoggerFactory.getLogger(StepDown.class);

    private static final long LIMIT_MILLIS = 3_000;

    /** How many of the last entries may not have been sent to any follower. */
    private static final int UNSENT_ENTRIES_MAX = 8;

    private final RaftServer server;
    private final Executor threads;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final Set<RaftGroupId> underWay = ConcurrentHashMap.newKeySet();

    /**
     * @param threads must have a thread free for each group, even while the disk hangs
     */
    public StepDown(RaftServer server, Executor threads) {
        this.server = server;
        this.threads = threads;
    }

    /**
     * Steps down in the background.
     *
     * @param reason for the log
     * @param successors one of these is asked to start an election at once; may be empty
     */
    public void begin(RaftGroupId group, String reason, List<RaftPeer> successors) {
        if (!underWay.add(group)) {
            return;
        }
        LOG.info("{}: {}; stepping down as leader", group, reason);
        try {
            threads.execute(() -> run(group, successors));
        } catch (RejectedExecutionException e) {
            underWay.remove(group); // the node is closing
        }
    }

    private void run(RaftGroupId group, List<RaftPeer> successors) {
        try {
            var unused =
                    server.transferLeadership(
                            new TransferLeadershipRequest(
                                    client,
                                    server.getId(),
                                    group,
                                    calls.incrementAndGet(),
                                    null,
                                    LIMIT_MILLIS));
            startElection(group, successors);
        } catch (IOException e) {
            LOG.debug("{}: leadership was not transferred", group, e);
        } finally {
            underWay.remove(group);
        }
    }

    /**
     * Asks a successor to campaign without waiting for its election timeout. A follower accepts
     * only if it has the entry that the request names, so the first to accept has the longest log,
     * and wins.
     */
    private void startElection(RaftGroupId group, List<RaftPeer> successors) throws IOException {
        List<RaftPeer> candidates = new ArrayList<>(successors);
        Collections.rotate(candidates, group.hashCode()); // spreads the groups over the nodes
        RaftLog log = server.getDivision(group).getRaftLog();
        long last = log.getNextIndex() - 1;
        for (long index = last; index >= Math.max(0, last - UNSENT_ENTRIES_MAX); index--) {
            TermIndex entry = log.getTermIndex(index);
            for (RaftPeer candidate : candidates) {
                if (entry != null && accepts(group, candidate, entry)) {
                    return;
                }
            }
        }
    }

    private boolean accepts(RaftGroupId group, RaftPeer candidate, TermIndex entry)
            throws IOException {
        return server.getServerRpc()
                .startLeaderElection(
                        Campaign.request(group, server.getId(), candidate.getId(), entry))
                .getServerReply()
                .getSuccess();
    }
}
