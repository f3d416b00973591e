package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Pipelines of {@code nextval} through PostgreSQL's protocol, with pgjdbc. A lost connection loses
 * their numbers.
 */
final class PipelineLoad implements Load {

    private static final String SEQUENCE = "piped";

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Sql.execute(bed.url(), "CREATE SEQUENCE " + SEQUENCE);
        return List.of(SequenceRule.ascending(SEQUENCE));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Stream.<Workload.Client>generate(
                        () ->
                                new Client(
                                        bed.postgresPorts(), history, new Random(seeds.nextLong())))
                .limit(2)
                .toList();
    }

    /** A client does not retry, so it may draw nothing for a while. */
    @Override
    public boolean keepsItsSequencesBusy() {
        return false;
    }

    private static final class Client implements Workload.Client {
        private final List<Integer> ports;
        private final PostgresEndpoint endpoint;
        private final HistoryRecorder history;
        private final Random random;

        Client(List<Integer> ports, HistoryRecorder history, Random random) {
            this.ports = ports;
            this.endpoint = new PostgresEndpoint(ports);
            this.history = history;
            this.random = random;
        }

        @Override
        public void call() throws SQLException {
            Queue<HistoryRecorder.Call> calls = new ArrayDeque<>();
            try (Statement all =
                    endpoint.connection(ports.get(random.nextInt(ports.size())))
                            .createStatement()) {
                for (int i = 2 + random.nextInt(4); i > 0; i--) {
                    calls.add(history.invoke(SEQUENCE, 1));
                }
                all.execute(("SELECT nextval('" + SEQUENCE + "');").repeat(calls.size()));
                do {
                    Range value = Sql.range(all.getResultSet(), 1);
                    calls.remove().granted(value);
                } while (all.getMoreResults());
            } catch (SQLException e) {
                calls.forEach(HistoryRecorder.Call::unknown);
                endpoint.disconnect();
                if (!PostgresEndpoint.isTransient(e)) {
                    throw e;
                }
                Patience.hold(25);
            }
        }

        @Override
        public void close() {
            endpoint.disconnect();
        }
    }
}
