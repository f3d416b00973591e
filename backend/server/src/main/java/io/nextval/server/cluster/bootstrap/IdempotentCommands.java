package io.nextval.server.cluster.bootstrap;

import io.nextval.server.command.Command;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.Answer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Proposes commands that are safe to apply twice, and waits only briefly for the result: after a
 * timeout, the caller proposes again in its next round. Called by the maintenance thread.
 */
final class IdempotentCommands {
    private static final Logger LOG = LoggerFactory.getLogger(IdempotentCommands.class);
    private static final long TIMEOUT_MILLIS = 200;

    private IdempotentCommands() {}

    /** Proposes a command to a group; returns null if no answer arrives in time. */
    static @Nullable Answer propose(GroupReplica replica, Command command) {
        Answer answer = await(replica.submit(command));
        if (answer != null) {
            LOG.info("group {}: {}", replica.group(), command);
        }
        return answer;
    }

    /** Returns the result, or null on failure or timeout. */
    static <T> @Nullable T await(CompletableFuture<T> result) {
        try {
            return result.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a maintenance request failed or timed out", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }
}
