package io.nextval.server.consensus.transport;

import io.netty.channel.EventLoopGroup;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.threads.EventLoops;

import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The client side of the transport, for a Ratis client. It sends requests to a group, and asks a
 * node for its groups or its configured peers. The Raft port serves no other administrative call of
 * Ratis, because each node makes those within its own process.
 */
public final class PeerClientRpc implements RaftClientRpc {
    private final EventLoopGroup loops = EventLoops.of("peer-client", 1);
    private final Map<RaftPeerId, PeerConnection> connections = new ConcurrentHashMap<>();
    private final ServerTls tls;
    private final long timeoutMillis;

    public PeerClientRpc(RaftProperties properties, ServerTls tls) {
        this.tls = tls;
        this.timeoutMillis =
                RaftClientConfigKeys.Rpc.requestTimeout(properties).toLong(TimeUnit.MILLISECONDS);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> added) {
        for (RaftPeer peer : added) {
            connections.computeIfAbsent(
                    peer.getId(),
                    id ->
                            new PeerConnection(
                                    id.toString(),
                                    PeerAddress.of(peer.getAddress()),
                                    tls,
                                    loops.next().next()));
        }
    }

    /**
     * Asks a node for its list of peers.
     *
     * @throws IOException if it does not answer
     */
    public PeerList peerList(RaftPeerId peer) throws IOException {
        return PeerList.parse(
                connection(peer)
                        .ask(
                                PeerCall.PEER_LIST,
                                Empty.getDefaultInstance(),
                                StringValue.parser(),
                                timeoutMillis)
                        .getValue());
    }

    /**
     * Sends a control request as text, and blocks for the reply.
     *
     * @throws IOException if it does not answer
     */
    public String question(RaftPeerId peer, String question) throws IOException {
        return connection(peer)
                .ask(
                        PeerCall.QUESTION,
                        StringValue.of(question),
                        StringValue.parser(),
                        timeoutMillis)
                .getValue();
    }

    /**
     * Sends a control request without blocking. The result is empty if the node is running but does
     * not support the request. The future fails if the node does not reply in time, and completes
     * on a thread that must not block.
     */
    public CompletableFuture<String> questioned(RaftPeerId peer, String question, long millisMax) {
        PeerConnection connection = connections.get(peer);
        if (connection == null) {
            return CompletableFuture.failedFuture(
                    new IOException("no address of node " + peer + " is known"));
        }
        return answer(connection, question, millisMax)
                .exceptionallyCompose(unanswered -> answerIfUp(connection, question, millisMax))
                .orTimeout(millisMax, TimeUnit.MILLISECONDS);
    }

    /**
     * A node fails a request that it does not know, which looks like a network fault. So a request
     * counts as unsupported only if the node serves another call and then fails it again.
     */
    private static CompletableFuture<String> answerIfUp(
            PeerConnection connection, String question, long millisMax) {
        return connection
                .asked(
                        PeerCall.PEER_LIST,
                        Empty.getDefaultInstance(),
                        StringValue.parser(),
                        millisMax)
                .thenCompose(
                        up -> answer(connection, question, millisMax).exceptionally(again -> ""));
    }

    private static CompletableFuture<String> answer(
            PeerConnection connection, String question, long millisMax) {
        return connection
                .asked(PeerCall.QUESTION, StringValue.of(question), StringValue.parser(), millisMax)
                .thenApply(StringValue::getValue);
    }

    private PeerConnection connection(RaftPeerId peer) throws IOException {
        PeerConnection connection = connections.get(peer);
        if (connection == null) {
            throw new IOException("no address of node " + peer + " is known");
        }
        return connection;
    }

    @Override
    public RaftClientReply sendRequest(RaftClientRequest request) throws IOException {
        PeerConnection connection = connection(request.getServerId());
        if (request instanceof GroupListRequest list) {
            return ClientProtoUtils.toGroupListReply(
                    connection.ask(
                            PeerCall.GROUP_LIST,
                            ClientProtoUtils.toGroupListRequestProto(list),
                            GroupListReplyProto.parser(),
                            timeoutMillis));
        }
        if (request.getClass() != RaftClientRequest.class) {
            throw new IOException(
                    request.getClass().getSimpleName() + " is not served between nodes");
        }
        return ClientProtoUtils.toRaftClientReply(
                connection.ask(
                        PeerCall.CLIENT_REQUEST,
                        ClientProtoUtils.toRaftClientRequestProto(request),
                        RaftClientReplyProto.parser(),
                        timeoutMillis));
    }

    @Override
    public CompletableFuture<RaftClientReply> sendRequestAsync(RaftClientRequest request) {
        try {
            return connection(request.getServerId())
                    .asked(
                            PeerCall.CLIENT_REQUEST,
                            ClientProtoUtils.toRaftClientRequestProto(request),
                            RaftClientReplyProto.parser(),
                            timeoutMillis)
                    .thenApply(ClientProtoUtils::toRaftClientReply);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void close() {
        connections.values().forEach(PeerConnection::close);
        var unused = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
