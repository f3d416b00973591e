package io.nextval.server.consensus.replication;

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
import java.util.concurrent.Executor;

/** The transport as Ratis' properties name it; made by Ratis. */
public final class PeerRpcType implements RpcType {
    private static final String PORT = "nextval.transport.port";
    private static final String TLS = "nextval.transport.tls";

    /** Called by Ratis, by reflection. */
    public PeerRpcType() {}

    /** What is given to Ratis beside the properties, for a server at this port. */
    public static Parameters parameters(ServerTls tls, PeerPort port) {
        Parameters parameters = parameters(tls);
        parameters.put(PORT, port, PeerPort.class);
        return parameters;
    }

    /** What is given to Ratis beside the properties, for a client. */
    public static Parameters parameters(ServerTls tls) {
        Parameters parameters = new Parameters();
        parameters.put(TLS, tls, ServerTls.class);
        return parameters;
    }

    /** The event loop of all connections of a server of this type. */
    public static Executor loop(RaftServer server) {
        return ((PeerService) server.getServerRpc()).loop();
    }

    /** The state of a server's disk. */
    public static DiskWatch disk(RaftServer server) {
        return ((PeerService) server.getServerRpc()).disk();
    }

    /** Lets a group of a server take entries, once it has started. */
    public static void takeEntries(RaftServer server, RaftGroupId group) {
        ((PeerService) server.getServerRpc()).opened(group);
    }

    /** Has a server confirm no entries of a group any more, whose log cannot be written. */
    public static void logFailed(RaftServer server, RaftGroupId group) {
        ((PeerService) server.getServerRpc()).entries().logFailed(group);
    }

    /** What a server has seen of its groups' leaders and committed entries. */
    public static Witness witness(RaftServer server) {
        return ((PeerService) server.getServerRpc()).witness();
    }

    /** The peers at whose address another node has recently answered a server. */
    public static List<WrongNode> wrongNodes(RaftServer server) {
        return ((PeerService) server.getServerRpc()).wrongNodes();
    }

    /**
     * Whether the leader that a group of a server has heard of last is still connected to it, as
     * far as the server has noticed.
     */
    public static boolean leaderConnected(RaftServer server, RaftGroupId group) {
        return ((PeerService) server.getServerRpc()).connected(group);
    }

    /** The time since a member last received a message from a leader of its group. */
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

    /** Tells a server where a peer is found, whatever the groups say of that. */
    public static void find(RaftServer server, RaftPeer peer) {
        ((PeerService) server.getServerRpc()).find(peer);
    }

    /** Has a server refuse all entries, before it closes. */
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
