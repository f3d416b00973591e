package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The sequences from which only faults draw. */
public final class FaultSequences implements Load {
    /** For copies of a client. They share a slot, and therefore the client's sessions. */
    public static final List<String> COPIED =
            IntStream.iterate(0, i -> i + 1)
                    .mapToObj(i -> "copied_" + i)
                    .filter(name -> Slots.of("public", name) == Slots.of("public", "copied_0"))
                    .limit(4)
                    .toList();

    /** For a corrupted replica. It has this name between the faults, and always in the history. */
    public static final String CORRUPTED = "corrupted";

    /** For a surge of callers. Its keys expire soon, so that the nodes' memory stays small. */
    public static final String SURGE = "surge";

    /** Copies that draw at once may lose numbers, so their sequences promise uniqueness only. */
    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        List<SequenceRule> rules = new ArrayList<>(List.of(SequenceRule.ascending(CORRUPTED)));
        COPIED.forEach(name -> rules.add(new SequenceRule(name, 0, 1, 1, false)));
        for (SequenceRule rule : rules) {
            Sql.execute(bed.url(), "CREATE SEQUENCE " + rule.sequence());
        }
        Sql.execute(bed.url(), "CREATE SEQUENCE " + SURGE + " KEEP KEYS '2 minutes'");
        rules.add(SequenceRule.ascending(SURGE));
        return rules;
    }

    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return List.of();
    }

    @Override
    public boolean keepsItsSequencesBusy() {
        return false;
    }
}
