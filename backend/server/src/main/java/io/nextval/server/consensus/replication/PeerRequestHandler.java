package io.nextval.server.consensus.replication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.disk.DurableVotes;
import io.nextval.server.consensus.election.Divergence;
import io.nextval.server.consensus.election.FailoverCandidateSelector;
import io.nextval.server.consensus.election.LeaderExitDetector;
import io.nextval.server.consensus.election.LeaderSilenceDetector;
import io.nextval.server.consensus.election.Votes;
import io.nextval.server.consensus.transport.Misaddressed;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerFrames;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.apache.ratis.util.JavaUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes a peer's requests to Ratis, and sends the replies. Log entries are accepted on the event
 * loop, in order of arrival, and acknowledged once they are on disk. Requests that write files or
 * may block run on other threads. While the disk is stalled, all requests that need it are refused.
 */
public final class PeerRequestHandler extends SimpleChannelInboundHandler<ByteBuf> {
    private static final Logger LOG = LoggerFactory.getLogger(PeerRequestHandler.class);

    private final RaftServer server;
    private final PeerPort port;
    private final Executor blocking;
    private final Executor writing;
    private final DiskWatch disk;
    private final FailoverCandidateSelector failover;
    private final LeaderExitDetector leaders;
    private final LeaderSilenceDetector silent;
    private final Votes votes;
    private final IncomingSnapshots snapshots;
    private final IncomingEntries entries;

    public PeerRequestHandler(
            RaftServer server,
            PeerPort port,
            Executor blocking,
            Executor writing,
            DiskWatch disk,
            FailoverCandidateSelector failover,
            LeaderExitDetector leaders,
            LeaderSilenceDetector silent,
            Votes votes,
            IncomingSnapshots snapshots,
            IncomingEntries entries) {
        this.server = server;
        this.port = port;
        this.blocking = blocking;
        this.writing = writing;
        this.disk = disk;
        this.failover = failover;
        this.leaders = leaders;
        this.silent = silent;
        this.votes = votes;
        this.snapshots = snapshots;
        this.entries = entries;
    }

    /** Work that may block. */
    private interface Work<T> {
        T run() throws IOException;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws IOException {
        int kind = frame.readUnsignedByte();
        long number = frame.readLong();
        PeerCall call = PeerCall.of(kind);
        if (call == null) {
            throw new IOException("unknown call " + kind);
        }
        if (ServerTls.carriesOnlyNotices(context.channel()) && !isNotice(call, frame)) {
            throw new IOException("this connection may carry only notices");
        }
        try {
            handle(context, call, number, frame.nioBuffer());
        } catch (Misaddressed e) {
            var unused =
                    context.writeAndFlush(PeerFrames.error(context.alloc(), number, e))
                            .addListener(ChannelFutureListener.CLOSE);
        }
    }

    private static boolean isNotice(PeerCall call, ByteBuf frame) throws IOException {
        return call == PeerCall.QUESTION
                && StringValue.parseFrom(frame.nioBuffer()).getValue().startsWith(PeerPort.NOTICE);
    }

    /** A node that answered for another would be counted twice in a quorum. */
    private void requireOwn(RaftRpcRequestProto header) throws Misaddressed {
        if (!header.getReplyId().equals(server.getId().toByteString())) {
            throw new Misaddressed(server.getId().toString());
        }
    }

