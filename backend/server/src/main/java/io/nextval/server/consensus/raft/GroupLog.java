package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A group's log and state, as the control plane and the transaction coordinator use them. {@link
 * GroupReplica} documents the methods; the simulation implements them without Ratis.
 */
public interface GroupLog {
    boolean leading();

    GroupState state();

    CompletableFuture<Answer> submit(Command command);

    <T> CompletableFuture<T> read(Function<GroupState, T> reader);

    <T> CompletableFuture<T> readForExport(Function<GroupState, T> reader);
}
