package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.RetryingCall;
import io.nextval.client.connection.Exchange;
import io.nextval.client.sequences.SequenceIdentity;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Asks the cluster which sequence has a name. Thread-safe. */
public final class IdentityLookup {

    private final Cluster cluster;
    private final SharedLookups shared = new SharedLookups(TimeUnit.MILLISECONDS.toNanos(100));

    /** A source of identities, with the results and errors of {@link #of}. */
    interface Identities {
        SequenceIdentity of(SequenceRef name) throws ClientException;
    }

    IdentityLookup(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the identity at some moment during this call. */
    public SequenceIdentity of(SequenceRef name, Deadline deadline) throws ClientException {
        return answer(call(name), deadline);
    }

    /** As {@link #of}, but concurrent calls may share a request, and so wait for each other. */
    SequenceIdentity shared(SequenceRef name, Deadline deadline) throws ClientException {
        return shared.of(name, deadline, same -> of(same, deadline));
    }

    /**
     * Looks up all names now, and returns the outcomes. The first lookup goes alone, because it may
     * have to wait for an election. The others are pipelined.
     */
    Identities ofEach(List<SequenceRef> names, Deadline deadline) {
        Map<SequenceRef, Identities> outcomes = new HashMap<>();
        int first = Math.min(1, names.size());
        lookUp(names.subList(0, first), deadline, outcomes);
        lookUp(names.subList(first, names.size()), deadline, outcomes);
        return name -> Objects.requireNonNull(outcomes.get(name)).of(name);
    }

    private void lookUp(
            List<SequenceRef> names, Deadline deadline, Map<SequenceRef, Identities> into) {
        List<RetryingCall> calls = new ArrayList<>();
        for (SequenceRef name : names) {
            RetryingCall call = call(name);
            calls.add(call);
            try {
                if (!deadline.isOver()) {
                    Exchange attempt = call.prepare(deadline);
                    if (attempt != null) {
                        attempt.link.enqueue(attempt, deadline);
                    }
                }
            } catch (ClientException e) {
                // The call reports a lasting failure when it is awaited.
            }
        }
        calls.forEach(RetryingCall::flush);
        for (int i = 0; i < names.size(); i++) {
            into.put(names.get(i), outcome(calls.get(i), deadline));
        }
    }

    private static Identities outcome(RetryingCall call, Deadline deadline) {
        try {
            SequenceIdentity found = answer(call, deadline);
            return name -> found;
        } catch (ClientException e) {
            return name -> {
                throw e;
            };
        }
    }

    private RetryingCall call(SequenceRef name) {
        Execute request =
                new Execute(-1, null, name.schema(), Execute.IDENTIFY, List.of(name.name()));
        // Any node could answer, but only a call to the leader leaves a node without a quorum.
        return new RetryingCall(cluster, cluster.groupOf(name.slot()), request);
    }

    private static SequenceIdentity answer(RetryingCall call, Deadline deadline)
            throws ClientException {
        Frame reply = Client.answer(call, deadline);
        if (reply instanceof Result result
                && result.rows().size() == 1
                && result.rows().get(0).size() == 2
                && result.rows().get(0).get(0) instanceof Long id
                && result.rows().get(0).get(1) instanceof Long assigned) {
            return new SequenceIdentity(id, assigned);
        }
        throw ClientException.of(reply);
    }
}