    private void handle(
            ChannelHandlerContext context, PeerCall call, long number, ByteBuffer message)
            throws IOException {
        switch (call) {
            case APPEND_ENTRIES -> {
                AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(message);
                requireOwn(request.getServerRequest());
                leaders.heard(request.getServerRequest(), context.channel());
                answer(context, call, number, take(request));
            }
            case TERM_CHECK -> {
                RaftRpcRequestProto request = RaftRpcRequestProto.parseFrom(message);
                requireOwn(request);
                write(context, call, number, TermWitness.answer(ifOpen(request), request), null);
            }
            case REQUEST_VOTE -> {
                RequestVoteRequestProto request = RequestVoteRequestProto.parseFrom(message);
                requireOwn(request.getServerRequest());
                if (request.getPreVote() && LeaderExitDetector.hasIds(request.getServerRequest())) {
                    failover.onPreVote(request);
                }
                boolean due = silent.isDue(request);
                runWriting(
                        context,
                        call,
                        number,
                        request.getServerRequest(),
                        () -> vote(request, due, context.executor()));
            }
            case INSTALL_SNAPSHOT -> {
                InstallSnapshotRequestProto request =
                        InstallSnapshotRequestProto.parseFrom(message);
                requireOwn(request.getServerRequest());
                heard(request);
                runWriting(
                        context,
                        call,
                        number,
                        request.getServerRequest(),
                        () -> snapshots.install(division(request.getServerRequest()), request));
            }
            case START_LEADER_ELECTION -> {
                StartLeaderElectionRequestProto request =
                        StartLeaderElectionRequestProto.parseFrom(message);
                requireOwn(request.getServerRequest());
                runWriting(
                        context, call, number, request.getServerRequest(), () -> takeOver(request));
            }
            case CLIENT_REQUEST -> {
                RaftClientRequestProto request = RaftClientRequestProto.parseFrom(message);
                requireOwn(request.getRpcRequest());
                answer(context, call, number, forwarded(request));
            }
            case GROUP_LIST -> {
                GroupListRequestProto request = GroupListRequestProto.parseFrom(message);
                requireOwn(request.getRpcRequest());
                run(
                        context,
                        call,
                        number,
                        () ->
                                ClientProtoUtils.toGroupListReplyProto(
                                        server.getGroupList(
                                                ClientProtoUtils.toGroupListRequest(request))));
            }
            case PEER_LIST ->
                    run(context, call, number, () -> StringValue.of(port.list().toText()));
            case QUESTION -> {
                String question = StringValue.parseFrom(message).getValue();
                Executor thread = port.answersAtOnce(question) ? Runnable::run : blocking;
                answer(
                        context,
                        call,
                        number,
                        submit(thread, () -> StringValue.of(answerTo(question))));
            }
        }
    }

    /** The replica that a request is for; null unless it has started. Never blocks. */
    private @Nullable DivisionInfo ifOpen(RaftRpcRequestProto header) throws IOException {
        RaftGroupId group = RaftGroupId.valueOf(header.getRaftGroupId().getId());
        return entries.ready(group) ? server.getDivision(group).getInfo() : null;
    }

    private String answerTo(String question) throws IOException {
        return question.startsWith(ReplayingLeaders.QUESTION)
                ? ReplayingLeaders.answer(server, disk, question)
                : port.answer(question);
    }

    /**
     * A snapshot chunk counts as contact with the leader, because a follower that needs a snapshot
     * receives neither entries nor heartbeats.
     */
    private void heard(InstallSnapshotRequestProto request) {
        RaftRpcRequestProto from = request.getServerRequest();
        if (LeaderExitDetector.hasIds(from)) {
            RaftGroupId group = RaftGroupId.valueOf(from.getRaftGroupId().getId());
            if (entries.ready(group)) {
                silent.heard(group);
            }
        }
    }

    /**
     * Entries that arrive before their sender is admitted ({@link PeerPort#heard}) are refused once
     * it is. Appending them then could reorder them with later requests.
     */
    private CompletableFuture<AppendEntriesReplyProto> take(AppendEntriesRequestProto request) {
        CompletableFuture<Void> heard = port.heard(request.getServerRequest().getRequestorId());
        return heard.isDone() && !heard.isCompletedExceptionally()
                ? entries.take(request)
                : heard.thenCompose(
                        done ->
                                CompletableFuture.failedFuture(
                                        new IOException("this node was starting")));
    }

    /**
     * No thread waits for the commit. The threads are shared, so a few requests to one slow group
     * would delay the other groups, and the probes by which peers judge this node.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // thenCompose takes the inner future
    private CompletableFuture<MessageLite> forwarded(RaftClientRequestProto message) {
        return submit(blocking, () -> start(message)).thenCompose(reply -> reply);
    }

    private CompletableFuture<MessageLite> start(RaftClientRequestProto message)
            throws IOException {
        RaftClientRequest request = ClientProtoUtils.toRaftClientRequest(message);
        RaftServer.Division member = server.getDivision(request.getRaftGroupId());
        CompletableFuture<Message> proposed =
                member.getStateMachine() instanceof ForwardedWrites leader
                                && request.getMessage() != null
                        ? leader.propose(request.getMessage())
                        : null;
        CompletableFuture<RaftClientReply> reply =
                proposed == null
                        ? ((RaftClientAsynchronousProtocol) member)
                                .submitClientRequestAsync(request)
                                .exceptionally(failure -> refusal(request, failure))
                        : proposed.thenApply(
                                answer ->
                                        RaftClientReply.newBuilder()
                                                .setRequest(request)
                                                .setSuccess()
                                                .setMessage(answer)
                                                .build());
        return reply.thenApply(ClientProtoUtils::toRaftClientReplyProto);
    }

    /** Ratis' client expects these two failures as replies. */
    private static RaftClientReply refusal(RaftClientRequest request, Throwable failure) {
        Throwable cause = JavaUtils.unwrapCompletionException(failure);
        if (cause instanceof NotLeaderException || cause instanceof StateMachineException) {
            return RaftClientReply.newBuilder()
                    .setRequest(request)
                    .setException((RaftException) cause)
                    .build();
        }
        throw new CompletionException(cause);
    }

