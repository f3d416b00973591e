package io.nextval.server.consensus.replication;

import io.nextval.server.consensus.transport.PeerClientRpc;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.client.ClientFactory;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/** Creates the server and client sides of the transport for Ratis. */
final class PeerRpcFactory implements ServerFactory, ClientFactory {
    private final Appenders appenders = new Appenders();
    private final PeerRpcType type;
    private final ServerTls tls;
    private final @Nullable PeerPort port;

    /** Creates a factory. The port is null for a client. */
    PeerRpcFactory(PeerRpcType type, ServerTls tls, @Nullable PeerPort port) {
        this.type = type;
        this.tls = tls;
        this.port = port;
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        if (port == null) {
            throw new IllegalStateException("a server needs a port");
        }
        return new PeerService(server, type, tls, port);
    }

    @Override
    public LogAppender newLogAppender(
            RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        return appenders.create(server, state, follower);
    }

    @Override
    public RaftClientRpc newRaftClientRpc(ClientId clientId, RaftProperties properties) {
        return new PeerClientRpc(properties, tls);
    }
}
