package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.value.Answer;
import io.nextval.timeouts.Timeouts;

import org.apache.ratis.statemachine.SnapshotInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Requested snapshots, which a node takes periodically regardless of the length of its log. */
@Timeout(120)
class OrderedSnapshotIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir Path directory;

    @Test
    void eachSnapshotContainsTheEntriesAppliedSinceThePreviousOne() throws Exception {
        List<StartupException> fatal = new CopyOnWriteArrayList<>();
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node =
                        new RaftNode(
                                "n1",
                                UUID.randomUUID(),
                                1,
                                directory,
                                port,
                                Map.of("n1", port.address()),
                                ServerTls.OFF,
                                fatal::add)) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);
            await("the group is led").atMost(LIMIT).until(replica::leading);
            GroupStateMachine machine = Objects.requireNonNull(replica.machine());
            for (int i = 1; i <= 4; i++) {
                Answer answer =
                        replica.submit(new RegisterClientCommand(0, UUID.randomUUID()))
                                .get(Timeouts.seconds(20), TimeUnit.SECONDS);
                assertThat(answer).isInstanceOf(Answer.Registered.class);
                long applied = machine.getLastAppliedTermIndex().getIndex();

                node.snapshot(replica, SnapshotRequest.ALWAYS);

                await("snapshot " + i + " holds entry " + applied)
                        .atMost(LIMIT)
                        .until(() -> saved(machine) >= applied && !machine.saving());
            }
        }
        assertThat(fatal).isEmpty();
    }

    private static long saved(GroupStateMachine machine) {
        SnapshotInfo latest = machine.getStateMachineStorage().getLatestSnapshot();
        return latest == null ? -1 : latest.getIndex();
    }
}
