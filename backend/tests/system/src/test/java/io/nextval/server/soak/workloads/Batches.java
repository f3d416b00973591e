package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.HistoryRecorder.Call;
import io.nextval.testkit.history.Range;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends a JDBC batch, and records each of its statements as an operation that lasts as long as the
 * batch. If the batch fails, the statements that succeeded keep their numbers, and the outcome of
 * all others is unknown, because the driver may have sent them.
 */
final class Batches {
    private static final AtomicLong ORDERED = new AtomicLong();

    private Batches() {}

    static void plain(Connection connection, HistoryRecorder history, String sequence, int size)
            throws SQLException {
        try (PreparedStatement batch =
                connection.prepareStatement("SELECT nextval('" + sequence + "')")) {
            List<Call> calls = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                batch.addBatch();
                calls.add(history.invoke(sequence, 1));
            }
            execute(batch, calls);
        }
    }

    static void keyed(
            Connection connection, HistoryRecorder history, String sequence, List<String> keys)
            throws SQLException {
        try (PreparedStatement batch =
                connection.prepareStatement("SELECT number_for('" + sequence + "', ?)")) {
            List<Call> calls = new ArrayList<>();
            for (String key : keys) {
                batch.setString(1, key);
                batch.addBatch();
                calls.add(history.invoke(sequence, 1, key));
            }
            execute(batch, calls);
        }
    }

    /** Draws for keys that no other call uses, and checks that their numbers follow the batch. */
    static void inOrder(
            Connection connection,
            HistoryRecorder history,
            String sequence,
            int size,
            boolean asText)
            throws SQLException {
        String sql = asText ? "SELECT nextval('%s', key => ?)" : "SELECT number_for('%s', ?)";
        try (PreparedStatement batch = connection.prepareStatement(sql.formatted(sequence))) {
            List<Call> calls = new ArrayList<>();
            long id = ORDERED.incrementAndGet();
            for (int i = 0; i < size; i++) {
                String key = "batch " + id + " " + i;
                batch.setString(1, key);
                batch.addBatch();
                calls.add(history.invoke(sequence, 1, key));
            }
            assertThat(execute(batch, calls)).as("the numbers of a batch of new keys").isSorted();
        }
    }

    /** Returns the numbers, in the order of the statements. */
    private static List<Long> execute(Statement batch, List<Call> calls) throws SQLException {
        List<Call> open = new ArrayList<>(calls);
        try {
            List<Long> numbers = grant(batch, batch.executeBatch(), calls, open);
            assertThat(open).as("statements without a number in a batch that succeeded").isEmpty();
            return numbers;
        } catch (BatchUpdateException e) {
            grant(batch, e.getUpdateCounts(), calls, open);
            throw e;
        } finally {
            open.forEach(Call::unknown);
        }
    }

    /** Gives each statement that succeeded its number, and removes it from {@code open}. */
    private static List<Long> grant(
            Statement batch, int[] counts, List<Call> calls, List<Call> open) throws SQLException {
        List<Long> granted = new ArrayList<>();
        try (ResultSet numbers = batch.getGeneratedKeys()) {
            for (int i = 0; i < counts.length; i++) {
                if (counts[i] != Statement.EXECUTE_FAILED) {
                    assertThat(numbers.next()).as("statement %d has a number", i + 1).isTrue();
                    calls.get(i).granted(Range.of(numbers.getLong(1)));
                    open.remove(calls.get(i));
                    granted.add(numbers.getLong(1));
                }
            }
            assertThat(numbers.next()).as("more numbers than statements that succeeded").isFalse();
        }
        return granted;
    }
}
