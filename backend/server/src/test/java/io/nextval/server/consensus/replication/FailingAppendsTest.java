package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.transport.LiveFollower;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

@Timeout(60)
@Tag("thorough")
class FailingAppendsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void aSuccessOrAPauseResetsTheFailureCount() {
        FailingAppends appends = new FailingAppends();
        for (int second = 0; second < 30; second++) {
            assertThat(appends.failed(second * SECOND)).isFalse();
            if (second % 9 == 8) {
                appends.succeeded();
            }
        }
        for (int second = 40; second < 50; second++) {
            assertThat(appends.failed(second * SECOND)).isFalse();
        }
        assertThat(appends.failed(50 * SECOND)).isTrue();
    }

    @Test
    void aFollowerThatRejectsEveryEntryStops(@TempDir Path storage) throws IOException {
        try (LiveFollower follower =
                new LiveFollower(storage, CompletableFuture.completedFuture(null), 1)) {
            CompletableFuture<StartupException> stopped = new CompletableFuture<>();
            follower.disk().onFailure(stopped::complete);
            assertThat(follower.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);
            Files.createDirectories(follower.directory().resolve("current/raft-meta.tmp/obstacle"));

            await().atMost(Duration.ofSeconds(40))
                    .until(
                            () -> {
                                assertThatThrownBy(() -> follower.append(2, 1, 1))
                                        .isInstanceOf(IOException.class);
                                return stopped.isDone();
                            });

            assertThat(stopped.join()).hasMessageContaining("has rejected all entries");
        }
    }
}
