package io.nextval.client.writes;

import io.nextval.client.ClientException;
import io.nextval.client.cluster.Combiner;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.WakeList;
import io.nextval.wire.Granted;
import io.nextval.wire.Result;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A request of its own that no thread waits for. The {@link Combiner} makes its first attempt, and
 * ends the call if that succeeds. Anything else continues on a thread, with the same request id.
 */
public final class PendingCall<T> implements Combiner.Call {
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private final Supplier<@Nullable Exchange> offer;
    private final FirstAttempt.Rest<T> rest;
    private final Executor retries;

    private PendingCall(
            Supplier<@Nullable Exchange> offer, FirstAttempt.Rest<T> rest, Executor retries) {
        this.offer = offer;
        this.rest = rest;
        this.retries = retries;
    }

    /**
     * As {@link FirstAttempt#combine}, without blocking. The future fails only with a {@link
     * ClientException}.
     *
     * @param rest must not block after a successful first attempt
     */
    public static <T> CompletableFuture<T> start(
            @Nullable GroupRoute group,
            Supplier<@Nullable Exchange> offer,
            Executor retries,
            FirstAttempt.Rest<T> rest) {
        PendingCall<T> call = new PendingCall<>(offer, rest, retries);
        if (group == null) {
            retries.execute(call::finish);
        } else {
            group.combiner().submit(call);
            group.combiner().arrived();
        }
        return call.outcome;
    }

    @Override
    public @Nullable Exchange send(WakeList wakes) {
        Exchange sent = FirstAttempt.offered(offer);
        if (sent == null) {
            retries.execute(this::finish);
        }
        return sent;
    }

    @Override
    public int release(Exchange sent, WakeList wakes) {
        if (sent.reply() instanceof Granted || sent.reply() instanceof Result) {
            finish();
            return 1;
        }
        sent.link.leave(sent);
        retries.execute(this::finish);
        return 0;
    }

    private void finish() {
        try {
            outcome.complete(rest.run());
        } catch (ClientException e) {
            outcome.completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            outcome.completeExceptionally(ClientException.internal(e));
        }
    }
}
