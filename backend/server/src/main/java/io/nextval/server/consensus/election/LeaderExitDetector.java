package io.nextval.server.consensus.election;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.nextval.server.consensus.transport.PeerAddress;

import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Detects that a leader's process has exited, without waiting for the election timeout: its
 * connection to this node closes, and its port refuses a new one. {@link FailoverCandidateSelector}
 * then picks the candidate. Called on the event loop of the Raft port.
 *
 * <p>A live leader must not be disturbed, so a closed connection alone is not enough: this node may
 * have been paused, or the network may have failed briefly. The operating system refuses
 * connections only when the process is gone.
 *
 * <p>{@link LeaderSilenceDetector} covers all other leader failures.
 */
public final class LeaderExitDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderExitDetector.class);
    private static final int CONNECT_MILLIS = 200;
    private static final ByteString NO_GROUP = ByteString.copyFrom(new byte[16]);

    /**
     * The first delay between probes; it doubles each time. The port of an exiting process may stay
     * open for a moment.
     */
    private static final long RETRY_MILLIS = 3;

    private static final int TRIES_MAX = 5;

    private final RaftServer server;
    private final Executor blocking;
    private final FailoverCandidateSelector failover;
    private final Function<RaftPeerId, @Nullable RaftPeer> peers;

    /** For each group, the sender of the latest entries or heartbeat. */
    private final Map<ByteString, Source> sources = new ConcurrentHashMap<>();

    private record Source(ByteString leader, Channel channel) {}

    /**
     * @param blocking runs the blocking connection attempts
     */
    public LeaderExitDetector(
            RaftServer server,
            Executor blocking,
            FailoverCandidateSelector failover,
            Function<RaftPeerId, @Nullable RaftPeer> peers) {
        this.server = server;
        this.blocking = blocking;
        this.failover = failover;
        this.peers = peers;
    }

    /** Records the sender of entries or a heartbeat. Called on the event loop. */
    public void heard(RaftRpcRequestProto from, Channel channel) {
        ByteString group = from.getRaftGroupId().getId();
        Source known = sources.get(group);
        if (known == null
                || known.channel != channel
                || !known.leader.equals(from.getRequestorId())) {
            if (!hasIds(from)) {
                return;
            }
            sources.put(group, new Source(from.getRequestorId(), channel));
        }
    }

    /** False if the group id or the sender is missing, in which case Ratis rejects the call. */
    public static boolean hasIds(RaftRpcRequestProto from) {
        ByteString group = from.getRaftGroupId().getId();
        return group.size() == NO_GROUP.size()
                && !group.equals(NO_GROUP)
                && !from.getRequestorId().isEmpty();
    }

    /** The number of groups whose leader is known. */
    public int known() {
        return sources.size();
    }

    /** Whether the group's most recent leader is still connected. Thread-safe. */
    public boolean connected(RaftGroupId group) {
        return sources.containsKey(group.toByteString());
    }

    /**
     * Handles a closed connection from a peer. Called on its event loop.
     *
     * @param mayCampaign whether this node is able to lead
     */
    public void ended(Channel channel, boolean mayCampaign) {
        Map<RaftPeerId, List<RaftGroupId>> lost = new HashMap<>();
        sources.forEach(
                (group, source) -> {
                    if (source.channel == channel && sources.remove(group, source)) {
                        lost.computeIfAbsent(
                                        RaftPeerId.valueOf(source.leader), id -> new ArrayList<>())
                                .add(RaftGroupId.valueOf(group));
                    }
                });
        if (mayCampaign) {
            lost.forEach((leader, groups) -> probe(channel.eventLoop(), leader, groups, 0));
        }
    }

    /** Probes the leader's port on another thread, and retries while the port is open. */
    private void probe(EventLoop loop, RaftPeerId leader, List<RaftGroupId> groups, int tries) {
        List<RaftGroupId> following = groups.stream().filter(id -> follows(id, leader)).toList();
        RaftPeer peer = peers.apply(leader);
        if (peer == null || following.isEmpty()) {
            return;
        }
        try {
            blocking.execute(
                    () -> {
                        if (refuses(peer)) {
                            loop.execute(
                                    () ->
                                            following.forEach(
                                                    id -> failover.leaderExited(id, leader, loop)));
                        } else if (tries < TRIES_MAX) {
                            var unused =
                                    loop.schedule(
                                            () -> probe(loop, leader, following, tries + 1),
                                            RETRY_MILLIS << tries,
                                            TimeUnit.MILLISECONDS);
                        }
                    });
        } catch (RejectedExecutionException e) {
            LOG.debug("too busy to check whether the leader has exited", e);
        }
    }

    private boolean follows(RaftGroupId group, RaftPeerId leader) {
        try {
            return Campaign.follows(server.getDivision(group), leader);
        } catch (IOException e) {
            return false;
        }
    }

    /** True only if the peer's host refuses the connection. */
    private static boolean refuses(RaftPeer peer) {
        InetSocketAddress unresolved = PeerAddress.of(peer.getAddress());
        InetSocketAddress address =
                new InetSocketAddress(unresolved.getHostString(), unresolved.getPort());
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
