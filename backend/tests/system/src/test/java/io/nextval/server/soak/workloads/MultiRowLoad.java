package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.List;
import java.util.Random;

/** Ranges of numbers from a descending sequence. */
final class MultiRowLoad implements Load {
    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Sql.execute(bed.url(), "CREATE SEQUENCE ranges INCREMENT BY -3");
        return List.of(SequenceRule.strict("ranges", -1, -3));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                2,
                bed,
                history,
                seeds,
                session -> session.next("ranges", 2 + session.random().nextInt(8)));
    }
}
