package io.nextval.server.consensus.raft;

import io.nextval.server.config.HostPort;
import io.nextval.testkit.PortForwarder;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A proxy for a node's Raft port. It delivers every request, and can drop the replies to entries
 * and heartbeats, or the next reply to a snapshot.
 */
final class PeerRelay implements Closeable {
    /** The reply to call 1; see {@code PeerFrames} and {@code PeerCall}. */
    private static final int APPEND_ENTRIES_REPLY = 0x81;

    private static final int INSTALL_SNAPSHOT_REPLY = 0x83;

    private static final int HEADER_BYTES = 9;

    private final HostPort node;
    private final PortForwarder forwarder;
    private final AtomicLong lostCommitted = new AtomicLong(-1);
    private final AtomicBoolean losingSnapshotAnswer = new AtomicBoolean();
    private volatile boolean losing;

    PeerRelay(HostPort node) throws IOException {
        this.node = node;
        this.forwarder = new PortForwarder(node.port(), this::pass);
    }

    HostPort address() {
        return node.withPort(forwarder.port());
    }

    void loseAnswers(boolean lose) {
        losing = lose;
    }

    void loseNextSnapshotAnswer() {
        losingSnapshotAnswer.set(true);
    }

    boolean lostSnapshotAnswer() {
        return !losingSnapshotAnswer.get();
    }

    /**
     * The highest index that a dropped reply reported as both stored and committed; -1 if there is
     * none.
     */
    long lostCommitted() {
        return lostCommitted.get();
    }

    @Override
    public void close() throws IOException {
        forwarder.close();
    }

    private byte @Nullable [] pass(byte[] answer) throws IOException {
        int call = answer[0] & 0xFF;
        if (losing && call == APPEND_ENTRIES_REPLY) {
            lost(answer);
            return null;
        }
        boolean lose =
                call == INSTALL_SNAPSHOT_REPLY && losingSnapshotAnswer.compareAndSet(true, false);
        return lose ? null : answer;
    }

    private void lost(byte[] frame) throws IOException {
        AppendEntriesReplyProto answer =
                AppendEntriesReplyProto.parseFrom(
                        ByteBuffer.wrap(frame, HEADER_BYTES, frame.length - HEADER_BYTES));
        long committed = Math.min(answer.getMatchIndex(), answer.getFollowerCommit());
        lostCommitted.accumulateAndGet(committed, Math::max);
    }
}