    /** Runs a call for which Ratis may fsync while it holds the replica's monitor. */
    private void runWriting(
            ChannelHandlerContext context,
            PeerCall call,
            long number,
            RaftRpcRequestProto from,
            Work<MessageLite> work) {
        if (disk.stalled()) {
            answer(context, call, number, CompletableFuture.failedFuture(DiskWatch.refusal()));
            return;
        }
        Runnable unlock = entries.expectLock(from);
        answer(
                context,
                call,
                number,
                port.heard(from.getRequestorId())
                        .thenCompose(heard -> submit(writing, work))
                        .whenComplete((reply, failure) -> unlock.run()));
    }

    private RequestVoteReplyProto vote(
            RequestVoteRequestProto request, boolean leaderSilent, Executor loop)
            throws IOException {
        RaftServer.Division member = division(request.getServerRequest());
        RequestVoteReplyProto reply = votes.answer(member, request, leaderSilent);
        DurableVotes.force(server, request, disk);
        if (reply.getServerReply().getSuccess()) {
            PeerRpcType.assertions(server).voting(request);
            loop.execute(() -> silent.agreed(member.getMemberId().getGroupId(), request));
        }
        return reply;
    }

    private StartLeaderElectionReplyProto takeOver(StartLeaderElectionRequestProto request)
            throws IOException {
        if (Divergence.of(division(request.getServerRequest()))) {
            throw new IOException("this replica differs from the others, and does not lead");
        }
        return server.startLeaderElection(request);
    }

    private RaftServer.Division division(RaftRpcRequestProto header) throws IOException {
        return server.getDivision(RaftGroupId.valueOf(header.getRaftGroupId().getId()));
    }

    private void run(
            ChannelHandlerContext context, PeerCall call, long number, Work<MessageLite> work) {
        answer(context, call, number, submit(blocking, work));
    }

    private static <T> CompletableFuture<T> submit(Executor threads, Work<T> work) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        try {
            threads.execute(
                    () -> {
                        try {
                            reply.complete(work.run());
                        } catch (IOException | RuntimeException e) {
                            reply.completeExceptionally(e);
                        } catch (Error e) {
                            LOG.error("a peer's call failed", e);
                            reply.completeExceptionally(e);
                        }
                    });
        } catch (RejectedExecutionException e) {
            reply.completeExceptionally(new IOException("too many queued calls", e));
        }
        return reply;
    }

    private static void answer(
            ChannelHandlerContext context,
            PeerCall call,
            long number,
            CompletableFuture<? extends MessageLite> reply) {
        var unused =
                reply.whenComplete(
                        (message, failure) -> write(context, call, number, message, failure));
    }

    private static void write(
            ChannelHandlerContext context,
            PeerCall call,
            long number,
            @Nullable MessageLite message,
            @Nullable Throwable failure) {
        if (context.executor().isShuttingDown()) {
            return;
        }
        ByteBuf frame =
                message == null
                        ? PeerFrames.error(
                                context.alloc(),
                                number,
                                failure == null
                                        ? new IOException("no answer")
                                        : JavaUtils.unwrapCompletionException(failure))
                        : PeerFrames.frame(
                                context.alloc(), call.number | PeerCall.REPLY, number, message);
        var unused = context.writeAndFlush(frame, context.voidPromise());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        leaders.ended(context.channel(), !disk.stalled());
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("connection from {}", context.channel().remoteAddress(), cause);
        var unused = context.close();
    }
}
