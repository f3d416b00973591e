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
 * the call. Calls that arrive while a lookup is in flight therefore share the next one. They also
 * share its failure, unless the sender has timed out or was cancelled: another of the calls then
 * becomes the sender.
 */
final class SharedLookups {
    /** The latest lookup of each name, until it has ended. */
    private final Map<SequenceRef, Lookup> latest = new ConcurrentHashMap<>();

    private final long waitNanosMax;

    private static final class Lookup {
        final CompletableFuture<Identities> result = new CompletableFuture<>();
        volatile boolean begun;
    }

    /**
     * @param waitNanosMax how long a lookup waits for the one before it. That one may have gone to
     *     a node that hangs, or wait for a turn to retry behind the calls that need its result.
     */
    SharedLookups(long waitNanosMax) {
        this.waitNanosMax = waitNanosMax;
    }

    /** Returns what {@code source} returns, in this thread or another. */
    SequenceIdentity of(SequenceRef name, Deadline deadline, Identities source)
            throws ClientException {
        Lookup own = new Lookup();
        while (true) {
            requireTime(deadline);
            Lookup other = latest.putIfAbsent(name, own);
            if (other != null && !other.begun) {
                if (deadline.await(other.result) && !other.result.isCancelled()) {
                    return other.result.join().of(name);
                }
            } else if (other == null || latest.replace(name, other, own)) {
                return send(own, other, name, deadline, source);
            }
        }
    }

    private SequenceIdentity send(
            Lookup own,
            @Nullable Lookup previous,
            SequenceRef name,
            Deadline deadline,
            Identities source)
            throws ClientException {
        try {
            if (previous != null) {
                boolean unused = deadline.await(previous.result, System.nanoTime() + waitNanosMax);
                requireTime(deadline);
            }
            own.begun = true;
            SequenceIdentity found = source.of(name);
            own.result.complete(same -> found);
            if (previous != null) {
                // Its calls joined it before this lookup began.
                previous.result.complete(same -> found);
            }
            return found;
        } catch (ClientException e) {
            if (!deadline.isOver()) {
                own.result.complete(
                        same -> {
                            throw new ClientException(e);
                        });
            }
            throw e;
        } finally {
            latest.remove(name, own);
            own.result.cancel(false);
        }
    }

    private static void requireTime(Deadline deadline) throws ClientException {
        if (deadline.isOver()) {
            throw ClientException.noAnswer(
                    deadline,
                    "waited for the lookup of another call",
                    ClientException.NOTHING_DONE);
        }
    }
}
