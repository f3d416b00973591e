package io.nextval.server.consensus.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.consensus.transport.LiveFollower;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A follower learns of a term from its leader, without having voted in it. */
@Timeout(60)
class DurableVotesTest {
    @TempDir private Path directory = Path.of("");

    @Test
    void aNewTermIsDurableBeforeItsFirstEntryIsAcknowledged() throws IOException {
        try (LiveFollower follower = follower();
                Recording fsyncs = new Recording()) {
            assertThat(follower.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);
            fsyncs.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            fsyncs.start();
            assertThat(follower.append(2, 1, 1)).isEqualTo(AppendResult.SUCCESS);
            assertThat(follower.append(2, 2, 1)).isEqualTo(AppendResult.SUCCESS);
            fsyncs.stop();

            Path current = follower.directory().resolve("current");
            assertThat(synced(fsyncs))
                    .containsSubsequence(current.resolve("raft-meta.tmp"), current)
                    .containsOnlyOnce(current);
        }
    }

    /** Ratis keeps such a term in memory, and does not write it when the leader tries again. */
    @Test
    void aTermThatCouldNotBeWrittenIsNotAcknowledgedUntilItIs() throws IOException {
        try (LiveFollower follower = follower()) {
            assertThat(follower.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);
            Path obstacle = follower.directory().resolve("current/raft-meta.tmp");
            Files.createDirectories(obstacle.resolve("not-empty"));
            assertThatThrownBy(() -> follower.append(2, 1, 1)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> follower.append(2, 1, 1)).isInstanceOf(IOException.class);
            Files.move(obstacle, directory.resolve("obstacle"));

            assertThat(follower.append(2, 1, 1)).isEqualTo(AppendResult.SUCCESS);
            assertThat(follower.directory().resolve("current/raft-meta"))
                    .content()
                    .contains("term=2");
        }
    }

    private LiveFollower follower() throws IOException {
        return new LiveFollower(
                directory.resolve("raft"), CompletableFuture.completedFuture(null), 1);
    }

    private List<Path> synced(Recording fsyncs) throws IOException {
        Path file = directory.resolve("fsyncs.jfr");
        fsyncs.dump(file);
        return RecordingFile.readAllEvents(file).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> Path.of(event.getString("path")))
                .toList();
    }
}
