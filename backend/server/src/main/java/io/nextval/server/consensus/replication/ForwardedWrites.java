package io.nextval.server.consensus.replication;

import org.apache.ratis.protocol.Message;
import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/** Implemented by a state machine whose leader proposes other nodes' commands as its own. */
public interface ForwardedWrites {
    /**
     * Proposes the command of a request, and returns the reply. Thread-safe; never blocks.
     *
     * @return null if this node does not lead or may not write it; Ratis then gives the refusal
     */
    @Nullable CompletableFuture<Message> propose(Message request);
}
