package io.nextval.server.consensus.peers;

import io.nextval.server.command.Command;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.transport.PeerClientRpc;
import io.nextval.server.consensus.transport.PeerList;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * A client of the peers' Raft ports. It addresses the catalog, or any other group whose commands a
 * node forwards. Calls block for a few seconds at most.
 */
public final class PeerClient implements AutoCloseable {

    private static final TimeDuration REQUEST_TIMEOUT =
            TimeDuration.valueOf(1_500, TimeUnit.MILLISECONDS);

    private final RaftGroupId group;
    private final RaftClient client;

    /** The client id of requests that bypass {@link #client}, which assigns its own call ids. */
    private final ClientId direct = ClientId.randomId();

    private final AtomicLong calls = new AtomicLong();

    public PeerClient(RaftGroupId group, List<RaftPeer> peers, ServerTls tls) {
        this(group, peers, tls, properties());
    }

    /**
     * A client for control requests only, such as {@link #question}. It needs no cluster id.
     *
     * @param nodes their Raft addresses, under names of the caller's choice
     */
    public static PeerClient asking(Map<String, HostPort> nodes, ServerTls tls) {
        List<RaftPeer> peers = new ArrayList<>();
        nodes.forEach((name, address) -> peers.add(PeerIds.peer(name, address)));
        return new PeerClient(RaftGroupId.randomId(), peers, tls);
    }

    /** A client with a short timeout, for {@link #submission}. */
    public static PeerClient ordering(
            RaftGroupId group, Collection<RaftPeer> peers, ServerTls tls) {
        RaftProperties properties = properties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, REQUEST_TIMEOUT);
        return new PeerClient(group, peers, tls, properties);
    }

    /** Properties of a short-lived client to the Raft port of a peer. */
    private static RaftProperties properties() {
        RaftProperties p = new RaftProperties();
        RaftConfigKeys.Rpc.setType(p, new PeerRpcType());
        RaftClientConfigKeys.Rpc.setRequestTimeout(
                p, TimeDuration.valueOf(5_000, TimeUnit.MILLISECONDS));
        return p;
    }

    private PeerClient(
            RaftGroupId group,
            Collection<RaftPeer> peers,
            ServerTls tls,
            RaftProperties properties) {
        this.group = group;
        this.client =
                RaftClient.newBuilder()
                        .setRaftGroup(RaftGroup.valueOf(group, peers))
                        .setProperties(properties)
                        .setParameters(PeerRpcType.parameters(tls))
                        .setRetryPolicy(
                                RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                                        2, TimeDuration.valueOf(200, TimeUnit.MILLISECONDS)))
                        .build();
    }

    /**
     * Asks one peer for its peer list.
     *
     * @throws IOException if the peer does not answer
     */
    public PeerList peerList(String peer) throws IOException {
        return ((PeerClientRpc) client.getClientRpc()).peerList(RaftPeerId.valueOf(peer));
    }

    /**
     * Sends a control request to one peer, which may belong to any cluster.
     *
     * @throws IOException if the peer does not answer, or does not support the request
     */
    public String question(String peer, String question) throws IOException {
        return ((PeerClientRpc) client.getClientRpc()).question(RaftPeerId.valueOf(peer), question);
    }

    /**
     * As {@link #question}, but returns an empty string if the peer's version does not support the
     * request. Such a peer fails the request, but still serves {@link #peerList}.
     *
     * @throws IOException if the peer does not answer
     */
    public String questionOrNothing(String peer, String question) throws IOException {
        try {
            return question(peer, question);
        } catch (IOException e) {
            var unused = peerList(peer); // it is up, and may just have been started
        }
        try {
            return question(peer, question);
        } catch (IOException e) {
            var unused = peerList(peer);
            return "";
        }
    }

    /**
     * Sends a control request without blocking. The result is empty if the peer is running but does
     * not support the request. The future fails if no answer arrives in time, and completes on a
     * thread that must not block.
     */
    public CompletableFuture<String> questioned(String peer, String question, long millisMax) {
        return ((PeerClientRpc) client.getClientRpc())
                .questioned(RaftPeerId.valueOf(peer), question, millisMax);
    }

    /**
     * Sends one of the commands that {@link PeerRequests} lists to the catalog's leader. Returns
     * the reason for a rejection, or an empty string if the command was accepted.
     *
     * @throws IOException if no leader could be reached; try again
     */
    public String tell(Command command) throws IOException {
        RaftClientReply reply;
        try {
            reply = client.io().send(PeerRequests.submit(command));
        } catch (RuntimeException e) {
            throw new IOException("the catalog does not answer: " + e.getMessage(), e);
        }
        if (!reply.isSuccess()) {
            throw new IOException(String.valueOf(reply.getException()));
        }
        return PeerRequests.refusal(reply.getMessage());
    }

    /**
     * Returns a function that sends the command to a voter without blocking. Its futures complete
     * on a thread that must not block.
     */
    public Function<RaftPeerId, CompletableFuture<RaftClientReply>> submission(Command command) {
        Message message = PeerRequests.submit(command);
        long callId = calls.incrementAndGet();
        return voter ->
                client.getClientRpc()
                        .sendRequestAsync(
                                RaftClientRequest.newBuilder()
                                        .setClientId(direct)
                                        .setCallId(callId)
                                        .setServerId(voter)
                                        .setGroupId(group)
                                        .setMessage(message)
                                        .setType(RaftClientRequest.writeRequestType())
                                        .build());
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (IOException e) {
            throw new IllegalStateException("closing a client failed", e);
        }
    }
}
