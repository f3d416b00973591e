package io.nextval.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import static java.sql.Statement.EXECUTE_FAILED;
import static java.sql.Statement.SUCCESS_NO_INFO;

import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.routing.url.RoutingErrors;
import io.nextval.wire.Failure;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Retry;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Batches of calls with a key whose outcome is unknown. */
@Timeout(60)
class KeyBatchTest {
    private static final Failure REFUSED = new Failure("54000", Retry.NEVER, "quota", "", "", 0);

    private final SqlProbe sql = new SqlProbe();

    @AfterEach
    void close() throws SQLException {
        sql.close();
    }

    /** The node refuses the key "refused", and never answers a key that starts with "silent". */
    private PreparedStatement batch(List<String> keys) throws SQLException {
        sql.cluster
                .node(0)
                .script(
                        request -> {
                            String key = request instanceof NumberFor call ? call.key() : "";
                            if (key.equals("refused")) {
                                return new Say(REFUSED);
                            }
                            return key.startsWith("silent") ? new Ignore() : new Obey();
                        });
        PreparedStatement batch = sql.connection.prepareStatement("select number_for('a', ?)");
        for (String key : keys) {
            batch.setString(1, key);
            batch.addBatch();
        }
        return batch;
    }

    private static BatchUpdateException failure(PreparedStatement batch) {
        return catchThrowableOfType(BatchUpdateException.class, batch::executeBatch);
    }

    @Test
    void aTimeoutPrevailsOverAnEarlierErrorAndKeepsLaterNumbers() throws SQLException {
        PreparedStatement batch = batch(List.of("a", "refused", "silent", "b"));
        batch.setQueryTimeout(1);
        BatchUpdateException failure = failure(batch);

        assertThat(failure.getUpdateCounts())
                .containsExactly(SUCCESS_NO_INFO, EXECUTE_FAILED, EXECUTE_FAILED, SUCCESS_NO_INFO);
        assertThat(failure.getSQLState()).isEqualTo("57014");
        assertThat((Throwable) failure)
                .hasMessageStartingWith("statement 3 of the batch: ")
                .hasMessageContaining("outcome unknown");
        assertThat((Throwable) failure.getNextException().getNextException())
                .hasMessage("statement 2 of the batch: quota");
        try (ResultSet keys = batch.getGeneratedKeys()) {
            for (long number = 1; number <= 2; number++) {
                assertThat(keys.next()).isTrue();
                assertThat(keys.getLong(1)).isEqualTo(number);
            }
            assertThat(keys.next()).isFalse();
        }
    }

    /** Waiting for each of the calls in turn would take 25 seconds. */
    @Test
    @Timeout(15)
    void aCancellationReportsEachCallInFlightAsUnknown() throws Exception {
        List<String> keys = new ArrayList<>(List.of("a"));
        for (int i = 1; i < 300; i++) {
            keys.add("silent " + i);
        }
        PreparedStatement batch = batch(keys);
        FutureTask<BatchUpdateException> running = new FutureTask<>(() -> failure(batch));
        new Thread(running, "batch").start();
        Awaitility.await().until(() -> sql.cluster.node(0).requests(NumberFor.class).size() == 257);
        batch.cancel();
        BatchUpdateException failure = running.get();

        assertThat(failure.getSQLState()).isEqualTo("57014");
        assertThat(failure.getUpdateCounts()).hasSize(300).containsOnlyOnce(SUCCESS_NO_INFO);
        List<String> chained = new ArrayList<>();
        for (SQLException e = failure.getNextException(); e != null; e = e.getNextException()) {
            chained.add(String.valueOf(e.getMessage()));
        }
        assertThat(chained).hasSize(256).allMatch(text -> text.contains("outcome unknown"));
        assertThat(sql.cluster.node(0).requests(NumberFor.class)).hasSize(257);
    }

    @ParameterizedTest
    @ValueSource(strings = {"08006", "57P03"})
    void theWrappingDriverKeepsTheCountsAndHidesConnectionErrors(String state) {
        long[] counts = {EXECUTE_FAILED, SUCCESS_NO_INFO};
        SQLException ofCluster = new BatchUpdateException("lost", state, 0, counts, null);
        ofCluster.setNextException(new SQLException("lost", state));

        SQLException wrapped = RoutingErrors.ofCluster(ofCluster);

        assertThat((Throwable) wrapped)
                .isInstanceOfSatisfying(
                        BatchUpdateException.class,
                        e -> assertThat(e.getLargeUpdateCounts()).isEqualTo(counts));
        assertThat(wrapped.getSQLState()).startsWith("NV");
        assertThat(wrapped.getNextException().getSQLState()).isEqualTo(wrapped.getSQLState());
    }
}
