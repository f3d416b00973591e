package io.nextval.server.consensus.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.function.CheckedRunnable;
import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A scripted follower at the other end of a leader's connection. By default it grants every vote
 * and acknowledges heartbeats. The test decides the replies to entries and snapshots.
 */
public final class PlayedFollower implements Closeable {
    private static final int LIMIT_SECONDS = 10;
    private static final int HEADER_BYTES = 9;

    /**
     * A request that waits for the test's reply.
     *
     * @param last the index of its last entry, or of the last entry that its snapshot covers
     * @param text as in {@code 3 to 5 after 2}
     */
    private record Request(
            Wire wire, RaftRpcRequestProto header, long term, long last, String text) {}

    /** The connection and the call to which a reply belongs. */
    private record Wire(Socket socket, int call, long number) {
        void reply(MessageLite message) throws IOException {
            synchronized (socket) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                out.writeInt(HEADER_BYTES + message.getSerializedSize());
                out.writeByte(call | PeerCall.REPLY);
                out.writeLong(number);
                out.write(message.toByteArray());
            }
        }
    }

    private final ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final BlockingQueue<Request> arrived = new LinkedBlockingQueue<>();

    /** The commit indexes of the requests without entries that were left unanswered. */
    private final BlockingQueue<Long> held = new LinkedBlockingQueue<>();

    /** The requests that {@link #next} has returned and the test has not answered. */
    private final List<Request> open = new ArrayList<>();

    /** The highest index that the test has acknowledged. */
    private volatile long confirmed = -1;

    private volatile @Nullable Socket connection;
    private volatile boolean keepsVote;
    private volatile boolean confirmsAll;
    private volatile boolean holdsHeartbeats;
    private volatile long term;
    private volatile RaftConfigurationProto snapshotConfiguration =
            RaftConfigurationProto.getDefaultInstance();
    private volatile TermIndexProto lastEntry = TermIndexProto.getDefaultInstance();
    private volatile CheckedRunnable<IOException> beforePreVote = () -> {};
    private final AtomicInteger votesAsked = new AtomicInteger();

    public PlayedFollower() throws IOException {
        start(
                () -> {
                    while (true) {
                        Socket socket = port.accept();
                        connection = socket;
                        start(() -> serve(socket));
                    }
                });
    }

    public int port() {
        return port.getLocalPort();
    }

    /** From now on, acknowledges entries automatically. */
    public PlayedFollower confirmAll() {
        confirmsAll = true;
        return this;
    }

    /** From now on, leaves requests without entries unanswered, as if it were far away. */
    public void holdHeartbeats() {
        holdsHeartbeats = true;
    }

    /** Waits for the next unanswered request without entries that has this commit index. */
    public void awaitCommitIndex(long index) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        Long next;
        do {
            next = held.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw new AssertionError("no request has the commit index " + index);
            }
        } while (next != index);
    }

    /** From now on, refuses leaders of earlier terms. */
    public void enterTerm(long later) {
        term = later;
    }

    /** From now on, refuses all votes and pre-votes. */
    public void keepVote() {
        keepsVote = true;
    }

    /** From now on, reports an empty log in its vote replies. */
    public void reportEmptyLog() {
        lastEntry = TermIndex.INITIAL_VALUE.toProto();
    }

    /** Undoes {@link #keepVote}. */
    public void giveVote() {
        keepsVote = false;
    }

    /** Sets what happens between each pre-vote request and its reply. */
    public void beforePreVote(CheckedRunnable<IOException> action) {
        beforePreVote = action;
    }

    /** The number of vote and pre-vote requests received. */
    public int votesAsked() {
        return votesAsked.get();
    }

    /** The next request with entries or a snapshot, {@code nothing} if none comes. */
    public String next() throws InterruptedException {
        Request request = arrived.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
        if (request == null) {
            return "nothing";
        }
        open.add(request);
        return request.text;
    }

    /** The configuration that came with the latest snapshot. */
    public RaftConfigurationProto snapshotConfiguration() {
        return snapshotConfiguration;
    }

    /** Whether a request has arrived that {@link #next} has not returned yet. */
    public boolean hasNext() {
        return !arrived.isEmpty();
    }

    /** Acknowledges the request that ends with this entry. */
    public void confirm(long last) throws IOException {
        Request request = take(last);
        confirmed = Math.max(confirmed, last);
        if (request.wire.call == PeerCall.INSTALL_SNAPSHOT.number) {
            request.wire.reply(
                    InstallSnapshotReplyProto.newBuilder()
                            .setServerReply(header(request.header))
                            .setTerm(request.term)
                            .build());
        } else {
            answer(request, AppendResult.SUCCESS, last, last + 1, confirmed);
        }
    }

    /** As {@link #confirm}, but reports that entry as not committed yet. */
    public void confirmUncommitted(long last) throws IOException {
        answer(take(last), AppendResult.SUCCESS, last, last + 1, last - 1);
    }

    /** Refuses the request that ends with entry {@code last}, and asks for entry {@code wanted}. */
    public void refuse(long last, long wanted, long committed) throws IOException {
        answer(take(last), AppendResult.INCONSISTENCY, -1, wanted, committed);
    }

    private Request take(long last) {
        for (int i = open.size() - 1; i >= 0; i--) {
            if (open.get(i).last == last) {
                return open.remove(i);
            }
        }
        throw new AssertionError("no request that waits ends with entry " + last);
    }

    /** Closes the connection, and leaves its requests unanswered. */
    public void hangUp() throws IOException {
        open.clear();
        Socket current = connection;
        if (current != null) {
            current.close();
        }
    }

    private void serve(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readFully(new byte[PeerFrames.PREFACE.length]);
        while (true) {
            byte[] message = new byte[in.readInt() - HEADER_BYTES];
            Wire wire = new Wire(socket, in.readUnsignedByte(), in.readLong());
            in.readFully(message);
            if (wire.call == PeerCall.REQUEST_VOTE.number) {
                vote(wire, RequestVoteRequestProto.parseFrom(message));
            } else if (wire.call == PeerCall.INSTALL_SNAPSHOT.number) {
                receive(wire, InstallSnapshotRequestProto.parseFrom(message));
            } else {
                receive(wire, AppendEntriesRequestProto.parseFrom(message));
            }
        }
    }

    private void vote(Wire wire, RequestVoteRequestProto request) throws IOException {
        votesAsked.incrementAndGet();
        if (request.getPreVote()) {
            beforePreVote.run();
        }
        wire.reply(
                RequestVoteReplyProto.newBuilder()
                        .setServerReply(
                                header(request.getServerRequest()).toBuilder()
                                        .setSuccess(!keepsVote))
                        .setTerm(request.getCandidateTerm())
                        .setLastEntry(lastEntry)
                        .build());
    }

    private void receive(Wire wire, InstallSnapshotRequestProto snapshot) {
        snapshotConfiguration =
                snapshot.getLastRaftConfigurationLogEntryProto().getConfigurationEntry();
        long last = snapshot.getSnapshotChunk().getTermIndex().getIndex();
        arrived.add(
                new Request(
                        wire,
                        snapshot.getServerRequest(),
                        snapshot.getLeaderTerm(),
                        last,
                        "a snapshot up to " + last));
    }

    private void receive(Wire wire, AppendEntriesRequestProto entries) throws IOException {
        int count = entries.getEntriesCount();
        long first = count == 0 ? -1 : entries.getEntries(0).getIndex();
        long last = first + Math.max(0, count - 1);
        String text = (count > 1 ? first + " to " + last : first) + " after " + (first - 1);
        Request request =
                new Request(wire, entries.getServerRequest(), entries.getLeaderTerm(), last, text);
        if (request.term < term) {
            Request outdated = new Request(wire, request.header, term, last, text);
            answer(outdated, AppendResult.NOT_LEADER, -1, 0, 0);
        } else if (confirmsAll) {
            long has = count > 0 ? last : entries.getPreviousLog().getIndex();
            answer(
                    request,
                    AppendResult.SUCCESS,
                    has,
                    has + 1,
                    Math.max(0, Math.min(has, entries.getLeaderCommit())));
        } else if (count > 0) {
            arrived.add(request);
        } else if (holdsHeartbeats) {
            held.add(entries.getLeaderCommit());
        } else {
            long committed = Math.min(entries.getLeaderCommit(), confirmed);
            answer(request, AppendResult.SUCCESS, -1, 0, Math.max(0, committed));
        }
    }

    private static void answer(
            Request to, AppendResult result, long match, long next, long committed)
            throws IOException {
        to.wire.reply(
                AppendEntriesReplyProto.newBuilder()
                        .setServerReply(header(to.header))
                        .setTerm(to.term)
                        .setResult(result)
                        .setMatchIndex(match)
                        .setNextIndex(next)
                        .setFollowerCommit(committed)
                        .build());
    }

    private static RaftRpcReplyProto header(RaftRpcRequestProto to) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(to.getRequestorId())
                .setReplyId(to.getReplyId())
                .setRaftGroupId(to.getRaftGroupId())
                .setCallId(to.getCallId())
                .setSuccess(true)
                .build();
    }

    /** A task that reads from a socket, or accepts connections, until the socket is closed. */
    private interface SocketTask {
        void listen() throws IOException;
    }

    private static void start(SocketTask task) {
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                task.listen();
                            } catch (SocketException | EOFException e) {
                                return; // either side has closed the connection
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        "played-follower");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        port.close();
        hangUp();
    }
}
