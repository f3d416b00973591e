package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.PeerRequests;
import io.nextval.server.consensus.proposal.PendingBatch;
import io.nextval.server.consensus.timing.LogTimes;
import io.nextval.server.instruments.GroupMeters;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Hands the entries of a group's {@code Proposer} to Ratis, and finds their batches again when
 * Ratis appends them. Thread-safe.
 */
final class EntrySubmitter {
    private static final Logger LOG = LoggerFactory.getLogger(EntrySubmitter.class);

    private final int group;
    private final GroupMeters meters;
    private final LogTimes times;
    private final ClientId proposerId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final Map<Long, PendingBatch> pending = new ConcurrentHashMap<>();

    EntrySubmitter(int group, GroupMeters meters, LogTimes times) {
        this.group = group;
        this.meters = meters;
        this.times = times;
    }

    /** The batch that {@code request} carries; null unless this node's proposer sent it. */
    @Nullable PendingBatch pendingBatch(RaftClientRequest request) {
        return request.getClientId().equals(proposerId)
                ? pending.remove(request.getCallId())
                : null;
    }

    /** Submits an entry to Ratis, which is null until the group exists on this node. */
    void append(RaftServer.@Nullable Division d, byte[] entry, PendingBatch batch) {
        long callId = callIds.incrementAndGet();
        if (d == null) {
            batch.refused();
            return;
        }
        pending.put(callId, batch);
        meters.batches().add(batch.size());
        try {
            RaftClientRequest request =
                    RaftClientRequest.newBuilder()
                            .setClientId(proposerId)
                            .setServerId(d.getId())
                            .setGroupId(d.getMemberId().getGroupId())
                            .setCallId(callId)
                            .setMessage(PeerRequests.message(entry))
                            .setType(RaftClientRequest.writeRequestType())
                            .build();
            CompletableFuture<RaftClientReply> reply =
                    ((RaftClientAsynchronousProtocol) d).submitClientRequestAsync(request);
            var unused =
                    reply.whenComplete(
                            (r, e) -> {
                                if (e != null || !r.isSuccess()) {
                                    failed(callId, batch);
                                }
                            });
        } catch (IOException | RuntimeException e) {
            LOG.debug("group {}: cannot append an entry to the log", group, e);
            failed(callId, batch);
        }
    }

    /**
     * Reports a failed append. A leader that steps down fails all entries in flight, although those
     * in its log may still be committed. Only a batch that {@link #pendingBatch} never returned is
     * certainly not in the log.
     */
    private void failed(long callId, PendingBatch batch) {
        if (pending.remove(callId) == null) {
            long now = System.nanoTime();
            batch.times().left(times.onDisk(batch.index(), now), now);
            batch.lost();
        } else {
            batch.refused();
        }
    }
}
