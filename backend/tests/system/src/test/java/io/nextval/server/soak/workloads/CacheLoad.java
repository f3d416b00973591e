package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.List;
import java.util.Random;

/** A sequence with CACHE, which promises uniqueness only. Large draws keep using up the blocks. */
final class CacheLoad implements Load {
    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Sql.execute(bed.url(), "CREATE SEQUENCE cached CACHE 2");
        return List.of(new SequenceRule("cached", 0, 1, 1, false));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                2,
                bed,
                history,
                seeds,
                session ->
                        session.next(
                                "cached",
                                session.random().nextBoolean()
                                        ? 1 + session.random().nextInt(2)
                                        : 100));
    }
}
