package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Drop;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.connection.Link;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Notice;
import io.nextval.wire.Retry;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Callers that ask at the same time share requests, and each gets exactly one value. */
@Timeout(60)
@Tag("thorough")
class CombiningTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Client client;

    @BeforeEach
    void connect() throws ClientException {
        client = new Client(cluster.settings(10_000));
        client.connect(System.nanoTime() + SECONDS_20);
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    private SequenceHandle sequence(String name) throws ClientException {
        String sql = "select nextval('" + name + "')";
        return client.compile("public", sql, List.of(), Deadline.after(SECONDS_20))
                .sequences()
                .get(0);
    }

    @Test
    void handsValuesOutInArrivalOrder() throws Exception {
        cluster.create("orders", 1_000);
        SequenceHandle orders = sequence("orders");
        assertThat(orders.next(SECONDS_20)).isEqualTo(1);
        cluster.node(0).pause();
        List<Future<Long>> values = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            values.add(start(() -> orders.next(SECONDS_20)));
        }
        cluster.node(0).resume();
        for (int i = 0; i < 20; i++) {
            assertThat(values.get(i).get()).isEqualTo(i + 2);
        }
        List<Next> combined = cluster.node(0).requests(Next.class);
        assertThat(combined).extracting(Next::count).containsExactly(1L, 19L);
        assertThat(combined).extracting(Next::atomic).containsOnly(false);
        assertThat(combined.get(0).ticket().call()).isLessThan(combined.get(1).ticket().call());
        assertThat(combined)
                .allMatch(next -> next.ticket().answeredBelow() == next.ticket().call());
    }

    @Test
    void givesTheWarningsOfACombinedRequestToItsFirstCaller() throws Exception {
        cluster.create("orders", 1_000);
        SequenceHandle orders = sequence("orders");
        long id = orders.nextOne(Deadline.after(SECONDS_20)).sequenceId();
        List<Notice> notices = List.of(new Notice("01NV5", "skipped"));
        Say warned = new Say(new Granted(id, 101, 3, 1, null, notices));
        cluster.node(0)
                .script(
                        request ->
                                request instanceof Next next && next.count() == 3
                                        ? warned
                                        : new Obey());
        cluster.node(0).pause();
        List<Future<Granted>> grants = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            grants.add(start(() -> orders.nextOne(Deadline.after(SECONDS_20))));
        }
        cluster.node(0).resume();

        assertThat(grants.get(1).get().first()).isEqualTo(101);
        for (int i = 0; i < 4; i++) {
            assertThat(grants.get(i).get().notices()).isEqualTo(i == 1 ? notices : List.of());
        }
    }

    @Test
    void givesTheLastValuesToTheEarliestCallersAndFailsTheOthers() throws Exception {
        cluster.create("short", 6);
        SequenceHandle sequence = sequence("short");
        sequence.next(SECONDS_20);
        cluster.node(0).pause();
        List<Future<Long>> values = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            values.add(start(() -> sequence.next(SECONDS_20)));
        }
        cluster.node(0).resume();
        for (int i = 0; i < 5; i++) {
            assertThat(values.get(i).get()).isEqualTo(i + 2);
        }
        for (int i = 5; i < 10; i++) {
            Future<Long> value = values.get(i);
            assertThatThrownBy(value::get)
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            ClientException.class,
                            e -> assertThat(e.sqlState()).isEqualTo("2200H"));
        }
        assertThatThrownBy(() -> sequence.next(SECONDS_20)).isInstanceOf(ClientException.class);
    }

    @Test
    void asksSeparatelyIfAQuotaRefusesTheCombinedRequest() throws Exception {
        cluster.create("orders", 1_000);
        SequenceHandle orders = sequence("orders");
        orders.next(SECONDS_20);
        Say refusal =
                new Say(new Failure("54000", Retry.NEVER, "would exceed its quota", "", "", 0));
        cluster.node(0)
                .script(
                        request ->
                                request instanceof Next next && next.count() > 1
                                        ? refusal
                                        : new Obey());
        cluster.node(0).pause();
        Future<Long> first = start(() -> orders.next(SECONDS_20));
        Outcome many = new Outcome(orders, 20, SECONDS_20);
        Outcome one = new Outcome(orders, 1, SECONDS_20);
        cluster.node(0).resume();

        assertThat(first.get()).isEqualTo(2);
        assertThatThrownBy(many.values::get).hasMessageContaining("quota");
        assertThat(one.values.get()).containsExactly(3);
    }

    @Test
    void sendsRequestsForSeveralValuesOnTheirOwnAndAllOrNothing() throws Exception {
        cluster.create("bulk", 10);
        SequenceHandle bulk = sequence("bulk");
        assertThat(bulk.next(7, SECONDS_20).value(6)).isEqualTo(7);
        assertThatThrownBy(() -> bulk.next(4, SECONDS_20)).hasMessageContaining("exhausted");
        assertThat(bulk.next(3, SECONDS_20).value(0)).isEqualTo(8);
        assertThat(cluster.node(0).requests(Next.class))
                .extracting(Next::atomic)
                .containsExactly(true, true);
    }

    @Test
    void losesAndDuplicatesNoValueWithManyThreads() throws Exception {
        int count = 64;
        int calls = 500;
        String[] names = {"a", "b", "c"};
        List<SequenceHandle> sequences = new ArrayList<>();
        for (String name : names) {
            cluster.create(name, Long.MAX_VALUE);
            sequences.add(sequence(name));
        }
        TreeMap<Long, Integer>[] seen = newMaps(names.length);
        List<Future<Void>> workers = new ArrayList<>();
        for (int t = 0; t < count; t++) {
            int which = t % names.length;
            workers.add(
                    threads.submit(
                            () -> {
                                long before = 0;
                                for (int i = 0; i < calls; i++) {
                                    long value = sequences.get(which).next(SECONDS_20);
                                    assertThat(value).isGreaterThan(before);
                                    before = value;
                                    synchronized (seen[which]) {
                                        seen[which].merge(value, 1, Integer::sum);
                                    }
                                }
                                return null;
                            }));
        }
        for (Future<Void> worker : workers) {
            worker.get();
        }
        for (int i = 0; i < names.length; i++) {
            assertThat(seen[i].values()).containsOnly(1);
            assertThat(seen[i].lastKey()).isEqualTo(seen[i].size());
        }
        assertThat(cluster.node(0).acceptedConnections()).isEqualTo(1);
        assertThat(cluster.executions()).isLessThan((long) count * calls);
    }

    @Test
    void keepsTheNumberOfAnInterruptedCaller() throws Exception {
        cluster.create("calm", 100);
        SequenceHandle calm = sequence("calm");
        cluster.node(0).pause();
        AtomicLong value = new AtomicLong();
        AtomicLong flag = new AtomicLong();
        Thread reader = caller(calm, value, flag);
        Awaitility.await().until(() -> isWaiting(reader));
        reader.interrupt();
        Thread parked = caller(calm, new AtomicLong(), new AtomicLong());
        Awaitility.await().until(() -> parked.getState() == Thread.State.TIMED_WAITING);
        parked.interrupt();
        parked.interrupt();
        cluster.node(0).resume();
        reader.join();
        parked.join();
        assertThat(value).hasValue(1);
        assertThat(flag).hasValue(1);
        assertThat(calm.next(SECONDS_20)).isEqualTo(3);
        assertThat(cluster.node(0).acceptedConnections()).isEqualTo(1);
    }

    @Test
    void asksByIdOnceTheNameIsResolvedAndByNameAgainAfterADrop() throws Exception {
        cluster.create("reborn", 100);
        SequenceHandle reborn = sequence("reborn");
        reborn.next(SECONDS_20);
        reborn.next(SECONDS_20);
        cluster.drop("reborn");
        cluster.create("reborn", 100);
        assertThat(reborn.next(SECONDS_20)).isEqualTo(1);
        cluster.drop("reborn");
        assertThatThrownBy(() -> reborn.next(SECONDS_20))
                .isInstanceOfSatisfying(
                        ClientException.class, e -> assertThat(e.sqlState()).isEqualTo("42P01"))
                .hasMessageContaining("\"reborn\"");
        List<Class<?>> kinds = new ArrayList<>();
        for (Frame request : cluster.node(0).requests()) {
            if (request instanceof Next || request instanceof NextByName) {
                kinds.add(request.getClass());
            }
        }
        assertThat(kinds)
                .containsExactly(
                        NextByName.class,
                        Next.class,
                        Next.class,
                        NextByName.class,
                        Next.class,
                        NextByName.class);
    }

    /**
     * Timeouts strike in every state: queued, sent by the worker, and driven by oneself or another.
     */
    @Test
    void callersThatTimeOutCostThePatientOnesNothing() throws Exception {
        cluster.create("orders", Long.MAX_VALUE);
        SequenceHandle orders = sequence("orders");
        Set<Long> values = ConcurrentHashMap.newKeySet();
        AtomicInteger unknown = new AtomicInteger();
        AtomicInteger unsent = new AtomicInteger();
        List<Future<?>> callers = new ArrayList<>();
        for (int t = 0; t < 12; t++) {
            boolean patient = t < 3;
            Random random = new Random(t);
            callers.add(
                    threads.submit(
                            () -> {
                                for (int i = 0; i < 3_000; i++) {
                                    try {
                                        assertThat(
                                                        values.add(
                                                                orders.next(
                                                                        patient
                                                                                ? SECONDS_20
                                                                                : random.nextInt(
                                                                                        500_000))))
                                                .isTrue();
                                    } catch (ClientException e) {
                                        assertThat(!patient && e.sqlState().equals("NV001"))
                                                .as("%s", e)
                                                .isTrue();
                                        (e.retry() == Retry.UNKNOWN ? unknown : unsent)
                                                .incrementAndGet();
                                    }
                                }
                            }));
        }
        for (Future<?> caller : callers) {
            caller.get();
        }

        assertThat(unsent).hasPositiveValue();
        assertThat(orders.next(SECONDS_20) - 1 - values.size())
                .as("lost values")
                .isBetween(0L, (long) unknown.get());
    }

    @Test
    void unansweredAndRefusedCallsDelayNoOthers() throws Exception {
        List<SequenceHandle> sequences = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            cluster.create("s" + i, i == 2 ? 1 : Long.MAX_VALUE);
            sequences.add(sequence("s" + i));
            sequences.get(i).next(SECONDS_20);
        }
        Set<Long> stuck = Set.of(sequences.get(0).id(), sequences.get(1).id());
        cluster.node(0)
                .script(
                        request ->
                                request instanceof Next next && stuck.contains(next.sequenceId())
                                        ? new Ignore()
                                        : new Obey());
        List<Outcome> outcomes =
                sequences.stream().map(sequence -> new Outcome(sequence, 1, SECONDS_20)).toList();

        assertThatThrownBy(outcomes.get(2).values::get).hasMessageContaining("exhausted");
        for (int i = 3; i < 8; i++) {
            assertThat(outcomes.get(i).values.get()).containsExactly(2);
            assertThat(sequences.get(i).next(SECONDS_20)).isEqualTo(3);
        }
        outcomes.get(0).draw.cancel();
        assertThatThrownBy(outcomes.get(0).values::get).hasMessageContaining("canceling");
        assertThat(outcomes.get(1).values).isNotDone();
    }

    @Test
    void aPendingDrawKeepsItsRequestIdWhenItsReplyIsLost() throws Exception {
        cluster.create("orders", 6);
        SequenceHandle orders = sequence("orders");
        orders.next(SECONDS_20);
        cluster.node(0).once(Next.class, new Drop(true));

        assertThat(new Outcome(orders, 3, SECONDS_20).values.get()).containsExactly(2, 3, 4);
        assertThat(new Outcome(orders, 3, SECONDS_20).values.get()).containsExactly(5, 6);
    }

    @Test
    void aPendingCallKeepsItsRequestIdWhenItsReplyIsLost() throws Exception {
        cluster.create("orders", 100);
        SequenceHandle orders = sequence("orders");
        orders.next(SECONDS_20);
        cluster.node(0).once(Next.class, new Drop(true));

        assertThat(orders.start(3, Deadline.after(SECONDS_20), threads).get().first()).isEqualTo(2);
        assertThat(orders.start(3, Deadline.after(SECONDS_20), threads).get().first()).isEqualTo(5);
    }

    @Test
    void aQueuedPendingDrawTimesOutOrIsWithdrawnWithoutAGap() throws Exception {
        cluster.create("orders", 100);
        SequenceHandle orders = sequence("orders");
        orders.next(SECONDS_20);
        cluster.node(0).pause();
        Future<Long> first = start(() -> orders.next(SECONDS_20));

        assertThat(new Outcome(orders, 5, SECONDS_20).draw.withdraw()).isTrue();
        assertThatThrownBy(new Outcome(orders, 5, 1_000_000).values::get)
                .hasMessageContaining(ClientException.NOTHING_DRAWN);
        cluster.node(0).resume();
        assertThat(first.get()).isEqualTo(2);
        assertThat(orders.next(SECONDS_20)).isEqualTo(3);
    }

    /** Starts a draw that no thread waits for. */
    private static final class Outcome implements DrawListener {
        final CompletableFuture<long[]> values = new CompletableFuture<>();
        final PendingDraw draw;

        Outcome(SequenceHandle sequence, int count, long timeoutNanos) {
            draw =
                    new PendingDraw(
                            sequence, count, timeoutNanos, task -> new Thread(task).start(), this);
            draw.start();
        }

        @Override
        public void take(long sequenceId, long[] drawn, List<Notice> warnings) {
            values.complete(drawn);
        }

        @Override
        public void fail(ClientException failure) {
            values.completeExceptionally(failure);
        }
    }

    private Thread caller(SequenceHandle sequence, AtomicLong value, AtomicLong flag) {
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                value.set(sequence.next(SECONDS_20));
                                flag.set(Thread.currentThread().isInterrupted() ? 1 : 0);
                            } catch (ClientException e) {
                                value.set(-1);
                            }
                        });
        thread.start();
        return thread;
    }

    /** Submits and waits until the caller waits, so that arrivals are in order. */
    private <T> Future<T> start(Callable<T> call) {
        Thread[] runner = new Thread[1];
        Future<T> future =
                threads.submit(
                        () -> {
                            runner[0] = Thread.currentThread();
                            return call.call();
                        });
        Awaitility.await()
                .pollDelay(java.time.Duration.ZERO)
                .pollInterval(java.time.Duration.ofMillis(2))
                .until(() -> runner[0] != null && isWaiting(runner[0]));
        return future;
    }

    /** Parked, or reading the socket. */
    private static boolean isWaiting(Thread thread) {
        for (StackTraceElement frame : thread.getStackTrace()) {
            if (frame.getMethodName().equals("parkNanos")
                    || frame.getClassName().equals(Link.class.getName())) {
                return true;
            }
        }
        return false;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static TreeMap<Long, Integer>[] newMaps(int count) {
        TreeMap[] maps = new TreeMap[count];
        for (int i = 0; i < count; i++) {
            maps[i] = new TreeMap<Long, Integer>();
        }
        return maps;
    }
}
