package io.nextval.server.cluster.control;

import io.nextval.server.cluster.health.Observation;
import io.nextval.server.consensus.peers.GroupPeers;
import io.nextval.server.consensus.raft.GroupLog;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The Raft groups of one node, as the {@link Controller} uses them. Thread-safe. No method blocks,
 * and futures complete on any thread. A future that fails leaves the outcome unknown.
 */
public interface LocalGroups {
    /** Only the controller's thread may call it. */
    Observation observe();

    /** This node's replica of a group that {@link #observe} has listed. */
    GroupLog log(int group);

    /** Transfers the leadership of a group; false if this node has kept it. */
    CompletableFuture<Boolean> transfer(int group, String target);

    /** Changes the configuration of a group, if this node leads it and it is {@code before}. */
    CompletableFuture<?> change(int group, GroupPeers before, GroupPeers after);

    /** Creates the next group on this node. */
    CompletableFuture<?> create(int group, List<String> voters);

    /** Runs a computation that would delay the controller's thread. */
    <T> CompletableFuture<T> compute(Supplier<T> work);

    /** Tells the transaction coordinator that the catalog has a new task. */
    void taskStarted();
}
