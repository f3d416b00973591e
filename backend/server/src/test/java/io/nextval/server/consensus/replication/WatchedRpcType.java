package io.nextval.server.consensus.replication;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

import java.util.Map;

/** The real transport, which also exposes the appenders that it creates to a test. */
public final class WatchedRpcType implements RpcType {
    /** The key of the map from follower to appender in Ratis' parameters. */
    static final String APPENDERS = "appenders";

    /** Called by Ratis, by reflection. */
    public WatchedRpcType() {}

    @Override
    public String name() {
        return WatchedRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        @SuppressWarnings("unchecked")
        Map<String, PipelinedAppender> appenders = parameters.get(APPENDERS, Map.class);
        return new Factory((PeerRpcFactory) new PeerRpcType().newFactory(parameters), appenders);
    }

    private record Factory(PeerRpcFactory real, Map<String, PipelinedAppender> appenders)
            implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return real.getRpcType();
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return real.newRaftServerRpc(server);
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            LogAppender appender = real.newLogAppender(server, state, follower);
            appenders.put(follower.getId().toString(), (PipelinedAppender) appender);
            return appender;
        }
    }
}
