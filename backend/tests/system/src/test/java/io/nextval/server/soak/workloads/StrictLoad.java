package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Single numbers from strict sequences whose slots are spread evenly, so that no group can stall
 * unnoticed, wherever the slots move. Two clients race for each sequence in turn.
 */
public final class StrictLoad implements Load {
    /** One in each twelfth of the slots: a cluster of the harness has at most six groups. */
    public static final List<String> SEQUENCES = spread("strict_", 12);

    private final AtomicInteger turns = new AtomicInteger();

    /** Names with this prefix, one in each of {@code count} equal parts of the slots. */
    static List<String> spread(String prefix, int count) {
        Map<Integer, String> byPart = new TreeMap<>();
        for (int i = 0; byPart.size() < count; i++) {
            String name = prefix + i;
            byPart.putIfAbsent(Slots.of("public", name) * count / Slots.COUNT, name);
        }
        return List.copyOf(byPart.values());
    }

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        for (String sequence : SEQUENCES) {
            Sql.execute(bed.url(), "CREATE SEQUENCE " + sequence);
        }
        return SEQUENCES.stream().map(SequenceRule::ascending).toList();
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                3,
                bed,
                history,
                seeds,
                session ->
                        session.next(
                                SEQUENCES.get(turns.getAndIncrement() / 2 % SEQUENCES.size()), 1));
    }
}
