package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.consensus.transport.LiveFollower;
import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.server.consensus.transport.PeerReply;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A real follower, n1, gets entries from the test, which plays its leader n2. */
@Timeout(60)
class IncomingEntriesTest {
    /** The follower's fsyncs wait until this completes. */
    private final CompletableFuture<Void> disk = new CompletableFuture<>();

    @TempDir Path directory;
    private LiveFollower follower;

    @BeforeEach
    void start() throws IOException {
        follower = new LiveFollower(directory, disk, 1);
    }

    @AfterEach
    void stop() throws IOException {
        disk.complete(null);
        follower.close();
    }

    /** Ratis' write queue holds 4,096 entries, and one event loop serves all groups. */
    @Test
    void thePortServesOtherCallsWhileTheDiskIsStalled() throws IOException {
        follower.append(1, 0, 0); // n1 now follows n2
        int requests = 10;
        int entriesEach = 500;
        CompletableFuture<AppendEntriesReplyProto> last = new CompletableFuture<>();
        for (int i = 0; i < requests; i++) {
            follower.leader()
                    .call(
                            PeerCall.APPEND_ENTRIES,
                            follower.entries(1, (long) i * entriesEach, entriesEach),
                            new PeerReply() {
                                @Override
                                public void received(ByteBuffer message) throws IOException {
                                    AppendEntriesReplyProto reply =
                                            AppendEntriesReplyProto.parseFrom(message);
                                    if (reply.getMatchIndex() == requests * entriesEach - 1) {
                                        last.complete(reply);
                                    }
                                }

                                @Override
                                public void failed(IOException cause) {
                                    last.completeExceptionally(cause);
                                }
                            });
        }

        StringValue answer =
                follower.leader()
                        .ask(
                                PeerCall.PEER_LIST,
                                Empty.getDefaultInstance(),
                                StringValue.parser(),
                                LiveFollower.LIMIT_MILLIS);

        assertThat(answer.getValue()).contains("n1");
        assertThat(last).isNotDone();
        disk.complete(null);
        assertThat(last).succeedsWithin(Duration.ofMillis(LiveFollower.LIMIT_MILLIS));
    }

    /** Ratis finds a repeated entry in its memory, and would confirm it at once. */
    @Test
    void confirmsARepeatedEntryOnlyWhenItIsOnTheDisk() throws Exception {
        assertThat(follower.append(1, 0, 0)).isEqualTo(AppendResult.SUCCESS);
        CompletableFuture<AppendEntriesReplyProto> first = sendFirstEntry();
        CompletableFuture<AppendEntriesReplyProto> repeated = sendFirstEntry();
        assertThatThrownBy(() -> repeated.get(500, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);

        disk.complete(null);
        assertThat(List.of(first.get(), repeated.get()))
                .allMatch(reply -> reply.getResult() == AppendResult.SUCCESS);
    }

    private CompletableFuture<AppendEntriesReplyProto> sendFirstEntry() {
        return follower.leader()
                .asked(
                        PeerCall.APPEND_ENTRIES,
                        follower.entries(1, 0, 1),
                        AppendEntriesReplyProto.parser(),
                        LiveFollower.LIMIT_MILLIS);
    }

    /** A directory blocks the path of the file to which Ratis writes the new term. */
    @Test
    void acceptsEntriesAgainAfterATransientFailure() throws IOException {
        disk.complete(null);
        assertThat(follower.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);
        Path obstacle = follower.directory().resolve("current/raft-meta.tmp");
        Files.createDirectory(obstacle);
        assertThatThrownBy(() -> follower.append(2, 1, 1)).isInstanceOf(IOException.class);
        Files.deleteIfExists(obstacle);

        assertThat(follower.append(2, 1, 1)).isEqualTo(AppendResult.SUCCESS);
        assertThat(follower.append(2, 2, 1)).isEqualTo(AppendResult.SUCCESS);
    }

    @Test
    void acknowledgesNoEntriesAfterTheLogHasFailed() throws IOException {
        disk.complete(null);
        assertThat(follower.append(1, 0, 1)).isEqualTo(AppendResult.SUCCESS);

        follower.logFailed();

        assertThatThrownBy(() -> follower.append(1, 1, 1))
                .hasMessageContaining("the log cannot be written");
    }
}
