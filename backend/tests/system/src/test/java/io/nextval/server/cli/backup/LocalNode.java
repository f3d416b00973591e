package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.directory.StoppedNode;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.node.Node;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.model.ModelCluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntFunction;

/** A single node in this JVM, on a data directory. */
record LocalNode(Node node) implements AutoCloseable {

    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    static LocalNode start(Path data) throws InterruptedException {
        Node node =
                Node.start(new NodeConfig("n1", data, ANY, null, ANY, ANY, Map.of()).asEmbedded());
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
        return new LocalNode(node);
    }

    /** Makes a data directory whose groups have the states of a generated cluster. */
    static void store(ModelCluster cluster, Path data) throws InterruptedException {
        store(cluster, data, cluster::group);
    }

    /** As {@link #store(ModelCluster, Path)}, with other states for its groups. */
    static void store(ModelCluster cluster, Path data, IntFunction<GroupState> states)
            throws InterruptedException {
        start(data).close();
        try (StoppedNode stopped = StoppedNode.open(data)) {
            cluster.submit(
                    0,
                    new RecordNodeCommand(
                            new NodeRecord(
                                    "n1",
                                    stopped.newIncarnation(),
                                    stopped.address().toString(),
                                    "127.0.0.1",
                                    0,
                                    "")));
            stopped.exchange(
                    (raft, clusterId) -> {
                        for (int group = 0; group <= ModelCluster.GROUPS; group++) {
                            new StoredGroup(raft, clusterId, group)
                                    .create("n1", stopped.address(), states.apply(group));
                        }
                        return ModelCluster.GROUPS + 1;
                    });
        }
    }

    String url() {
        return "jdbc:nextval://" + node.clientAddress() + "/public";
    }

    @Override
    public void close() {
        node.close();
    }
}
