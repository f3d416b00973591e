package io.nextval.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Which callers share a read. The test controls the pause between two reads. */
@Timeout(60)
class CoalescedReadTest {
    private final List<CompletableFuture<String>> looks = new ArrayList<>();
    private final Queue<Runnable> pauses = new ArrayDeque<>();
    private final CoalescedRead<String> shared = new CoalescedRead<>(this::look, pauses::add);

    private CompletableFuture<String> look() {
        CompletableFuture<String> begun = new CompletableFuture<>();
        looks.add(begun);
        return begun;
    }

    private void endPause() {
        pauses.remove().run();
    }

    @Test
    void readsAtOnceForASingleCaller() {
        CompletableFuture<String> answer = shared.now();
        looks.get(0).complete("a");
        assertThat(answer).isCompletedWithValue("a");
        endPause();
        assertThat(pauses).isEmpty();
        assertThat(shared.now()).isNotDone();
        assertThat(looks).hasSize(2);
    }

    @Test
    void answersSubsequentCallersWithOneLaterRead() {
        var unused = shared.now();
        List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            answers.add(shared.now());
        }
        looks.get(0).complete("before");
        assertThat(answers).noneMatch(CompletableFuture::isDone);
        endPause();
        assertThat(looks).hasSize(2);
        looks.get(1).complete("after");
        assertThat(answers).allSatisfy(answer -> assertThat(answer).isCompletedWithValue("after"));
    }

    @Test
    void pausesAfterEachRead() {
        var unused = shared.now();
        CompletableFuture<String> second = shared.now();
        endPause();
        CompletableFuture<String> third = shared.now();
        assertThat(looks).hasSize(2);
        looks.get(1).completeExceptionally(new IllegalStateException("no answer"));
        assertThat(second).isCompletedExceptionally();
        assertThat(third).isNotDone();
        endPause();
        looks.get(2).complete("third");
        assertThat(third).isCompletedWithValue("third");
        endPause();
        assertThat(pauses).isEmpty();
    }

    @Test
    void aLoginThatSucceedsEndsThePause() {
        var unused = shared.now();
        shared.endPause();
        CompletableFuture<String> second = shared.now();
        assertThat(looks).hasSize(2);

        CompletableFuture<String> third = shared.now();
        endPause(); // the timer of the pause that has ended already
        assertThat(looks).hasSize(2);
        shared.endPause();
        looks.get(1).complete("second");
        looks.get(2).complete("third");

        assertThat(second).isCompletedWithValue("second");
        assertThat(third).isCompletedWithValue("third");
    }
}
