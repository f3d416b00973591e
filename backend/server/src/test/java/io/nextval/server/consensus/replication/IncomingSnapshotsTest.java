package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.consensus.transport.LiveFollower;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** A snapshot that is not installed takes no space on the follower. */
@Timeout(60)
final class IncomingSnapshotsTest {
    @TempDir Path storage;
    private LiveFollower n1;

    @BeforeEach
    void start() throws IOException {
        n1 = new LiveFollower(storage, CompletableFuture.completedFuture(null), 1);
    }

    @AfterEach
    void stop() throws IOException {
        n1.close();
    }

    @Test
    void refusesASnapshotThatDoesNotFitButFollowsItsLeader() throws Exception {
        assertThatThrownBy(() -> n1.sendFirstByte(1L << 60).get())
                .hasMessageContaining("with a reserve for the log, but the disk has");

        assertThat(attempts()).isEmpty();
        assertThat(n1.info().getLeaderId()).hasToString("n2");
        assertThat(n1.sendSnapshot(4).get()).isEqualTo(InstallSnapshotResult.SUCCESS);
    }

    @Test
    void deletesASnapshotThatFails() throws Exception {
        assertThatThrownBy(() -> n1.sendSnapshot(TermIndex.valueOf(1, 4), null, new byte[16]).get())
                .isInstanceOf(ExecutionException.class);

        assertThat(attempts()).isEmpty();
    }

    @Test
    void aNewAttemptReplacesAnInterruptedOne() throws Exception {
        n1.sendFirstByte(2).get();
        List<Path> first = attempts();

        n1.sendFirstByte(2).get();

        assertThat(attempts()).hasSize(1).doesNotContainAnyElementsOf(first);
    }

    @Test
    void deletesATransferOnceItsLeaderHasFallenSilent() throws Exception {
        IncomingSnapshots snapshots =
                ((PeerService) n1.division().getRaftServer().getServerRpc()).snapshots();
        long before = System.nanoTime();
        n1.sendFirstByte(2).get();

        snapshots.deleteAbandoned(before + PartialSnapshots.ABANDONED_NANOS - 1, Runnable::run);
        assertThat(attempts()).hasSize(1);

        snapshots.deleteAbandoned(
                System.nanoTime() + PartialSnapshots.ABANDONED_NANOS, Runnable::run);
        assertThat(attempts()).isEmpty();
    }

    private List<Path> attempts() throws IOException {
        try (Stream<Path> files = Files.list(n1.directory().resolve("tmp"))) {
            return files.toList();
        }
    }
}
