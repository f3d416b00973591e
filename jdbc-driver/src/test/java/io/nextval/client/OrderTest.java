package io.nextval.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.client.ScriptedNode.Drop;
import io.nextval.client.ScriptedNode.Obey;
import io.nextval.wire.Retry;
import io.nextval.wire.SetValue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** What must not be done twice is not, even if the client's machine was suspended meanwhile. */
@Timeout(60)
class OrderTest {
    private static final long SECONDS_20 = TimeUnit.SECONDS.toNanos(20);

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final Client client = new Client(cluster.settings(400));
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

    /** An order that was given so long ago by the wall clock, and only now by the other one. */
    private ExactlyOnceCall order(int minutesAgo) {
        long begunMillis = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(minutesAgo);
        return new ExactlyOnceCall(
                orders.cluster(), new SetValueRequest(orders, 7, true), begunMillis);
    }

    /** The order's reply is lost with the connection, and when it is sent again it is forgotten. */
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
    void isNotRepeatedWhenTheGroupMayHaveForgottenThatItWasDone() {
        forgetAfter(true);
        long before = cluster.executions();
        assertThatThrownBy(() -> order(11).run(Deadline.after(SECONDS_20)))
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
    void isRepeatedWhenTheGroupCanNotHaveForgottenItSoSoon() throws Exception {
        forgetAfter(false);
        assertThat(order(0).run(Deadline.after(SECONDS_20))).isNotNull();
        assertThat(orders.next(SECONDS_20)).isEqualTo(8);
    }

    @Test
    void isSentAnewHoweverLateWhenNoAttemptCanHaveBeenExecuted() throws Exception {
        cluster.forgetRegistrations();
        assertThat(order(11).run(Deadline.after(SECONDS_20))).isNotNull();
        assertThat(orders.next(SECONDS_20)).isEqualTo(8);
    }
}
