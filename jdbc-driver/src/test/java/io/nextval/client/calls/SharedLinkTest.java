package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.cluster.Cluster;
import io.nextval.client.cluster.RetryingCall;
import io.nextval.client.connection.Exchange;
import io.nextval.client.connection.Link;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Next;
import io.nextval.wire.Ping;
import io.nextval.wire.Redirect;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** No caller on a shared link can keep another caller from getting its response. */
@Timeout(60)
class SharedLinkTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Client client = new Client(cluster.settings(30_000));
    private SequenceHandle orders;
    private Link link;

    @BeforeEach
    void connect() throws ClientException {
        cluster.create("orders", Long.MAX_VALUE);
        client.connect(System.nanoTime() + SECONDS_20);
        String sql = "select nextval('orders')";
        orders =
                client.compile("public", sql, List.of(), Deadline.after(SECONDS_20))
                        .sequences()
                        .get(0);
        assertThat(orders.next(SECONDS_20)).isEqualTo(1);
        link = requireNonNull(orders.cluster().anyOpenLink());
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    private RetryingCall call(Frame request) {
        Cluster known = orders.cluster();
        return new RetryingCall(known, known.groupOf(orders.slot()), request);
    }

    private static boolean isAnyThreadIn(Class<?> type, String method) {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(
                        at ->
                                at.getClassName().equals(type.getName())
                                        && at.getMethodName().equals(method));
    }

    @Test
    void aLateRedirectIsNotADefiniteResponse() {
        RetryingCall call = call(new Next(1, new Ticket(99, 1, 1), 1, 1, false));
        Exchange offered = requireNonNull(call.offer());
        link.flush();
        link.await(offered, System.nanoTime() + SECONDS_20);
        assertThat(offered.reply()).isInstanceOf(Redirect.class);
        assertThat(call.giveUp()).isNull();
    }

    /** A slow machine can only lower the number of wake-ups. */
    @Test
    @Tag("thorough")
    void aThousandWaitingCallersWakeUpRarelyAndCanBeCancelled() throws Exception {
        int callers = 1_000;
        cluster.node(0).script(request -> request instanceof Next ? new Ignore() : new Obey());
        Next ignored = new Next(1, new Ticket(99, 1, 1), 1, 1, false);
        Map<Long, Deadline> deadlines = new ConcurrentHashMap<>();
        List<Future<Frame>> calls = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            calls.add(
                    threads.submit(
                            () -> {
                                Deadline deadline = Deadline.after(30 * SECONDS_20);
                                deadlines.put(Thread.currentThread().getId(), deadline);
                                return call(ignored).drive(deadline);
                            }));
        }
        await().atMost(20, TimeUnit.SECONDS)
                .until(() -> Collections.frequency(cluster.node(0).requests(), ignored) >= callers);

        long begin = System.nanoTime();
        long before = waits(deadlines.keySet());
        assertThat(call(ignored).drive(Deadline.after(TimeUnit.SECONDS.toNanos(2)))).isNull();
        long wakeUps = waits(deadlines.keySet()) - before;
        long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin);
        deadlines.values().forEach(Deadline::cancel);

        assertThat(wakeUps).isLessThan(2L * callers * seconds);
        for (Future<Frame> call : calls) {
            assertThat(call.get()).isNull();
        }
    }

    private static long waits(Set<Long> threadIds) {
        long[] ids = threadIds.stream().mapToLong(Long::longValue).toArray();
        return Arrays.stream(ManagementFactory.getThreadMXBean().getThreadInfo(ids))
                .mapToLong(ThreadInfo::getWaitedCount)
                .sum();
    }

    @Test
    void passesTheReaderRoleOnWhenTheWokenWaiterAbandonsItsExchange() throws Exception {
        cluster.node(0).script(request -> request instanceof Ping ? new Obey() : new Ignore());
        CountDownLatch asked = new CountDownLatch(1);
        Thread waiting =
                new Thread(
                        () -> {
                            LockSupport.park();
                            asked.countDown();
                        });
        waiting.start();
        await().until(() -> waiting.getState() == Thread.State.WAITING);
        Exchange patient = new Exchange(link, new GetTopology(), waiting);
        assertThat(link.start(patient, Deadline.after(SECONDS_20))).isTrue();
        Exchange givenUp = new Exchange(link, new GetTopology(), new Thread());
        assertThat(link.start(givenUp, Deadline.after(SECONDS_20))).isTrue();
        Exchange answered = new Exchange(link, new Ping(), Thread.currentThread());
        assertThat(link.start(answered, Deadline.after(SECONDS_20))).isTrue();
        link.await(answered, System.nanoTime() + SECONDS_20);
        assertThat(answered.isDone()).isTrue();
        assertThat(link.abandon(givenUp)).isTrue();
        boolean woken = asked.await(10, TimeUnit.SECONDS);
        LockSupport.unpark(waiting);
        assertThat(woken).isTrue();
    }

    @Test
    @Tag("thorough")
    void aCallEndsInTimeThoughAnotherOneIsStuckInWriting() throws Exception {
        cluster.node(0).pause();
        Exchange unread = new Exchange(link, new Ping(), Thread.currentThread());
        assertThat(link.start(unread, Deadline.after(SECONDS_20))).isTrue();
        List<Object> tenMegabytes = Collections.nCopies(160, "x".repeat(65_536));
        Execute large = new Execute(-1, null, "public", "select ?", tenMegabytes);
        Future<Boolean> writer =
                threads.submit(
                        () ->
                                link.start(
                                        new Exchange(link, large, Thread.currentThread()),
                                        Deadline.after(SECONDS_20)));
        Class<?> output = Class.forName(Link.class.getPackageName() + ".FrameOutput");
        await().until(() -> isAnyThreadIn(output, "writeGuarded"));
        long start = System.nanoTime();
        assertThatThrownBy(() -> orders.next(TimeUnit.MILLISECONDS.toNanos(300)))
                .hasMessageContaining("no number was consumed");
        assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(3));
        assertThat(writer.isDone()).isFalse();
        cluster.node(0).resume();
        assertThat(orders.next(SECONDS_20)).as("an abandoned request is not sent").isEqualTo(2);
    }

    @Test
    void anErrorInTheReaderEndsAllExchanges() {
        cluster.node(0).script(request -> request instanceof Ping ? new Obey() : new Ignore());
        Exchange failing =
                new Exchange(
                        link,
                        new Ping(),
                        reply -> {
                            throw new StackOverflowError("planted");
                        });
        assertThat(link.start(failing, Deadline.after(SECONDS_20))).isTrue();
        Exchange own = new Exchange(link, new GetTopology(), Thread.currentThread());
        assertThat(link.start(own, Deadline.after(SECONDS_20))).isTrue();
        assertThatThrownBy(() -> link.await(own, System.nanoTime() + SECONDS_20))
                .hasMessage("planted");
        assertThat(failing.isDone()).isTrue();
        assertThat(own.isDone()).isTrue();
        assertThat(link.isOpen()).isFalse();
    }
}
