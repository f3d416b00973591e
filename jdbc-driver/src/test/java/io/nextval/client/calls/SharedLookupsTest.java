package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

@Timeout(60)
class SharedLookupsTest {
    private static final SequenceRef ORDERS = new SequenceRef("public", "orders", 1);

    private SharedLookups lookups = new SharedLookups(TimeUnit.MINUTES.toNanos(2));

    @Test
    void callsThatArriveDuringALookupShareTheNextOne() throws Exception {
        Call first = new Call(ORDERS);
        Call second = new Call(ORDERS);
        Call third = new Call(ORDERS);
        assertThat(second.sent).isNotDone();

        assertThat(first.answer(1)).isEqualTo(1);
        second.sent.get();
        Call late = new Call(ORDERS);
        assertThat(second.answer(2)).isEqualTo(2);
        assertThat(third.id()).isEqualTo(2);
        assertThat(third.sent).isNotDone();
        assertThat(late.answer(3)).isEqualTo(3);
        assertThat(new Call(ORDERS).answer(4)).isEqualTo(4);
    }

    @Test
    void anotherCallTakesOverFromACancelledSender() throws Exception {
        Call first = new Call(ORDERS);
        Call second = new Call(ORDERS);
        List<Call> others = Stream.generate(() -> new Call(ORDERS)).limit(5).toList();

        second.cancel();
        await().during(Duration.ofMillis(200))
                .until(() -> others.stream().filter(call -> call.sent.isDone()).count() == 1);
        others.forEach(call -> call.reply.complete(new SequenceIdentity(3, 3)));
        for (Call call : others) {
            assertThat(call.id()).isEqualTo(3);
        }
        assertThat(first.answer(1)).isEqualTo(1);
    }

    @Test
    void theCallsOfALookupShareItsRefusal() throws Exception {
        Call first = new Call(ORDERS);
        Call sender = new Call(ORDERS);
        Call joined = new Call(ORDERS);
        assertThat(first.answer(1)).isEqualTo(1);

        sender.reply.cancel(false);
        assertThatThrownBy(sender::id).hasMessageEndingWith("refused");
        assertThatThrownBy(joined::id).hasMessageEndingWith("refused");
        assertThat(joined.sent).isNotDone();
    }

    @Test
    void aLaterLookupAnswersTheCallsOfOneThatHangs() throws Exception {
        lookups = new SharedLookups(TimeUnit.SECONDS.toNanos(2));
        Call first = new Call(ORDERS);
        Call sender = new Call(ORDERS);
        Call joined = new Call(ORDERS);
        assertThat(first.answer(1)).isEqualTo(1);
        sender.sent.get();

        assertThat(new Call(ORDERS).answer(3)).isEqualTo(3);
        assertThat(joined.id()).isEqualTo(3);
        assertThat(sender.answer(2)).isEqualTo(2);
    }

    @Test
    void aCancelledCallStopsWaitingForTheSender() throws Exception {
        Call first = new Call(ORDERS);
        Call second = new Call(ORDERS);

        new Call(ORDERS).cancel();
        assertThat(first.answer(1)).isEqualTo(1);
        assertThat(second.answer(2)).isEqualTo(2);
    }

    @Test
    void anotherNameDoesNotWait() throws Exception {
        Call first = new Call(ORDERS);

        assertThat(new Call(new SequenceRef("shop", "orders", 1)).answer(2)).isEqualTo(2);
        assertThat(first.answer(1)).isEqualTo(1);
    }

    /** A thread that waits in a lookup from its creation on. */
    private final class Call {
        final CompletableFuture<Boolean> sent = new CompletableFuture<>();
        private final CompletableFuture<SequenceIdentity> reply = new CompletableFuture<>();
        private final Deadline deadline = new Deadline();
        private final FutureTask<@Nullable SequenceIdentity> task;

        Call(SequenceRef name) {
            task =
                    new FutureTask<>(
                            () -> {
                                deadline.start(TimeUnit.MINUTES.toNanos(2));
                                return lookups.of(name, deadline, same -> send());
                            });
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
            await().pollInterval(1, TimeUnit.MILLISECONDS)
                    .until(
                            () ->
                                    sent.isDone()
                                            || LockSupport.getBlocker(thread)
                                                    instanceof CompletableFuture);
        }

        private SequenceIdentity send() throws ClientException {
            sent.complete(true);
            try {
                return reply.join();
            } catch (CancellationException e) {
                throw new ClientException("28P01", Retry.NEVER, "refused", e);
            }
        }

        /** Replies to the call's own request, and returns the id that the call gets. */
        long answer(long id) throws ExecutionException, InterruptedException {
            reply.complete(new SequenceIdentity(id, id));
            return id();
        }

        long id() throws ExecutionException, InterruptedException {
            return task.get().id();
        }

        void cancel() {
            deadline.cancel();
            assertThatThrownBy(task::get).hasCauseInstanceOf(ClientException.class);
            assertThat(sent).isNotDone();
        }
    }
}
