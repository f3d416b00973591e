package io.nextval.server.consensus.replication;

import io.netty.channel.EventLoop;
import io.nextval.server.consensus.disk.DiskWatch;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.consensus.transport.WrongNode;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The RPC type under which Ratis loads this transport. Its static methods give access to the
 * transport of a server.
 */
public final class PeerRpcType implements RpcType {
    private static final String PORT = "nextval.transport.port";
    private static final String TLS = "nextval.transport.tls";

    /** Called by Ratis, by reflection. */
    public PeerRpcType() {}

    /**
     * The parameters that Ratis needs, in addition to its properties, for a server on this port.
     */
    public static Parameters parameters(ServerTls tls, PeerPort port) {
        Parameters parameters = parameters(tls);
        parameters.put(PORT, port, PeerPort.class);
        return parameters;
    }

    /** The parameters that Ratis needs, in addition to its properties, for a client. */
    public static Parameters parameters(ServerTls tls) {
        Parameters parameters = new Parameters();
        parameters.put(TLS, tls, ServerTls.class);
        return parameters;
    }

    /** The event loop of all connections of a server of this type. */
    public static EventLoop loop(RaftServer server) {
        return ((PeerService) server.getServerRpc()).loop();
    }

    /** The state of a server's disk. */
    public static DiskWatch disk(RaftServer server) {
        return ((PeerService) server.getServerRpc()).disk();
    }

    /** Makes a server accept entries for a group. Call it once the group has started. */
    public static void takeEntries(RaftServer server, RaftGroupId group) {
        ((PeerService) server.getServerRpc()).opened(group);
    }

    /** Stops a server from acknowledging entries of a group whose log cannot be written. */
    public static void logFailed(RaftServer server, RaftGroupId group) {
        ((PeerService) server.getServerRpc()).entries().logFailed(group);
    }

    /** What a server has seen of its groups' leaders and committed entries. */
    public static Witness witness(RaftServer server) {
        return ((PeerService) server.getServerRpc()).witness();
    }

    /** The assertions about the replicas of a server. */
    public static ReplicaAssertions assertions(RaftServer server) {
        return ((PeerService) server.getServerRpc()).assertions();
    }

    /** The peers at whose address another node has recently answered a server. */
    public static List<WrongNode> wrongNodes(RaftServer server) {
        return ((PeerService) server.getServerRpc()).wrongNodes();
    }

    /**
     * Whether a group's most recent leader is still connected to this server, as far as the server
     * has noticed.
     */
    public static boolean leaderConnected(RaftServer server, RaftGroupId group) {
        return ((PeerService) server.getServerRpc()).connected(group);
    }

    /** The time since a replica last received a message from a leader of its group. */
    public static long leaderSilenceMillis(RaftServer.Division member) {
        return ((PeerService) member.getRaftServer().getServerRpc())
                .leaderSilenceMillis(member.getMemberId().getGroupId());
    }

    /** The last entry that a leader knows to be on a follower's disk; -1 for none. */
    public static long matchIndex(RaftServer.Division leader, RaftPeerId follower) {
        return ((PeerService) leader.getRaftServer().getServerRpc())
                .logs()
                .matchIndex(leader.getMemberId().getGroupId(), follower);
    }

    /** Sets a peer's address, which overrides any address in the groups' configurations. */
    public static void find(RaftServer server, RaftPeer peer) {
        ((PeerService) server.getServerRpc()).find(peer);
    }

    /** Makes a server refuse all entries. Call it before the server closes. */
    public static void refuseEntries(RaftServer server) {
        ((PeerService) server.getServerRpc()).entries().end();
    }

    @Override
    public String name() {
        return PeerRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(@Nullable Parameters parameters) {
        ServerTls tls = parameters == null ? null : parameters.get(TLS, ServerTls.class);
        PeerPort port = parameters == null ? null : parameters.get(PORT, PeerPort.class);
        return new PeerRpcFactory(this, tls == null ? ServerTls.OFF : tls, port);
    }
}
