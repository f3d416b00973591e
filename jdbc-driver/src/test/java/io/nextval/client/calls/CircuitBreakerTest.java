package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.calls.ScriptedNode.Step;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Next;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Register;
import io.nextval.wire.Retry;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Tests {@code failFastAfter}. A call that waits for {@code retryTimeout} fails its test. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CircuitBreakerTest {
    private static final String DRAW = "select nextval('s')";
    private static final String KEYED = "select number_for('s', ?)";
    private static final Step NO_LEADER = new Say(new Redirect(RedirectReason.NOT_LEADER, 1, ""));

    private final ScriptedCluster cluster = new ScriptedCluster(1);
    private final ScriptedNode node = cluster.node(0);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void failsCallsAndNewConnectionsUntilANodeIsReachableAgain() throws SQLException {
        try (Connection connection = connect(300)) {
            node.close();

            assertThatThrownBy(() -> run(connection, DRAW)).hasMessageContaining("failFastAfter");
            assertNotExecuted(() -> run(connection, DRAW));
            assertThatThrownBy(() -> DriverManager.getConnection(url(300)))
                    .hasFieldOrPropertyWithValue("SQLState", "08001")
                    .hasMessageContainingAll("failFastAfter=300", "127.0.0.1:" + node.port());

            node.start();
            eventually().until(() -> run(connection, DRAW));
        }
    }

    @Test
    void failsOnlyTheCallsOfTheGroupWithoutALeader() throws SQLException {
        try (Connection connection = connect(300)) {
            answerGroup(NO_LEADER, NO_LEADER);

            // This call waits for the lookup of the sequence's id, which any node can serve.
            assertThatThrownBy(() -> run(connection, KEYED)).hasMessageContaining("failFastAfter");
            eventually()
                    .untilAsserted(
                            () ->
                                    assertThatThrownBy(() -> run(connection, DRAW))
                                            .hasFieldOrPropertyWithValue("SQLState", "NV001")
                                            .hasMessageContainingAll("group 1", "quorum"));
            eventually().until(() -> run(connection, "drop schema x"));
            eventually().untilAsserted(() -> DriverManager.getConnection(url(300)).close());

            cluster.create("s", 999);
            node.script(request -> new Obey());
            eventually().until(() -> run(connection, DRAW));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DRAW, KEYED, "drop sequence other"})
    void reportsASentCallAsUnknownAndDoesNotSendTheNext(String sql) throws SQLException {
        try (Connection connection = connect(300)) {
            eventually().until(() -> run(connection, sql));
            answerGroup(new Ignore(), new Ignore());

            assertThatThrownBy(() -> run(connection, sql))
                    .hasMessageContainingAll("failFastAfter=300", "outcome unknown")
                    .hasMessageNotContaining(ClientException.NOTHING_DONE);

            // The node reads in order, so it has recorded all earlier requests after a ping.
            eventually().until(() -> connection.isValid(30));
            node.requests().clear();
            assertNotExecuted(() -> run(connection, sql));
            eventually().until(() -> connection.isValid(30));
            assertThat(node.requests())
                    .doesNotHaveAnyElementsOfTypes(Next.class, NumberFor.class, Execute.class);
        }
    }

    @Test
    void waitsForAnElectionThatIsShorterThanTheSetting() throws Exception {
        try (Connection connection = connect(50_000)) {
            answerGroup(NO_LEADER, NO_LEADER);
            Future<Boolean> draw = start(() -> run(connection, DRAW));
            eventually().until(() -> node.requests(Register.class).size() > 5);

            node.script(request -> new Obey());

            assertThat(draw.get()).isTrue();
            assertThat(cluster.last("s")).isEqualTo(2);
        }
    }

    @Test
    void closesWhenTheLeaderRefusesOnlyNewClientSessions() throws SQLException {
        try (Connection connection = connect(300)) {
            answerGroup(NO_LEADER, NO_LEADER);
            assertThatThrownBy(() -> run(connection, DRAW)).hasMessageContaining("failFastAfter");

            answerGroup(new Obey(), new Say(new Failure("53300", Retry.SAFE, "full", "", "", 0)));

            eventually().until(() -> run(connection, DRAW));
        }
    }

    @Test
    void letsOnlyOneCallerWaitForAClusterThatWasNeverReached() throws Exception {
        node.pause();
        String url = url(1) + "&connectTimeout=600000";
        Future<Connection> first =
                start(() -> DriverManager.getConnection(url + "&loginTimeout=1"));
        eventually().until(() -> node.acceptedConnections() == 1);
        Future<Connection> second = start(() -> DriverManager.getConnection(url));
        eventually().until(() -> first.isDone() && node.acceptedConnections() == 2);

        assertThatThrownBy(() -> DriverManager.getConnection(url))
                .hasMessageContaining("failFastAfter=1");

        node.resume();
        second.get().close();
    }

    /** Scripts the calls and the registrations of group 1. The catalog group stays available. */
    private void answerGroup(Step call, Step registration) {
        node.script(
                request -> {
                    if (request instanceof Register register && register.group() == 1) {
                        return registration;
                    } else if (request instanceof Execute execute && execute.group() != 0) {
                        return execute.ticket() == null ? new Ignore() : call;
                    }
                    boolean draw = request instanceof Next || request instanceof NumberFor;
                    return draw ? call : new Obey();
                });
    }

    private String url(int failFastAfterMillis) {
        return cluster.url() + "?retryTimeout=300000&failFastAfter=" + failFastAfterMillis;
    }

    private Connection connect(int failFastAfterMillis) throws SQLException {
        cluster.create("s", 999);
        Connection connection = DriverManager.getConnection(url(failFastAfterMillis));
        eventually().until(() -> run(connection, DRAW));
        return connection;
    }

    private static void assertNotExecuted(ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContainingAll("failFastAfter=300", ClientException.NOTHING_DONE)
                .hasMessageNotContaining("unknown");
    }

    /** Also retries calls to a healthy node, because a busy machine can open a short breaker. */
    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptions();
    }

    private static <T> Future<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }

    private static boolean run(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            if (sql.equals(KEYED)) {
                statement.setString(1, "key");
            }
            statement.execute();
            return true;
        }
    }
}
