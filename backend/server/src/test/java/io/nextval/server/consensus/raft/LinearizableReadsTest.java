package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.state.GroupState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingDeque;

/** Linearizable reads of a group whose log entries the test applies. */
@Timeout(60)
final class LinearizableReadsTest {
    /** The error of a read that times out, which can happen on a busy machine. */
    private static final String TOO_SLOW =
            "group 3 did not answer within 5 s; check that a quorum of its voters is running";

    private final LinkedBlockingDeque<Command> log = new LinkedBlockingDeque<>();
    private final LinearizableReads reads = new LinearizableReads(3, this::append);
    private final GroupState state = GroupState.empty(3);

    private <T> CompletableFuture<T> append(Command command) {
        log.add(command);
        return new CompletableFuture<>();
    }

    private CompletableFuture<Integer> read() {
        return reads.read(null, GroupState::group);
    }

    /** Applies the entry that was proposed last. */
    private void apply() {
        reads.applied(new Batch(1, List.of(log.getLast())), state);
    }

    @Test
    void refusesReadsWhenTheQueueIsFull() {
        List<CompletableFuture<Integer>> taken = new ArrayList<>(List.of(read()));
        for (int i = 0; i < ServerLimits.READS_WAITING.value(); i++) {
            taken.add(read());
        }
        assertThat(outcome(read())).isEqualTo("group 3 has too many reads waiting");

        apply();
        taken.add(read());
        apply();
        apply();
        Set<String> outcomes = new HashSet<>();
        taken.forEach(read -> outcomes.add(outcome(read)));
        assertThat(outcomes).isNotEmpty().isSubsetOf("3", TOO_SLOW);
    }

    /**
     * An unauthenticated client causes a read with each login, so a read must not cost a thread.
     */
    @Test
    void answersReadsOnAFewThreads() {
        Set<Thread> threads = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            CompletableFuture<Thread> answered = read().thenApply(group -> Thread.currentThread());
            apply();
            threads.add(answered.join());
        }
        assertThat(threads).hasSizeBetween(1, 4).doesNotContain(Thread.currentThread());
    }

    private static String outcome(CompletableFuture<Integer> read) {
        return read.handle(
                        (group, failure) ->
                                String.valueOf(failure == null ? group : failure.getMessage()))
                .join();
    }
}
