package io.nextval.server.soak.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Batch;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.raft.StoredGroup;
import io.nextval.server.state.GroupState;
import io.nextval.testkit.history.Violation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The comparison of replicas can fail. */
@Timeout(30)
class ReplicaStatesTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    @TempDir private Path directory = Path.of("");

    @Test
    void convictsTheReplicaWhoseStateDiffersAtTheSameEntry() throws IOException {
        Path first = stored("n1", 1000);
        Path same = stored("n2", 1000);
        Path other = stored("n3", 1001);

        assertThat(ReplicaStates.compare(Map.of("n1", first, "n2", same), 1)).isEmpty();
        assertThat(ReplicaStates.compare(Map.of("n1", first, "n2", same, "n3", other), 1))
                .extracting(Violation::kind)
                .containsExactly(Violation.Kind.DIVERGED);
    }

    private Path stored(String id, long logTimeMillis) throws IOException {
        Path data = Files.createDirectory(directory.resolve(id));
        Files.writeString(data.resolve("node.properties"), "cluster=" + CLUSTER);
        GroupState state = GroupState.empty(0);
        state.apply(new Batch(logTimeMillis, List.of()));
        new StoredGroup(data.resolve("raft"), CLUSTER, 0)
                .create(id, new HostPort("127.0.0.1", 1), state);
        return data;
    }
}
