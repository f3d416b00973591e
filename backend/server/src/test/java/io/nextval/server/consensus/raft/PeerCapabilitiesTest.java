package io.nextval.server.consensus.raft;

import static io.nextval.server.command.Feature.DATABASES;
import static io.nextval.server.command.Feature.MEMBERS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.Feature;

import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;

/** When members are asked again what they read, and when their last answer counts. */
@Timeout(30)
class PeerCapabilitiesTest {
    private final PeerCapabilities peerCapabilities = new PeerCapabilities();
    private final Deque<CompletableFuture<Boolean>> asked = new ConcurrentLinkedDeque<>();

    @Test
    void asksOnceForAllThatWait() {
        CompletableFuture<Boolean> first = all(MEMBERS, "n2", "n3");
        CompletableFuture<Boolean> second = all(MEMBERS, "n2", "n3");
        assertThat(asked).hasSize(1);

        asked.remove().complete(true);

        assertThat(first).isCompletedWithValue(true);
        assertThat(second).isCompletedWithValue(true);
    }

    @Test
    void countsAYesForTheMembersThatWereAsked() {
        var unused = all(MEMBERS, "n2", "n3");
        asked.remove().complete(true);

        assertThat(all(MEMBERS, "n2", "n3")).isCompletedWithValue(true);
        assertThat(all(MEMBERS, "n3")).isCompletedWithValue(true);
        assertThat(asked).isEmpty();

        assertThat(all(MEMBERS, "n3", "n4")).isNotCompleted();
        assertThat(asked).hasSize(1);
    }

    @Test
    void countsAYesForOneKindOfCommands() {
        var unused = all(DATABASES, "n2");
        asked.remove().complete(true);

        assertThat(all(MEMBERS, "n2")).isNotCompleted();
        assertThat(all(DATABASES, "n2")).isCompletedWithValue(true);
    }

    /** Whoever asks soon after waits, as the member may have started meanwhile. */
    @Test
    void asksAgainSomeTimeAfterANo() {
        CompletableFuture<Boolean> first = all(MEMBERS, "n2");
        asked.remove().completeExceptionally(new IOException("n2 does not answer"));
        assertThat(first).isCompletedWithValue(false);

        CompletableFuture<Boolean> second = all(MEMBERS, "n2");
        assertThat(second).isNotCompleted();
        assertThat(asked).isEmpty();
        await().until(() -> !asked.isEmpty());
        asked.remove().complete(true);
        assertThat(second).succeedsWithin(Duration.ofSeconds(5)).isEqualTo(true);
    }

    private CompletableFuture<Boolean> all(Feature kind, String... members) {
        Set<RaftPeerId> ids =
                Arrays.stream(members).map(RaftPeerId::valueOf).collect(Collectors.toSet());
        return peerCapabilities.all(
                kind,
                ids,
                () -> {
                    asked.add(new CompletableFuture<>());
                    return asked.getLast();
                });
    }
}
