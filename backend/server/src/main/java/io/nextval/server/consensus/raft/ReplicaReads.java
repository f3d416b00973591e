package io.nextval.server.consensus.raft;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Feature;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;

import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The reads of a {@link GroupReplica} whose results leave the node. Thread-safe. */
final class ReplicaReads {
    private final GroupReplica replica;
    private final LinearizableReads reads;
    private final LinearizableReads exportReads;
    private final ExportDigests exportDigests = new ExportDigests();

    ReplicaReads(GroupReplica replica) {
        this.replica = replica;
        this.reads = new LinearizableReads(replica.group(), replica::submit);
        this.exportReads =
                new LinearizableReads(replica.group(), ExportDigests.newReader(), replica::submit);
    }

    /**
     * @param positions the sequences whose exact positions the reader needs; null for all
     */
    <T> CompletableFuture<T> read(
            @Nullable Collection<SequenceName> positions, Function<GroupState, T> reader) {
        boolean mayName =
                replica.group() != GroupState.CATALOG_GROUP
                        && replica.state().knows(Feature.LEADER_BLOCKS);
        return read(reads, mayName ? positions : null, reader);
    }

    <T> CompletableFuture<T> readForExport(Function<GroupState, T> reader) {
        // Taking a view needs the lock.
        return read(exportReads, null, state -> replica.lastKnown(reader));
    }

    @Nullable String exportDigest(long entry) {
        return exportDigests.at(entry);
    }

    private <T> CompletableFuture<T> read(
            LinearizableReads by,
            @Nullable Collection<SequenceName> positions,
            Function<GroupState, T> reader) {
        RaftServer.Division d = replica.division();
        if (replica.diverges()) {
            return CompletableFuture.failedFuture(differs());
        } else if (d != null
                && !replica.leading()
                && PeerRpcType.disk(d.getRaftServer()).stalled()) {
            return CompletableFuture.failedFuture(
                    new GroupUnavailableException(
                            replica.group(), "is unavailable on this node: an fsync is overdue"));
        }
        return by.read(positions, state -> unlessMarked(reader, state));
    }

    <T> T unlessMarked(Function<GroupState, T> reader, GroupState state) {
        if (replica.diverges()) {
            throw differs();
        }
        return reader.apply(state);
    }

    private GroupUnavailableException differs() {
        return new GroupUnavailableException(
                replica.group(),
                "is unavailable on this node: its replica differs from a majority of the voters;"
                        + " use another node, and replace this one");
    }

    /** Called by the applying thread after each entry. */
    void applied(Batch batch, GroupState state) {
        reads.applied(batch, state);
        if (state.currentTransfer() != null && ExportDigests.isRequestedBy(batch)) {
            var unused = replica.lastKnown(exportDigests::capture); // Taking a view needs the lock.
        }
        exportReads.applied(batch, state);
    }
}
