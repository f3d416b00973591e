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
 * Notices at once that the process of a group's leader has ended, instead of after the election
 * timeout: its connection to this node ends, and its port refuses another. Then this node stands
 * for election.
 *
 * <p>A leader that lives must not be disturbed, so a connection that ended for any other reason
 * (this node was paused and given up, the network hiccuped) is not enough. Only the operating
 * system of a process that has ended refuses connections to its port.
 *
 * <p>Where this leads to nothing, {@link LeaderSilenceDetector} does.
 */
public final class LeaderExitDetector {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderExitDetector.class);
    private static final int CONNECT_MILLIS = 200;
    private static final ByteString NO_GROUP = ByteString.copyFrom(new byte[16]);

    /**
     * The port of a process that is ending may be open for some moments yet. It is looked at again
     * after so long, then after twice that, and so on.
     */
    private static final long AGAIN_MILLIS = 3;

    private static final int TRIES_MAX = 5;

    private final RaftServer server;
    private final Executor blocking;
    private final FailoverCandidateSelector failover;
    private final Function<RaftPeerId, @Nullable RaftPeer> peers;

    /** Where the last entries or heartbeat of each group came from. */
    private final Map<ByteString, Source> sources = new ConcurrentHashMap<>();

    private record Source(ByteString leader, Channel channel) {}

    /**
     * @param blocking for what waits to connect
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

    /** Entries or a heartbeat came. On the event loop. */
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

    /** False if group or sender are none, and then Ratis refuses the call. */
    public static boolean hasIds(RaftRpcRequestProto from) {
        ByteString group = from.getRaftGroupId().getId();
        return group.size() == NO_GROUP.size()
                && !group.equals(NO_GROUP)
                && !from.getRequestorId().isEmpty();
    }

    /** How many groups there are whose leader is known. */
    public int known() {
        return sources.size();
    }

    /** Whether the leader that was heard of last in a group is still connected; any thread. */
    public boolean connected(RaftGroupId group) {
        return sources.containsKey(group.toByteString());
    }

    /**
     * A peer's connection to this node has ended. On its event loop.
     *
     * @param mayStand whether this node is able to lead
     */
    public void ended(Channel channel, boolean mayStand) {
        Map<RaftPeerId, List<RaftGroupId>> lost = new HashMap<>();
        sources.forEach(
                (group, source) -> {
                    if (source.channel == channel && sources.remove(group, source)) {
                        lost.computeIfAbsent(
                                        RaftPeerId.valueOf(source.leader), id -> new ArrayList<>())
                                .add(RaftGroupId.valueOf(group));
                    }
                });
        if (mayStand) {
            lost.forEach((leader, groups) -> look(channel.eventLoop(), leader, groups, 0));
        }
    }

    /** Has another thread look whether the leader's process has ended, and looks again if not. */
    private void look(EventLoop loop, RaftPeerId leader, List<RaftGroupId> groups, int tries) {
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
                                                    id -> failover.ended(id, leader, loop)));
                        } else if (tries < TRIES_MAX) {
                            var unused =
                                    loop.schedule(
                                            () -> look(loop, leader, following, tries + 1),
                                            AGAIN_MILLIS << tries,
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

    /** True only if the peer's machine says that nobody listens there. */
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
