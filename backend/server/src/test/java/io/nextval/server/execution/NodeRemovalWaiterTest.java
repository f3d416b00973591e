package io.nextval.server.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.KnownNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

@Timeout(60)
class NodeRemovalWaiterTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Answer DONE = new Answer.Done(List.of());
    private static final KnownNode NODE =
            new KnownNode(
                    new NodeRecord("n3", new UUID(0, 3), "h3:7651", "h3", 7650, ""),
                    false,
                    "",
                    false,
                    1);

    private volatile boolean leading = true;
    private volatile List<KnownNode> nodes = List.of(NODE.left());

    private CompletableFuture<Answer> end(Duration patience) {
        return new NodeRemovalWaiter(() -> leading, () -> nodes, patience.toNanos())
                .end("n3", DONE);
    }

    @Test
    void endsWhenTheNodeIsForgotten() {
        CompletableFuture<Answer> end = end(LIMIT);

        assertThat(end).isNotDone();
        nodes = List.of();
        assertThat(end).succeedsWithin(LIMIT).isEqualTo(DONE);
        assertThat(end(LIMIT)).isCompletedWithValue(DONE);
    }

    @Test
    void endsWhenAnotherNodeHasJoinedUnderTheSameId() {
        CompletableFuture<Answer> end = end(LIMIT);

        nodes = List.of(NODE);
        assertThat(end).succeedsWithin(LIMIT).isEqualTo(DONE);
    }

    @Test
    void leavesTheWaitToTheNextLeader() {
        CompletableFuture<Answer> end = end(LIMIT);

        leading = false;
        assertThat(end)
                .failsWithin(LIMIT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(GroupUnavailableException.class);
    }

    @Test
    void reportsAtTheTimeoutThatTheRemovalContinues() throws Exception {
        Answer late = end(Duration.ofMillis(1)).get(LIMIT.toSeconds(), TimeUnit.SECONDS);

        assertThat(late)
                .isEqualTo(
                        new Answer.Rejected(
                                "57014",
                                "node \"n3\" has not left yet",
                                "The removal continues in the background.",
                                "Check SHOW NODES, or repeat the statement to wait again."));
    }
}
