package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Failure;
import io.nextval.wire.Next;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Reserved;
import io.nextval.wire.Retry;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/** Callers beyond the window wait without sending anything, and are served when places are free. */
@Timeout(180)
class ManyCallersTest {
    private static final long LONG = TimeUnit.MINUTES.toNanos(3);
    private static final int IN_PROGRESS = 1_536;
    private static final int CALLERS = IN_PROGRESS + 50;

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final Client client = cluster.patientClient();
    private final List<Thread> threads = new ArrayList<>();

    @BeforeEach
    void connect() throws ClientException {
        client.connect(System.nanoTime() + LONG);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    @Tag("thorough")
    void callersBeyondTheWindowSendNothingAndBlockNoOtherSequence() throws Exception {
        SequenceHandle stuck = sequence("stuck");
        SequenceHandle healthy = sequence("healthy");
        cluster.node(0)
                .script(
                        request ->
                                request instanceof Next next && next.sequenceId() == stuck.id()
                                        ? new Ignore()
                                        : new Obey());
        List<FutureTask<Long>> calls = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            calls.add(start(() -> stuck.next(2, LONG).first()));
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> cluster.node(0).requests(Next.class).size() > IN_PROGRESS);

        assertThatThrownBy(() -> stuck.next(2, TimeUnit.MILLISECONDS.toNanos(200)))
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.retry()).isEqualTo(Retry.SAFE))
                .hasMessageContaining("queued behind earlier calls");
        assertThat(healthy.next(2, LONG).first()).isEqualTo(2);

        cluster.node(0).script(request -> new Obey());
        cluster.node(0).dropConnections();
        List<Long> firsts = new ArrayList<>();
        for (FutureTask<Long> call : calls) {
            firsts.add(call.get());
        }
        assertThat(firsts.stream().sorted().toList())
                .isEqualTo(LongStream.rangeClosed(1, CALLERS).map(i -> 2 * i).boxed().toList());
    }

    /** A slow machine can only lower the number of attempts. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRetriesInAnOutageDoNotGrowWithTheCallers(boolean redirects) throws Exception {
        int callers = 200;
        int freeAttempts = 4 * callers;
        int turns = 50;
        SequenceHandle orders = sequence("orders");
        Say refusal =
                new Say(
                        redirects
                                ? new Redirect(RedirectReason.NOT_LEADER, 1, "")
                                : new Failure("57P03", Retry.SAFE, "no leader", "", "", 0));
        AtomicInteger attempts = new AtomicInteger();
        cluster.node(0)
                .script(
                        request ->
                                request instanceof Next && attempts.incrementAndGet() > 0
                                        ? refusal
                                        : new Obey());
        long begin = System.nanoTime();
        List<FutureTask<Long>> calls = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            calls.add(start(() -> orders.next(2, LONG).first()));
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> attempts.get() > freeAttempts + turns);

        int paced = attempts.get() - freeAttempts;
        long intervals = (System.nanoTime() - begin) / TimeUnit.MILLISECONDS.toNanos(20);
        assertThat((long) paced).isLessThanOrEqualTo(intervals + 1);

        cluster.node(0).script(request -> new Obey());
        for (FutureTask<Long> call : calls) {
            assertThat(call.get()).isEven();
        }
        assertThat(cluster.last("orders")).isEqualTo(2L * callers + 1);
    }

    @Test
    void callersThatWaitForABlockGetItsValuesInArrivalOrder() throws Exception {
        SequenceHandle cached = sequence("cached");
        cached.granted(new Reserved(cached.id(), 1, 1, 1, 10_000, 100));
        cluster.node(0).pause();
        List<FutureTask<Long>> calls = new ArrayList<>();
        FutureTask<Long> reserver = start(() -> cached.next(LONG));
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () ->
                                Arrays.stream(threads.get(0).getStackTrace())
                                        .anyMatch(
                                                frame -> frame.getMethodName().equals("reserve")));
        for (int i = 0; i < 50; i++) {
            calls.add(start(() -> cached.next(LONG)));
            Thread last = threads.get(threads.size() - 1);
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> last.getState() == Thread.State.TIMED_WAITING);
        }
        cluster.node(0).resume();
        assertThat(reserver.get()).isEqualTo(2);
        for (int i = 0; i < calls.size(); i++) {
            assertThat(calls.get(i).get()).isEqualTo(i + 3);
        }
    }

    private SequenceHandle sequence(String name) throws ClientException {
        cluster.create(name, 1_000_000);
        String sql = "select nextval('" + name + "')";
        SequenceHandle handle =
                client.compile("public", sql, List.of(), Deadline.after(LONG)).sequences().get(0);
        assertThat(handle.next(LONG)).isEqualTo(1);
        return handle;
    }

    private FutureTask<Long> start(Callable<Long> call) {
        FutureTask<Long> task = new FutureTask<>(call);
        Thread thread = new Thread(null, task, "caller", 256 << 10);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
        return task;
    }
}
