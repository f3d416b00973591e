package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.replication.PeerRpcType;
import io.nextval.server.consensus.transport.PeerClientRpc;
import io.nextval.server.consensus.transport.PeerList;
import io.nextval.server.security.tls.ServerTls;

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
 * A client of the peers' Raft ports: of the catalog while a node starts, or of any group for as
 * long as the node runs. All calls block for a few seconds at most.
 */
public final class PeerClient implements AutoCloseable {

    private static final TimeDuration REQUEST_TIMEOUT =
            TimeDuration.valueOf(1_500, TimeUnit.MILLISECONDS);

    private final RaftGroupId group;
    private final RaftClient client;

    /** For the requests that bypass {@link #client}, whose call ids are its own. */
    private final ClientId direct = ClientId.randomId();

    private final AtomicLong calls = new AtomicLong();

    PeerClient(RaftGroupId group, List<RaftPeer> peers, ServerTls tls) {
        this(group, peers, tls, RaftSettings.client());
    }

    /**
     * A client of nodes whose cluster is not known yet, for {@link #question} alone.
     *
     * @param nodes where they are, by any names
     */
    public static PeerClient asking(Map<String, HostPort> nodes, ServerTls tls) {
        List<RaftPeer> peers = new ArrayList<>();
        nodes.forEach((name, address) -> peers.add(RaftNode.peer(name, address)));
        return new PeerClient(RaftGroupId.randomId(), peers, tls);
    }

    /** A client with a short timeout, for {@link #submission}. */
    static PeerClient ordering(RaftGroupId group, Collection<RaftPeer> peers, ServerTls tls) {
        RaftProperties properties = RaftSettings.client();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, REQUEST_TIMEOUT);
        return new PeerClient(group, peers, tls, properties);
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
     * Asks one peer which peers it was given.
     *
     * @throws IOException if the peer does not answer
     */
    public PeerList peerList(String peer) throws IOException {
        return ((PeerClientRpc) client.getClientRpc()).peerList(RaftPeerId.valueOf(peer));
    }

    /**
     * Asks one peer a question, whatever cluster it is of.
     *
     * @throws IOException if the peer does not answer, or does not know such questions
     */
    public String question(String peer, String question) throws IOException {
        return ((PeerClientRpc) client.getClientRpc()).question(RaftPeerId.valueOf(peer), question);
    }

    /**
     * Asks one peer a question that only an older version does not know; its answer is empty then.
     * It hangs up on the question, and answers what it knows.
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
     * Asks one peer a question without waiting: the answer; empty if the peer is up and does not
     * understand. The future fails if there is no answer in time, and completes on a thread that
     * must not be blocked.
     */
    public CompletableFuture<String> questioned(String peer, String question, long millisMax) {
        return ((PeerClientRpc) client.getClientRpc())
                .questioned(RaftPeerId.valueOf(peer), question, millisMax);
    }

    /**
     * Tells the catalog something that {@link PeerRequests} lists, wherever its leader is. Returns
     * what is wrong with it, empty if it was taken.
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
     * Returns a function that sends the command to a member without blocking. All requests of one
     * function have the same call id. Its futures complete on a thread that must not block.
     */
    Function<RaftPeerId, CompletableFuture<RaftClientReply>> submission(Command command) {
        Message message = PeerRequests.submit(command);
        long callId = calls.incrementAndGet();
        return member ->
                client.getClientRpc()
                        .sendRequestAsync(
                                RaftClientRequest.newBuilder()
                                        .setClientId(direct)
                                        .setCallId(callId)
                                        .setServerId(member)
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
