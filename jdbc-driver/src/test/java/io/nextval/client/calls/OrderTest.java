package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Drop;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.sequences.SetValueRequest;
import io.nextval.client.writes.ExactlyOnceCall;
import io.nextval.wire.Retry;
import io.nextval.wire.SetValue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** A command is not executed twice, even if the client's machine was suspended during the call. */
@Timeout(60)
class OrderTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final Client client = cluster.patientClient();
    private SequenceHandle orders;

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
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    /**
     * Returns a command that began this long ago by the wall clock, but now by the monotonic clock.
     */
    private ExactlyOnceCall command(int minutesAgo) {
        long begunMillis = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(minutesAgo);
        return new ExactlyOnceCall(
                orders.cluster(), new SetValueRequest(orders, 7, true), begunMillis);
    }

    /**
     * Drops the connection instead of replying, and expires the client session before the retry.
     */
    private void forgetAfter(boolean executed) {
        cluster.node(0)
                .script(
                        request -> {
                            if (request instanceof SetValue) {
                                if (executed) {
                                    cluster.execute(cluster.node(0), request);
                                }
                                cluster.forgetRegistrations();
                                cluster.node(0).script(later -> new Obey());
                                return new Drop(false);
                            }
                            return new Obey();
                        });
    }

    @Test
    void doesNotRetryAnOldCommandAfterItsSessionExpired() {
        forgetAfter(true);
        long before = cluster.executions();
        assertThatThrownBy(() -> command(11).run(Deadline.after(SECONDS_20)))
                .isInstanceOfSatisfying(
                        ClientException.class,
                        e -> {
                            assertThat(e.sqlState()).isEqualTo("08007");
                            assertThat(e.retry()).isEqualTo(Retry.UNKNOWN);
                        })
                .hasMessageContaining("may have been executed");
        assertThat(cluster.executions()).isEqualTo(before + 1);
    }

    @Test
    void retriesARecentCommandAfterItsSessionExpired() throws Exception {
        forgetAfter(false);
        assertThat(command(0).run(Deadline.after(SECONDS_20))).isNotNull();
        assertThat(orders.next(SECONDS_20)).isEqualTo(8);
    }

    @Test
    void retriesAnOldCommandIfNoAttemptCanHaveBeenExecuted() throws Exception {
        cluster.forgetRegistrations();
        assertThat(command(11).run(Deadline.after(SECONDS_20))).isNotNull();
        assertThat(orders.next(SECONDS_20)).isEqualTo(8);
    }
}
