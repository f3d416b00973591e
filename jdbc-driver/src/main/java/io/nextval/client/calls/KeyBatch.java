package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.IdentityLookup.Identities;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.GroupRoute;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.wire.InOrder;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
 * <p><b>The numbers follow the order of the calls.</b> Each round sends the calls of a group as one
 * {@link InOrder} frame, of which a node puts a prefix into one log entry. So a key's first attempt
 * in the log follows that of the key before it, even if the attempts of two rounds interleave. A
 * round sends all calls of a sequence to the same group, so a slot move redirects them together. A
 * call that fails for a passing reason, such as a timeout or a full quota, ends the later calls of
 * its sequence, because the application may repeat it.
 */
final class KeyBatch {
    private final Cluster cluster;
    private final IdentityLookup identities;
    private final Deadline deadline;
    private final Map<KeyCall, KeyOutcome> outcomes = new HashMap<>();

    private final List<KeyCall> begun = new ArrayList<>();

    /** The calls without an outcome, in order. */
    private final List<KeyCall> open = new ArrayList<>();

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

    /** Sends the first round. Returns the error of a call that cannot begin, which ends it. */
    private @Nullable ClientException begin(int count, Calls source) {
        try (Round round = new Round()) {
            for (int i = 0; i < count && (i == 0 || !deadline.isOver()); i++) {
                KeyCall call = source.get(i);
                round.add(call);
                begun.add(call);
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
        endCallsAfterFailures();
        if (open.isEmpty()) {
            return;
        }
        KeyCall first = open.get(0);
        if (slotMoved || !hasLeader(first)) {
            slotMoved = false;
            cluster.discovery().refresh(null, deadline);
        }
        if (deadline.isOver()) {
            return;
        } else if (together && open.size() > 1 && hasLeader(first)) {
            try (Round round = new Round()) {
                for (KeyCall call : open) {
                    run(round::add, call);
                    if (outcomes.containsKey(call)) {
                        break;
                    }
                }
            }
        } else {
            run(KeyCall::retryAlone, first);
        }
        open.removeIf(outcomes::containsKey);
    }

    /** Ends the calls that would overtake one whose failure may pass. */
    private void endCallsAfterFailures() {
        Map<SequenceRef, ClientException> failures = new HashMap<>();
        for (KeyCall call : begun) {
            KeyOutcome outcome = outcomes.get(call);
            ClientException earlier = failures.get(call.name());
            if (outcome instanceof KeyOutcome.Failed failed && mayPass(failed.error())) {
                failures.putIfAbsent(call.name(), failed.error());
            } else if (outcome == null && earlier != null) {
                outcomes.put(call, new KeyOutcome.Failed(call.notRetried(earlier)));
            }
        }
        open.removeIf(outcomes::containsKey);
    }

    /** A quota can be raised or freed, and a sequence's limit changed. */
    private static boolean mayPass(ClientException error) {
        return error.retry() != Retry.NEVER || error.sqlState().matches("54000|2200H");
    }

    private static boolean hasLeader(KeyCall call) {
        GroupRoute owner = call.owner();
        return owner != null && (owner.leader() != null || owner.members().size() == 1);
    }

    /** Collects an attempt of each call, and sends them when it is closed. */
    private final class Round implements AutoCloseable {
        private final Map<@Nullable GroupRoute, KeyCall> last = new HashMap<>();
        private final Map<KeyCall, List<Exchange>> frames = new LinkedHashMap<>();

        /** Another thread may learn of a slot move during the round. */
        private final Map<SequenceRef, @Nullable GroupRoute> owners = new HashMap<>();

        void add(KeyCall call) throws ClientException {
            if (!owners.containsKey(call.name())) {
                owners.put(call.name(), call.owner());
            }
            GroupRoute owner = owners.get(call.name());
            KeyCall previous = last.get(owner);
            call.prepare(owner, previous);
            last.put(owner, call);
            Exchange attempt = call.request().attempt();
            if (attempt != null) {
                List<Exchange> frame =
                        previous == null
                                ? new ArrayList<>()
                                : Objects.requireNonNull(frames.remove(previous));
                frame.add(attempt);
                frames.put(call, frame);
            }
        }

        @Override
        public void close() {
            frames.values().forEach(frame -> frame.get(0).link.enqueueInOrder(frame, deadline));
        }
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
        Identities names = identities.ofEach(doubtful, deadline);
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
