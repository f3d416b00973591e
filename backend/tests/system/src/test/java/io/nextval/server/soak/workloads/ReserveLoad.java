package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Clients with a reserve of ids, which are unique, and ascend for each client. The reserves are so
 * small that most faults outlast them.
 */
final class ReserveLoad implements Load {
    private final Map<Session, Long> last = new ConcurrentHashMap<>();

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Sql.execute(bed.url(), "CREATE SEQUENCE reserved");
        return List.of(new SequenceRule("reserved", 0, 1, 1, false));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                2,
                bed.url() + "?reserveSequences=reserved&reserveMax=20",
                client -> null,
                history,
                seeds,
                session -> {
                    long id = session.next("reserved", 1);
                    assertThat(id)
                            .as("a client's next id")
                            .isGreaterThan(last.getOrDefault(session, 0L));
                    last.put(session, id);
                });
    }
}
