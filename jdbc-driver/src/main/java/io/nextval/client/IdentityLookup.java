package io.nextval.client;

import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Asks the cluster which sequence has a name. Thread-safe. */
public final class IdentityLookup {
    /** How long the client sends no lookup after an older node has rejected one. */
    private static final long OLDER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Cluster cluster;
    private volatile long asksFromNanos = System.nanoTime();

    IdentityLookup(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the identity at some moment during this call, or null if the cluster has nodes of a
     * release that cannot report it.
     */
    public @Nullable SequenceIdentity of(SequenceRef name, Deadline deadline)
            throws ClientException {
        if (System.nanoTime() - asksFromNanos < 0) {
            return null;
        }
        Execute request =
                new Execute(-1, null, name.schema(), Execute.IDENTIFY, List.of(name.name()));
        GroupRoute owner = cluster.groupOf(name.slot());
        Frame reply = Client.answer(RetryingCall.ofRead(cluster, owner, request), deadline);
        if (reply instanceof Result result
                && result.rows().size() == 1
                && result.rows().get(0).size() == 2
                && result.rows().get(0).get(0) instanceof Long id
                && result.rows().get(0).get(1) instanceof Long assigned) {
            return new SequenceIdentity(id, assigned);
        } else if (reply instanceof Failure failure && DatabaseUse.isOlder(failure.sqlState())) {
            asksFromNanos = System.nanoTime() + OLDER_NANOS;
            return null;
        }
        throw RetryingCall.failure(reply);
    }
}
