package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Drop;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Requests for different sequences are written together, but are otherwise independent. */
@Timeout(60)
class ManySequencesTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);
    private static final int CALLERS = 8;
    private static final int CALLS = 200;

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Client client = new Client(cluster.settings(30_000));

    @BeforeEach
    void connect() throws ClientException {
        client.connect(System.nanoTime() + SECONDS_20);
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    private SequenceHandle create(String name) throws ClientException {
        cluster.create(name, Long.MAX_VALUE);
        String sql = "select nextval('" + name + "')";
        return client.compile("public", sql, List.of(), Deadline.after(SECONDS_20))
                .sequences()
                .get(0);
    }

    /**
     * Starts callers that each draw from their own sequence. A future has all values of one caller.
     */
    private List<Future<List<Long>>> callers() throws ClientException {
        List<Future<List<Long>>> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            SequenceHandle sequence = create("busy" + i);
            callers.add(threads.submit(() -> draw(sequence)));
        }
        return callers;
    }

    private static List<Long> draw(SequenceHandle sequence) throws ClientException {
        List<Long> values = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            values.add(sequence.next(SECONDS_20));
        }
        return values;
    }

    private static void assertThatAllHaveTheirs(List<Future<List<Long>>> callers) throws Exception {
        for (Future<List<Long>> caller : callers) {
            List<Long> values = caller.get(40, TimeUnit.SECONDS);
            assertThat(values).hasSize(CALLS).isSorted().doesNotHaveDuplicates();
            assertThat(values).startsWith(1L).endsWith((long) CALLS);
        }
    }

    @Test
    void anUnansweredRequestDelaysNoOtherSequence() throws Exception {
        SequenceHandle silent = create("silent");
        cluster.node(0)
                .script(
                        request ->
                                request instanceof NextByName next && next.name().equals("silent")
                                        ? new Ignore()
                                        : new Obey());
        Future<Long> waiting = threads.submit(() -> silent.next(2 * SECONDS_20));
        assertThatAllHaveTheirs(callers());
        assertThat(waiting.isDone()).isFalse();
    }

    @Test
    void eachCallIsExecutedOnceAlthoughRepliesAreLostOrRedirected() throws Exception {
        AtomicInteger draws = new AtomicInteger();
        cluster.node(0)
                .script(
                        request ->
                                switch (request instanceof Next
                                        ? draws.incrementAndGet() % 200
                                        : 1) {
                                    case 0 -> new Drop(true);
                                    case 50 -> new Drop(false);
                                    case 100 ->
                                            new Say(new Redirect(RedirectReason.NOT_READY, 1, ""));
                                    case 150 -> new Say(new Redirect(RedirectReason.MOVED, 1, ""));
                                    default -> new Obey();
                                });

        assertThatAllHaveTheirs(callers());

        assertThat(cluster.executions()).isEqualTo(CALLERS * CALLS);
        assertThat(cluster.node(0).acceptedConnections()).isGreaterThan(CALLERS);
    }

    @Test
    void aDroppedSequenceFailsOnlyItsOwnCallers() throws Exception {
        SequenceHandle gone = create("gone");
        cluster.drop("gone");
        List<Future<List<Long>>> callers = callers();
        for (int i = 0; i < CALLS; i++) {
            assertThatThrownBy(() -> gone.next(SECONDS_20)).hasMessageContaining("gone");
        }
        assertThatAllHaveTheirs(callers);
    }

    @Test
    void callersThatTimeOutDoNotAffectOtherSequences() throws Exception {
        SequenceHandle hurried = create("hurried");
        List<Future<List<Long>>> callers = callers();
        long last = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                long value = hurried.next(TimeUnit.MICROSECONDS.toNanos(i));
                assertThat(value).isGreaterThan(last);
                last = value;
            } catch (ClientException late) {
                assertThat(late).hasMessageContaining("hurried");
            }
        }
        assertThatAllHaveTheirs(callers);
        assertThat(hurried.next(SECONDS_20)).isGreaterThan(last);
    }
}
