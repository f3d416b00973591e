package io.nextval.server.consensus.proposal;

import io.nextval.server.command.Command;
import io.nextval.server.state.value.Answer;

import java.util.concurrent.CompletableFuture;

/**
 * A proposal that the node itself makes, with its answer as a future. Created by {@code
 * GroupReplica.submit}; thread-safe.
 */
public final class InternalProposal implements Proposal {
    private final int group;
    private final Command command;
    private final CompletableFuture<Answer> answer = new CompletableFuture<>();

    public InternalProposal(int group, Command command) {
        this.group = group;
        this.command = command;
    }

    public CompletableFuture<Answer> answer() {
        return answer;
    }

    @Override
    public Command command() {
        return command;
    }

    @Override
    public void applied(Answer given) {
        answer.complete(given);
    }

    @Override
    public void notLeader() {
        answer.completeExceptionally(
                new GroupUnavailableException(group, "is no longer led by this node"));
    }

    @Override
    public void unknown() {
        answer.completeExceptionally(
                new GroupUnavailableException(group, "lost its leader before it answered"));
    }

    @Override
    public void overloaded() {
        answer.completeExceptionally(
                new GroupUnavailableException(group, "has too many requests waiting"));
    }
}
