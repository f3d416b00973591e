package io.nextval.server.consensus.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

@Timeout(30)
class ProposerTest {
    private record Entry(List<Command> commands, PendingBatch batch) {}

    private static final class Request implements Proposal {
        private final Command command = new RegisterClientCommand(0, UUID.randomUUID());
        private final List<String> outcomes = Collections.synchronizedList(new ArrayList<>());

        @Override
        public Command command() {
            return command;
        }

        @Override
        public void applied(Answer answer) {
            outcomes.add("applied " + answer);
        }

        @Override
        public void notLeader() {
            outcomes.add("not leader");
        }

        @Override
        public void unknown() {
            outcomes.add("unknown");
        }

        @Override
        public void overloaded() {
            outcomes.add("overloaded");
        }
    }

    private final LinkedBlockingQueue<Entry> log = new LinkedBlockingQueue<>();
    private final ExecutorService turns = Executors.newSingleThreadExecutor();
    private final Proposer proposer =
            new Proposer(
                    turns,
                    (bytes, batch) ->
                            log.add(
                                    new Entry(
                                            BatchCodec.decode(ByteBuffer.wrap(bytes)).commands(),
                                            batch)),
                    new AppliedState(GroupState.empty(1)));

    @AfterEach
    void close() {
        proposer.close();
        turns.shutdownNow();
    }

    private Request offer() {
        Request request = new Request();
        proposer.offer(request);
        return request;
    }

    private Entry entry() throws InterruptedException {
        Entry entry = log.poll(40, TimeUnit.SECONDS);
        assertThat(entry).as("an entry reached the log").isNotNull();
        return entry;
    }

    private static List<Answer> answers(int from, int count) {
        List<Answer> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            answers.add(new Answer.Registered(from + i));
        }
        return answers;
    }

    @Test
    void sendsASingleRequestAtOnce() throws InterruptedException {
        proposer.lead(0);
        Request request = offer();
        Entry entry = entry();
        assertThat(entry.commands()).containsExactly(request.command);
        entry.batch().applied(answers(7, 1));
        assertThat(request.outcomes).containsExactly("applied Registered[registration=7]");
    }

    @Test
    void batchesRequestsInOrderWhileEntriesAreInFlight() throws InterruptedException {
        proposer.lead(0);
        List<Entry> inFlight = new ArrayList<>();
        for (int i = 0; i < Proposer.IN_FLIGHT_MAX; i++) {
            offer();
            inFlight.add(entry());
        }
        List<Request> waiting = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            waiting.add(offer());
        }
        assertThat(log).isEmpty();
        inFlight.get(0).batch().applied(answers(1, 1));
        Entry gathered = entry();
        assertThat(gathered.commands())
                .containsExactlyElementsOf(waiting.stream().map(r -> r.command).toList());
        gathered.batch().applied(answers(1_000, 100));
        for (int i = 0; i < 100; i++) {
            assertThat(waiting.get(i).outcomes)
                    .containsExactly("applied Registered[registration=" + (1_000 + i) + "]");
        }
    }

    @Test
    void refusesAtOnceWhileItDoesNotLead() {
        assertThat(offer().outcomes).containsExactly("not leader");
        assertThat(log).isEmpty();
    }

    @Test
    void refusesQueuedRequestsWhenItStopsLeading() throws InterruptedException {
        proposer.lead(0);
        for (int i = 0; i < Proposer.IN_FLIGHT_MAX; i++) {
            offer();
            entry();
        }
        Request waiting = offer();
        proposer.follow();
        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(waiting.outcomes).containsExactly("not leader"));
    }

    @Test
    void refusesQueuedRequestsWhenTheNodeCloses() throws InterruptedException {
        proposer.lead(0);
        for (int i = 0; i < Proposer.IN_FLIGHT_MAX; i++) {
            offer();
            entry();
        }
        Request waiting = offer();
        turns.shutdownNow();
        proposer.close();
        assertThat(waiting.outcomes).containsExactly("not leader");
        assertThat(offer().outcomes).containsExactly("not leader");
    }

    @Test
    void settlesABatchOnce() throws InterruptedException {
        proposer.lead(0);
        Request request = offer();
        Entry entry = entry();
        entry.batch().lost();
        entry.batch().applied(answers(1, 1));
        entry.batch().refused();
        entry.batch().lost();
        assertThat(request.outcomes).containsExactly("unknown");
    }

    @Test
    void reportsARefusalOnlyIfTheEntryIsNotInTheLog() throws InterruptedException {
        proposer.lead(0);
        Request logged = offer();
        entry().batch().lost();
        Request notLogged = offer();
        entry().batch().refused();
        assertThat(logged.outcomes).containsExactly("unknown");
        assertThat(notLogged.outcomes).containsExactly("not leader");
    }

    @Test
    void refusesRequestsOnlyWhileTheQueueIsFull() throws InterruptedException {
        proposer.lead(0);
        List<Entry> inFlight = new ArrayList<>();
        for (int i = 0; i < Proposer.IN_FLIGHT_MAX; i++) {
            offer();
            inFlight.add(entry());
        }
        for (int i = 0; i < Proposer.WAITING_MAX; i++) {
            offer();
        }
        assertThat(proposer.waiting()).isEqualTo(Proposer.WAITING_MAX);
        assertThat(offer().outcomes).containsExactly("overloaded");
        inFlight.get(0).batch().applied(answers(1, 1));
        entry();
        assertThat(offer().outcomes).isEmpty();
    }

    @Test
    void isBusyOnlyShortlyAfterManyRequestsSharedAnEntry() throws InterruptedException {
        proposer.lead(0);
        long start = System.nanoTime();
        List<Entry> inFlight = new ArrayList<>();
        for (int i = 0; i < Proposer.IN_FLIGHT_MAX; i++) {
            offer();
            inFlight.add(entry());
        }
        assertThat(proposer.isBusy(start)).isFalse();

        for (int i = 0; i < Proposer.BUSY_REQUESTS_MIN; i++) {
            offer();
        }
        inFlight.get(0).batch().applied(answers(1, 1));
        entry();

        assertThat(proposer.isBusy(start)).isTrue();
        assertThat(proposer.isBusy(System.nanoTime() + Proposer.BUSY_NANOS)).isFalse();
    }

    @Test
    void putsAdjacentRequestsIntoOneEntryOrRefusesThemAll() throws InterruptedException {
        proposer.lead(0);
        List<Entry> inFlight = new ArrayList<>();
        for (int i = 0; i < Proposer.IN_FLIGHT_MAX; i++) {
            offer();
            inFlight.add(entry());
        }
        List<Request> adjacent = Stream.generate(Request::new).limit(256).toList();
        List<Request> refused = Stream.generate(Request::new).limit(256).toList();
        // The entry has room for some of the adjacent requests, and the queue for some of the
        // others.
        Stream.generate(Request::new).limit(1_000).forEach(proposer::offer);
        proposer.offerAdjacent(adjacent);
        while (proposer.waiting() < Proposer.WAITING_MAX - 10) {
            offer();
        }
        proposer.offerAdjacent(refused);
        inFlight.forEach(entry -> entry.batch().applied(answers(0, 1)));

        assertThat(refused).allMatch(request -> request.outcomes.equals(List.of("overloaded")));
        assertThat(entry().commands()).hasSize(1_000);
        assertThat(entry().commands().subList(0, 256))
                .isEqualTo(adjacent.stream().map(Request::command).toList());
    }
}
