package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.threads.DaemonThreads;

import org.apache.ratis.server.RaftServer;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Pauses a node inside this JVM, where no signal can. It occupies the node's event loop and the
 * replica's monitor, so the node neither handles messages nor acts on a timeout.
 */
public final class ReplicaFreeze {
    private ReplicaFreeze() {}

    /** Returns the action that ends the pause. */
    public static Runnable begin(GroupReplica replica) {
        RaftServer.Division division = Objects.requireNonNull(replica.division());
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        PeerRpcType.loop(division.getRaftServer()).execute(resumed::join);
        DaemonThreads.unstarted(
                        "pause",
                        () -> {
                            synchronized (division) {
                                resumed.join();
                            }
                        })
                .start();
        return () -> resumed.complete(true);
    }
}
