package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.IdentityLookup.Names;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.cluster.RetryingCall;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.wire.Compile;
import io.nextval.wire.Frame;
import io.nextval.wire.Result;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Pipelines {@link KeyCall}s, and retries them together. Used once, by one thread.
 *
 * <p>The batch works in rounds. A round sends each call that has no outcome, waits until all these
 * attempts have ended, and then looks up each name that a call in doubt has to compare. So an
 * interruption adds the same few round trips to a batch of any size. If a retried round ends no
 * call, the first call retries alone, with backoff, until the cluster serves again.
 *
 * <p><b>The calls can share a lookup.</b> The argument of {@link KeyCall} needs a lookup that
 * begins after the call's last attempt has ended, and ends before the call retries or accepts a
 * response. The lookup between two rounds is that for every call. Each call still has its own pin
 * and its own doubt, so it gets its key's one number from one sequence, or reports an unknown
 * outcome. It does not matter which of the earlier attempts were committed, because the key
 * deduplicates them.
 *
 * <p><b>The numbers follow the order of the calls.</b> Each round sends the calls of a group in
 * order over one link, and sends none after one that it could not send. A node proposes them in
 * that order once it has parsed their statement. So a lost link or leader commits a prefix of a
 * round, and a key's first attempt in the log follows that of the key before it, even if the
 * attempts of two rounds interleave. Only a node that refuses a call and accepts a later one of the
 * same round, as under overload, changes the order.
 */
final class KeyBatch {
    private final Cluster cluster;
    private final IdentityLookup identities;
    private final Deadline deadline;
    private final Map<KeyCall, KeyOutcome> outcomes = new HashMap<>();

    /** The calls without an outcome, in order. */
    private final List<KeyCall> open = new ArrayList<>();

    /** The last call that this round has queued for each group. */
    private final Map<@Nullable GroupRoute, KeyCall> last = new HashMap<>();

    private boolean slotMoved;

    /** Prepares the call with an index. */
    interface Calls {
        KeyCall get(int index) throws ClientException;
    }

    private interface Step {
        void run(KeyCall call) throws ClientException;
    }

    KeyBatch(Cluster cluster, IdentityLookup identities, Deadline deadline) {
        this.cluster = cluster;
        this.identities = identities;
        this.deadline = deadline;
    }

    /** Returns the outcomes of the first calls, at least one; the other calls were not sent. */
    List<KeyOutcome> run(int count, Calls source) {
        List<KeyOutcome> all = new ArrayList<>();
        try {
            ClientException unsent = begin(count, source);
            List<KeyCall> begun = List.copyOf(open);
            finish();
            begun.forEach(call -> all.add(Objects.requireNonNull(outcomes.get(call))));
            if (unsent != null) {
                all.add(new KeyOutcome.Failed(unsent));
            }
            return all;
        } finally {
            open.forEach(KeyCall::abandon);
        }
    }

    /** Queues the first round. Returns the error of a call that cannot begin, which ends it. */
    private @Nullable ClientException begin(int count, Calls source) {
        try {
            for (int i = 0; i < count && (i == 0 || !deadline.isOver()); i++) {
                KeyCall call = source.get(i);
                enqueue(call);
                open.add(call);
            }
            return null;
        } catch (ClientException e) {
            return e;
        }
    }

    private void finish() {
        endRound();
        boolean together = true;
        while (!open.isEmpty()) {
            int before = open.size();
            retry(together);
            endRound();
            together = open.size() < before;
        }
    }

    private void retry(boolean together) {
        if (deadline.isOver()) {
            return;
        }
        KeyCall first = open.get(0);
        if (slotMoved || !hasLeader(first)) {
            slotMoved = false;
            cluster.discovery().refresh(null, deadline);
        }
        if (together && open.size() > 1 && hasLeader(first)) {
            parseAtLeader(first);
            last.clear();
            if (!deadline.isOver()) {
                forEachOpen(this::enqueue);
            }
        } else if (!deadline.isOver()) {
            run(KeyCall::retryAlone, first);
            open.removeIf(outcomes::containsKey);
        }
    }

    private static boolean hasLeader(KeyCall call) {
        GroupRoute owner = call.owner();
        return owner != null && (owner.leader() != null || owner.members().size() == 1);
    }

    /** A new leader would parse the pipelined texts on several threads, and so reorder them. */
    private void parseAtLeader(KeyCall call) {
        Compile parsing = call.parsing();
        try {
            if (parsing != null) {
                Frame unused =
                        Client.answer(new RetryingCall(cluster, call.owner(), parsing), deadline);
            }
        } catch (ClientException e) {
            // Each call meets a lasting failure itself, and reports it with its own outcome.
        }
    }

    private void enqueue(KeyCall call) throws ClientException {
        GroupRoute owner = call.owner();
        call.enqueue(last.get(owner));
        last.put(owner, call);
    }

    private void endRound() {
        open.forEach(call -> call.request().flush());
        Set<Link> silent = new HashSet<>();
        forEachOpen(call -> awaitAttempt(call, silent));
        List<SequenceRef> doubtful =
                deadline.isOver()
                        ? List.of()
                        : open.stream()
                                .filter(KeyCall::needsLookup)
                                .map(KeyCall::name)
                                .distinct()
                                .toList();
        Names names = identities.ofEach(doubtful, deadline);
        forEachOpen(
                call -> {
                    Result result = call.conclude(names);
                    if (result != null) {
                        outcomes.put(call, new KeyOutcome.Answered(result));
                    }
                });
    }

    /**
     * Once a call has left a node that does not reply, the later ones do not wait for that node.
     */
    private void awaitAttempt(KeyCall call, Set<Link> silent) throws ClientException {
        Exchange sent = call.request().attempt();
        if (sent != null && silent.contains(sent.link)) {
            call.request().withdraw();
        }
        slotMoved |= call.awaitAttempt();
        if (sent != null && !sent.isDone() && !deadline.isOver()) {
            silent.add(sent.link);
        }
    }

    /** Runs a step for each open call, and then removes those that have an outcome. */
    private void forEachOpen(Step step) {
        open.forEach(call -> run(step, call));
        open.removeIf(outcomes::containsKey);
    }

    private void run(Step step, KeyCall call) {
        try {
            step.run(call);
        } catch (ClientException e) {
            outcomes.put(call, new KeyOutcome.Failed(e));
        }
    }
}
