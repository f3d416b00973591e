package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.RenamedSequence;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.SequenceRule;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Numbers, keys and accounts of the {@link RenamedSequence}. A client takes "does not exist" as a
 * definite no, and tries the other name. It also repeats a call with a key whose outcome is unknown
 * because its reply was lost during a rename.
 *
 * <p>All tries of a draw are one operation on one sequence of the history. So the checker verifies
 * the guarantees across the names, a number that was drawn despite a refusal is a gap, and a
 * sequence that has no name at all is silent.
 */
final class RenameLoad implements Load {

    private final Map<Long, String> keysOfSettled = new ConcurrentHashMap<>();
    private final AtomicLong keys = new AtomicLong();
    private @Nullable RenamedSequence sequence;

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        sequence = bed.renamed();
        Sql.execute(bed.url(), "CREATE SCHEMA archive");
        TestCluster.onceAllAreSeen(
                () -> {
                    Sql.execute(
                            bed.url(),
                            "CREATE SEQUENCE IF NOT EXISTS "
                                    + bed.renamed().name()
                                    + " WITH ACCOUNTS");
                    return true;
                });
        return List.of(SequenceRule.ascending(RENAMED));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(2, bed, history, seeds, this::step);
    }

    private void step(Session session) throws SQLException {
        String key = session.random().nextBoolean() ? "receipt " + keys.incrementAndGet() : null;
        long number = draw(session, key);
        assertThat(session.underItsName(sequence(), "settle('%s', ?)", number))
                .as("numbers settled by %d", number)
                .isOne();
        keysOfSettled.put(number, String.valueOf(key));

        String old = keysOfSettled.getOrDefault(1 + session.random().nextLong(number), "null");
        if (!old.equals("null")) {
            draw(session, old);
        }
    }

    private long draw(Session session, @Nullable String key) throws SQLException {
        HistoryRecorder.Call call = session.history().invoke(RENAMED, 1, key);
        long number;
        try {
            number =
                    key == null
                            ? session.underItsName(sequence(), "nextval('%s')")
                            : session.underItsName(sequence(), "number_for('%s', ?)", key);
        } catch (SQLException e) {
            call.unknown();
            throw e;
        }
        call.granted(Range.of(number));
        return number;
    }

    private RenamedSequence sequence() {
        return Objects.requireNonNull(sequence);
    }

    @Override
    public void verify(Session session) throws SQLException {
        Map<Long, String> stored = new HashMap<>();
        String name = sequence().name();
        try (PreparedStatement statement =
                session.connection()
                        .prepareStatement(
                                "SELECT number, key FROM nextval.numbers WHERE sequence_name = ? AND state = 'settled'")) {
            statement.setString(1, name.substring(name.indexOf('.') + 1));
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    stored.put(rows.getLong(1), String.valueOf(rows.getString(2)));
                }
            }
        }
        assertThat(stored.size())
                .as("settled accounts of %s", name)
                .isEqualTo(keysOfSettled.size());
        keysOfSettled.forEach(
                (number, key) ->
                        assertThat(stored.get(number))
                                .as("key of account %d of %s", number, name)
                                .isEqualTo(key));
    }
}
