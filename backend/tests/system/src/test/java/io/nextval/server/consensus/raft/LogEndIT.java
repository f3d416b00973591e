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

import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** What a replica reports as the end of its log while it installs a snapshot. */
@Timeout(120)
class LogEndIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final List<StartupException> fatal = new CopyOnWriteArrayList<>();

    @TempDir Path directory;

    /** If a log seems shorter than a peer recorded, its directory is permanently refused. */
    @Test
    void theLogNeverSeemsShorterWhileASnapshotIsInstalled() throws Exception {
        try (PeerPort port = PeerPort.bind(HostPort.parse("127.0.0.1:0"));
                RaftNode node = open(port)) {
            GroupReplica replica = node.replicas().get(0);
            node.create(replica);
            GroupStateMachine machine = write(replica);
            LogEnd before = LogEnd.own(replica);
            LogEnd installed = new LogEnd(9, 999);
            CountDownLatch watching = new CountDownLatch(1);
            CompletableFuture<LogEnd> shortest =
                    CompletableFuture.supplyAsync(
                            () -> {
                                watching.countDown();
                                while (true) {
                                    TermIndex applied = machine.getLastAppliedTermIndex();
                                    LogEnd end = LogEnd.own(replica);
                                    if (!end.reaches(before)
                                            || (applied != null
                                                    && applied.getIndex() >= installed.index())) {
                                        return end;
                                    }
                                }
                            });
            watching.await();

            var unused =
                    Objects.requireNonNull(replica.division())
                            .getRaftServer()
                            .installSnapshot(snapshot(replica, installed));

            assertThat(LogEnd.own(replica)).matches(end -> end.reaches(installed));
            assertThat(shortest.get()).matches(end -> end.reaches(installed));
        }
    }

    /** The only chunk of a snapshot from a leader n2. */
    private static InstallSnapshotRequestProto snapshot(GroupReplica replica, LogEnd at)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        replica.state().beginSnapshot().writeTo((piece, length) -> out.write(piece, 0, length));
        byte[] state = out.toByteArray();
        FileChunkProto.Builder file =
                FileChunkProto.newBuilder()
                        .setFilename("sm/snapshot." + at.term() + "_" + at.index())
                        .setData(ByteString.copyFrom(state))
                        .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(state)))
                        .setDone(true);
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(ByteString.copyFromUtf8("n2"))
                                .setRaftGroupId(
                                        RaftGroupIdProto.newBuilder()
                                                .setId(replica.groupId().toByteString())))
                .setLeaderTerm(at.term())
                .setSnapshotChunk(
                        SnapshotChunkProto.newBuilder()
                                .setRequestId(UUID.randomUUID().toString())
                                .setTermIndex(TermIndex.valueOf(at.term(), at.index()).toProto())
                                .addFileChunks(file)
                                .setDone(true))
                .build();
    }

    private RaftNode open(PeerPort port) {
        return new RaftNode(
                "n1",
                UUID.randomUUID(),
                1,
                directory,
                port,
                Map.of("n1", port.address()),
                ServerTls.OFF,
                fatal::add);
    }

    private static GroupStateMachine write(GroupReplica replica) throws Exception {
        await("the group has a leader")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(10))
                .until(replica::leading);
        Answer answer =
                replica.submit(new RegisterClientCommand(0, UUID.randomUUID()))
                        .get(Timeouts.seconds(20), TimeUnit.SECONDS);
        assertThat(answer).isInstanceOf(Answer.Registered.class);
        return Objects.requireNonNull(replica.machine());
    }
}
