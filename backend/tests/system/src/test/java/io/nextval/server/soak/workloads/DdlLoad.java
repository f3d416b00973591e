package io.nextval.server.soak.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The life of a schema and its sequences. Each statement fails, or leads to a wrong number, if it
 * is executed twice or not at all.
 *
 * <p>The history has no DDL. So each statement is recorded as the next number of an imaginary
 * sequence, which puts it under a liveness bound.
 */
final class DdlLoad implements Load {
    /** The statements, each with the number that a draw after it must get, or 0 for no draw. */
    private static final List<Map.Entry<String, Integer>> LIFE =
            List.of(
                    Map.entry("CREATE SCHEMA shop", 0),
                    Map.entry("CREATE SEQUENCE shop.a", 1),
                    Map.entry("SELECT setval('shop.a', 100)", 101),
                    Map.entry("ALTER SEQUENCE shop.a INCREMENT BY 10", 111),
                    Map.entry("ALTER SEQUENCE shop.a RESTART WITH 7", 7),
                    Map.entry("CREATE SEQUENCE shop.b", 17),
                    Map.entry("DROP SEQUENCE shop.a, shop.b", 0),
                    Map.entry("CREATE SEQUENCE shop.a START 5", 5),
                    Map.entry("DROP SCHEMA shop CASCADE", 0));

    private int statements;

    @Override
    public List<SequenceRule> create(Testbed bed) {
        return List.of(SequenceRule.ascending(DDL));
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(1, bed, history, seeds, this::step);
    }

    private void step(Session session) throws SQLException {
        Map.Entry<String, Integer> step = LIFE.get(statements++ % LIFE.size());
        HistoryRecorder.Call call = session.history().invoke(DDL, 1);
        try {
            session.execute(step.getKey());
        } catch (SQLException e) {
            call.unknown(); // else the checker would report the failure as a lost number too
            throw e;
        }
        call.granted(Range.of(statements));
        if (step.getValue() != 0) {
            assertThat(session.one("SELECT nextval('shop.a')"))
                    .as("after %s", step.getKey())
                    .isEqualTo((long) step.getValue());
        }
    }
}
