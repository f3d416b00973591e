package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Many rarely used sequences, each with a start and an increment of its own. */
public final class ManySequencesLoad implements Load {
    private static final int SEQUENCES = 500;

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        List<SequenceRule> rules = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(bed.url());
                Statement statement = connection.createStatement()) {
            for (int i = 1; i <= SEQUENCES; i++) {
                statement.addBatch(
                        "CREATE SEQUENCE many_%d START %d INCREMENT %d".formatted(i, 1000 * i, i));
                rules.add(SequenceRule.strict("many_" + i, 1000L * i, i));
            }
            statement.executeBatch();
        }
        return rules;
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                1,
                bed,
                history,
                seeds,
                session -> session.next("many_" + (1 + session.random().nextInt(SEQUENCES)), 1));
    }

    @Override
    public void verify(Session session) throws SQLException {
        assertListedOnce(session.connection());
    }

    /**
     * A catalog query lists each of them exactly once, unless it warns that it shows an old state.
     */
    public static void assertListedOnce(Connection connection) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                "SELECT name FROM nextval.sequences WHERE name LIKE 'many%'")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
            if (statement.getWarnings() == null) {
                assertThat(List.of(names.size(), Set.copyOf(names).size()))
                        .as("listed sequences, and distinct ones")
                        .containsOnly(SEQUENCES);
            }
        }
    }

    @Override
    public boolean keepsItsSequencesBusy() {
        return false;
    }
}
