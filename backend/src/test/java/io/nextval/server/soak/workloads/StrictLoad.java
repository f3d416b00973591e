package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Single numbers from one strict sequence in each group, so that no group can stall unnoticed. */
final class StrictLoad implements Load {
    private final List<String> sequences = new ArrayList<>();

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Set<Integer> covered = new HashSet<>();
        int sequencerGroups = bed.groups() - 1;
        for (int i = 0; covered.size() < sequencerGroups; i++) {
            String name = "strict_" + i;
            Sql.execute(bed.url(), "CREATE SEQUENCE " + name);
            if (covered.add(bed.cluster().groupOf(name))) {
                sequences.add(name);
            }
        }
        return sequences.stream().map(SequenceRule::ascending).toList();
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                3,
                bed,
                history,
                seeds,
                session ->
                        session.next(sequences.get(session.random().nextInt(sequences.size())), 1));
    }
}
