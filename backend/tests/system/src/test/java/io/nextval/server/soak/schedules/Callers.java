package io.nextval.server.soak.schedules;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.soak.schedules.LocalNode.Running;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.state.Requests;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.wire.Ticket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Draws numbers from every node that believes it is the leader, and retries each call with its
 * request id, as the driver does.
 */
final class Callers implements AutoCloseable {
    static final String SEQUENCE = "orders";

    private static final int CALLERS = 2;
    private static final long ATTEMPT_MILLIS = 150;
    private static final long PAUSE_MILLIS = 25;
    private static final Duration SETUP_LIMIT = Duration.ofSeconds(30);

    private final LocalCluster cluster;
    private final HistoryRecorder history;
    private final List<Future<?>> threads = new ArrayList<>();
    private volatile boolean stopping;
    private volatile boolean paused;

    /** Creates the sequence, and starts to draw. */
    Callers(LocalCluster cluster, HistoryRecorder history) {
        this.cluster = cluster;
        this.history = history;
        insist(new AdoptSlotsCommand(0, Slots.COUNT - 1));
        create(SEQUENCE, Requests.bounded(1, 1, 1, Long.MAX_VALUE, false));
        for (int i = 0; i < CALLERS; i++) {
            long registration = register();
            threads.add(Patience.inBackground(() -> draw(registration)));
        }
    }

    /** Paused callers begin no attempt, so the group is idle. */
    void pause(boolean pause) {
        paused = pause;
    }

    boolean isPaused() {
        return paused;
    }

    void create(String sequence, SequenceDefinition definition) {
        insist(
                new CreateSequenceCommand(
                        new Ticket(register(), 1, 1), "public", sequence, definition, false, 0));
    }

    long register() {
        return ((Answer.Registered) insist(new RegisterClientCommand(0, UUID.randomUUID())))
                .registration();
    }

    Answer insist(Command command) {
        List<Answer> answers = new ArrayList<>();
        if (!Patience.within(SETUP_LIMIT, () -> attempt(command).map(answers::add).orElse(false))) {
            throw new AssertionError("no answer to " + command + " from " + cluster);
        }
        return answers.get(0);
    }

    private long draw(long registration) {
        long number = 1;
        for (; !stopping; number++) {
            Command next =
                    new NextByNameCommand(
                            new Ticket(registration, number, number), "public", SEQUENCE, 1, true);
            HistoryRecorder.Call call = history.invoke(SEQUENCE, 1);
            Optional<Answer> answer = Optional.empty();
            while (answer.isEmpty() && !stopping) {
                answer = paused ? Optional.empty() : attempt(next);
                Patience.hold(answer.isEmpty() ? PAUSE_MILLIS : 0);
            }
            if (answer.isEmpty()) {
                call.unknown();
            } else if (answer.get() instanceof Answer.Granted granted) {
                call.granted(Range.of(granted.first()));
            } else {
                throw new AssertionError("a draw was answered with " + answer.get());
            }
            Patience.hold(PAUSE_MILLIS);
        }
        return number;
    }

    private Optional<Answer> attempt(Command command) {
        List<Running> leaders = cluster.leaders();
        if (leaders.isEmpty()) {
            return Optional.empty();
        }
        Running leader = leaders.get(ThreadLocalRandom.current().nextInt(leaders.size()));
        try {
            return Optional.of(
                            leader.replica()
                                    .submit(command)
                                    .get(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS))
                    .filter(answer -> !(answer instanceof Answer.Busy));
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        stopping = true;
        threads.forEach(Patience::result);
    }
}
