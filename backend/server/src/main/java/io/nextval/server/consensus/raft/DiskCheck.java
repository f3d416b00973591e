package io.nextval.server.consensus.raft;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.state.value.Answer;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets a leader test a follower's disk by writing an entry that changes nothing. A transfer of the
 * leadership to a follower with a hung disk would stop the group for seconds, and in an idle group
 * such a follower looks up to date.
 */
final class DiskCheck {
    /** Enough for a slow disk to finish its current fsync, and one more. */
    private static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1_400);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private DiskCheck() {}

    /** Writes a barrier that no read waits for. Never blocks. */
    static void write(GroupReplica replica) {
        CompletableFuture<Answer> unused = replica.submit(new BarrierCommand(0, 0));
    }

    /**
     * Whether the follower gets a new entry onto its disk in time. The entry need not be committed,
     * because a commit also needs this node's disk, which may be the slow one. Blocks; the group
     * serves meanwhile.
     */
    static boolean passes(GroupReplica replica, RaftPeerId follower) {
        RaftServer.Division leader = replica.division();
        if (leader == null || !replica.leading()) {
            return false;
        }
        long entry = leader.getRaftLog().getNextIndex();
        write(replica);
        long end = System.nanoTime() + WAIT_NANOS_MAX;
        while (PeerRpcType.matchIndex(leader, follower) < entry) {
            if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }
}
