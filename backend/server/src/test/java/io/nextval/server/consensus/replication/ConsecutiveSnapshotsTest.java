package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.LiveFollower;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A follower that was paused receives an old snapshot and a newer one in quick succession. */
@Timeout(60)
class ConsecutiveSnapshotsTest {
    private static final Duration LIMIT = Duration.ofSeconds(15);

    @TempDir Path directory;

    @Test
    void aSnapshotThatArrivesDuringTheLoadOfAnotherIsLoadedToo() throws Exception {
        CompletableFuture<Void> loading = new CompletableFuture<>();
        CompletableFuture<Void> finish = new CompletableFuture<>();
        try (LiveFollower n1 =
                new LiveFollower(directory, CompletableFuture.completedFuture(null), 1)) {
            EntryCount state = (EntryCount) n1.division().getStateMachine();
            state.afterReload(
                    () -> {
                        loading.complete(null);
                        finish.join();
                    });
            boolean accepted;
            try {
                assertThat(n1.sendSnapshot(4).join()).isEqualTo(InstallSnapshotResult.SUCCESS);
                assertThat(loading).succeedsWithin(LIMIT);
                accepted = accepts(n1, 9);
            } finally {
                finish.complete(null);
            }

            await("the leader's retry").atMost(LIMIT).until(() -> accepted || accepts(n1, 9));

            await().atMost(LIMIT)
                    .untilAsserted(
                            () ->
                                    assertThat(state.getLastAppliedTermIndex().getIndex())
                                            .isEqualTo(9));
        }
    }

    private static boolean accepts(LiveFollower follower, long index)
            throws NoSuchAlgorithmException {
        return follower.sendSnapshot(index)
                .handle((result, refusal) -> result == InstallSnapshotResult.SUCCESS)
                .join();
    }
}
