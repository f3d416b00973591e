package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Many rarely used sequences, each with a start and an increment of its own. */
final class ManySequencesLoad implements Load {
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
    public boolean keepsItsSequencesBusy() {
        return false;
    }
}
