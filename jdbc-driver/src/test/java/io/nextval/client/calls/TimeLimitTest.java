package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.sequences.SequenceHandle;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Calls end at their deadline, and calls with short timeouts fail over as others do. */
@Timeout(60)
@Tag("thorough")
class TimeLimitTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Client client = new Client(cluster.settings(400));

    @AfterEach
    void close() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    private SequenceHandle connect(int answerMillis) throws ClientException {
        cluster.create("orders", Long.MAX_VALUE);
        client = new Client(cluster.settings(answerMillis));
        client.connect(System.nanoTime() + SECONDS_20);
        String sql = "select nextval('orders')";
        SequenceHandle orders =
                client.compile("public", sql, List.of(), Deadline.after(SECONDS_20))
                        .sequences()
                        .get(0);
        assertThat(orders.next(SECONDS_20)).isEqualTo(1);
        return orders;
    }

    private static boolean answers(SequenceHandle sequence, int millis) {
        try {
            return sequence.next(TimeUnit.MILLISECONDS.toNanos(millis)) > 0;
        } catch (ClientException e) {
            return false;
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private void pauseAll() {
        for (int i = 0; i < 3; i++) {
            cluster.node(i).pause();
        }
    }

    @Test
    void leavesASilentNodeEvenIfEveryCallHasAShortTimeout() throws Exception {
        SequenceHandle orders = connect(400);
        cluster.node(0).pause();
        cluster.leader(1);
        await().until(() -> answers(orders, 150));
    }

    @Test
    void endsInTimeWhileItLooksForOtherNodes() throws Exception {
        SequenceHandle orders = connect(4_000);
        pauseAll();
        long start = System.nanoTime();
        assertThat(answers(orders, 2_200)).isFalse();
        assertThat(millisSince(start)).isBetween(2_200L, 3_400L);
    }

    @Test
    void noticesACancellationWhileItLooksForOtherNodes() throws Exception {
        SequenceHandle orders = connect(4_000);
        pauseAll();
        int before = cluster.node(2).acceptedConnections();
        CompletableFuture<Deadline> deadline = new CompletableFuture<>();
        Future<Long> value =
                threads.submit(
                        () -> {
                            deadline.complete(Deadline.after(SECONDS_20));
                            return orders.next(deadline.get());
                        });
        await().until(() -> cluster.node(2).acceptedConnections() > before);
        long start = System.nanoTime();
        deadline.get().cancel();
        assertThatThrownBy(value::get).hasMessageContaining("outcome unknown");
        assertThat(millisSince(start)).isLessThan(1_200);
    }
}
