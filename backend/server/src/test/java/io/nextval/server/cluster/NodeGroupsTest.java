package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;

/** The port and the directory that a node holds before it joins its groups. */
@Timeout(60)
class NodeGroupsTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    @TempDir Path directory;

    @Test
    void holdsTheRaftPortBeforeTheNodeJoins() throws IOException {
        HostPort address;
        try (NodeGroups groups = groups("a", ANY)) {
            address = groups.raftAddress();
            assertThatThrownBy(() -> bind(address)).isInstanceOf(BindException.class);
        }
        bind(address);
    }

    @Test
    void refusesAPortInUseAndReleasesTheDirectory() throws IOException {
        try (NodeGroups holder = groups("a", ANY)) {
            assertThatThrownBy(() -> groups("b", holder.raftAddress()))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContaining("the Raft address " + holder.raftAddress())
                    .hasMessageContaining("choose another address with --raft");
        }
        groups("b", ANY).close();
    }

    private NodeGroups groups(String name, HostPort raft) {
        return new NodeGroups(
                new NodeConfig("n1", directory.resolve(name), ANY, null, raft, ANY, Map.of()),
                failure -> {});
    }

    private static void bind(HostPort address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address.toSocketAddress());
        }
    }
}
