package io.nextval.server.cluster.consistency;

import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.Command;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.value.Answer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Puts a {@link CheckSequencesCommand} into the log of a group whose replica has found new damage
 * in a snapshot. A group's first check comes with the cluster version. Called by the maintenance
 * thread; never blocks.
 */
public final class SequenceChecks {

    private static final Logger LOG = LoggerFactory.getLogger(SequenceChecks.class);
    private static final Command CHECK = new CheckSequencesCommand();

    private final RaftNode raft;
    private final Map<Integer, CompletableFuture<Answer>> underWay = new HashMap<>();
    private final Map<Integer, Integer> logged = new HashMap<>();

    public SequenceChecks(RaftNode raft) {
        this.raft = raft;
    }

    /** Submits the checks that are due, and logs when a group has more damaged sequences. */
    public void tick() {
        for (GroupReplica replica : raft.replicas()) {
            if (isDue(replica)) {
                underWay.put(replica.group(), replica.submit(CHECK));
            }
            if (!replica.keepsUp()) {
                continue; // The rest of the log may repair what the replica shows now.
            }
            int damaged = replica.state().damagedCount();
            if (damaged > Objects.requireNonNullElse(logged.put(replica.group(), damaged), 0)) {
                LOG.warn(
                        "group {}: damaged sequences that refuse draws: {}; nextval status shows how to repair them",
                        replica.group(),
                        damaged);
            }
        }
    }

    private boolean isDue(GroupReplica replica) {

        CompletableFuture<Answer> last = underWay.get(replica.group());
        return replica.state().wantsCheck()
                && replica.state().enforcesInvariants()
                && (last == null || last.isDone());
    }
}
