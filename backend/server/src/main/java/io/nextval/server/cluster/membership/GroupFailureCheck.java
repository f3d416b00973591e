package io.nextval.server.cluster.membership;

import io.nextval.server.cluster.bootstrap.RemovalCheck;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.RaftNode;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stops the node when Ratis has closed one of its groups, which only a restart repairs. Ratis may
 * also close the groups of a removed node, so the peers are asked first. Called by the maintenance
 * thread.
 */
public final class GroupFailureCheck {
    private final RaftNode raft;
    private final String id;
    private final BooleanSupplier removed;
    private final Consumer<StartupException> fatal;

    /**
     * @param removed asks the peers whether this node was removed from the cluster
     * @param fatal receives the reason why the node must stop
     */
    public GroupFailureCheck(
            RaftNode raft, String id, BooleanSupplier removed, Consumer<StartupException> fatal) {
        this.raft = raft;
        this.id = id;
        this.removed = removed;
        this.fatal = fatal;
    }

    /** Returns true if a group has failed and the node was told to stop. */
    public boolean stopNodeIfGroupFailed() {
        int group = raft.failedGroup();
        if (group < 0) {
            return false;
        }
        fatal.accept(removed.getAsBoolean() ? RemovalCheck.removal(id) : failure(group));
        return true;
    }

    private static StartupException failure(int group) {
        return new StartupException(
                StartupException.EXIT_FAILURE,
                "group " + group + " failed; see the log for the cause, then restart this node");
    }
}
