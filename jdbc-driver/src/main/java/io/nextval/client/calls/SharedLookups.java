package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.IdentityLookup.Identities;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the calls that look up one name share a request. When a leader fails, all calls with a key
 * are in doubt at once, and a lookup for each would slow down the nodes that must elect the next
 * leader. Thread-safe.
 *
 * <p>A call joins only a lookup that has not begun, so it gets an identity that the name had during
 * the call. Calls that arrive while a lookup is in flight therefore share the next one. A failure
 * is not shared, because it may stem from the sender's timeout or cancellation.
 */
final class SharedLookups {
    /** The latest lookup of each name, until it has ended. */
    private final Map<SequenceRef, Lookup> latest = new ConcurrentHashMap<>();

    private static final class Lookup {
        final CompletableFuture<@Nullable SequenceIdentity> result = new CompletableFuture<>();
        volatile boolean begun;
    }

    /**
     * Returns what {@code source} returns, in this thread or another.
     *
     * @param source must fail soon once the deadline is over
     */
    @Nullable SequenceIdentity of(SequenceRef name, Deadline deadline, Identities source)
            throws ClientException {
        Lookup own = new Lookup();
        while (true) {
            Lookup other = latest.putIfAbsent(name, own);
            if (other != null && !other.begun) {
                return deadline.await(other.result) && !other.result.isCompletedExceptionally()
                        ? other.result.join()
                        : source.of(name);
            } else if (other == null || latest.replace(name, other, own)) {
                return send(own, other, name, deadline, source);
            }
        }
    }

    private @Nullable SequenceIdentity send(
            Lookup own,
            @Nullable Lookup previous,
            SequenceRef name,
            Deadline deadline,
            Identities source)
            throws ClientException {
        try {
            boolean unused = previous == null || deadline.await(previous.result);
            own.begun = true;
            SequenceIdentity found = source.of(name);
            own.result.complete(found);
            return found;
        } finally {
            latest.remove(name, own);
            own.result.cancel(false);
        }
    }
}
