package io.nextval.server.soak.schedules;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.consensus.proposal.Proposal;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.soak.schedules.LocalNode.Running;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.model.DataType;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.wire.Ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Draws from an ordered sequence with one caller for each node. A caller stays with its node, and
 * asks whenever that node believes it is the leader. It repeats no call, so the history has every
 * attempt whose values may be lost.
 */
final class OrderedCallers implements AutoCloseable {
    static final String SEQUENCE = "ids";
    static final int CACHE = 50;

    private static final long ATTEMPT_MILLIS = 150;
    private static final long PAUSE_MILLIS = 15;

    private final LocalCluster cluster;
    private final HistoryRecorder history;
    private final Callers strict;
    private final List<Future<?>> threads = new ArrayList<>();
    private volatile boolean stopping;

    /** The callers pause when the strict ones do. */
    OrderedCallers(LocalCluster cluster, HistoryRecorder history, Callers strict) {
        this.cluster = cluster;
        this.history = history;
        this.strict = strict;
    }

    /** Creates the sequence, and starts to draw. */
    void start() {
        // A barrier with names raises the cluster version, below which the sequence would be
        // strict.
        Answer unused = strict.insist(new BarrierCommand(0, 0, List.of()));
        strict.create(
                SEQUENCE,
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, CACHE, true));
        for (String node : cluster.ids()) {
            long registration = strict.register();
            threads.add(Patience.inBackground(() -> stayWith(cluster.node(node), registration)));
        }
    }

    private long stayWith(LocalNode node, long registration) {
        long number = 0;
        while (!stopping) {
            Running running = node.running().orElse(null);
            if (running != null && running.replica().leading() && !strict.isPaused()) {
                number++;
                draw(running, new Ticket(registration, number, number));
            }
            Patience.hold(PAUSE_MILLIS);
        }
        return number;
    }

    private void draw(Running node, Ticket ticket) {
        HistoryRecorder.Call call = history.invoke(SEQUENCE, 1);
        Attempt attempt = new Attempt(new NextByNameCommand(ticket, "public", SEQUENCE, 1, true));
        try {
            node.replica().draw(attempt);
        } catch (RejectedExecutionException stopped) {
            attempt.unknown();
        }
        Optional<Answer> answer =
                attempt.answer
                        .completeOnTimeout(Optional.empty(), ATTEMPT_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
        GroupReplica replica = node.replica();
        if (replica.leading() && replica.members().equals(List.of(node.id()))) {
            cluster.wire().leadsAlone(cluster.raftId(), replica.term(), node.id());
        }
        if (answer.isEmpty()) {
            if (!attempt.refused) {
                call.unknown();
            }
        } else if (answer.get() instanceof Answer.Granted granted) {
            call.granted(Range.of(granted.first()));
        } else if (!(answer.get() instanceof Answer.Busy)) {
            throw new AssertionError("a draw was answered with " + answer.get());
        }
    }

    private static final class Attempt implements Proposal {
        private final Command command;
        private final CompletableFuture<Optional<Answer>> answer = new CompletableFuture<>();
        private volatile boolean refused;

        Attempt(Command command) {
            this.command = command;
        }

        @Override
        public Command command() {
            return command;
        }

        @Override
        public void applied(Answer applied) {
            answer.complete(Optional.of(applied));
        }

        @Override
        public void notLeader() {
            refused = true;
            answer.complete(Optional.empty());
        }

        @Override
        public void unknown() {
            answer.complete(Optional.empty());
        }

        @Override
        public void overloaded() {
            notLeader();
        }
    }

    @Override
    public void close() {
        stopping = true;
        threads.forEach(Patience::result);
    }
}
