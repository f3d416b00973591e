package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Entrance;
import io.nextval.server.soak.testbed.RenamedSequence;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One workload. It records its draws in the history, which the checker judges; anything else that
 * it expects, it asserts. An exception from a client counts as a violation, since the driver
 * retries for longer than any fault lasts.
 */
public interface Load {
    /** The imaginary sequence under which the history records DDL statements. */
    String DDL = "ddl";

    /** The name under which the history records the sequence whose name changes. */
    String RENAMED = "renamed";

    /** The same for the ordered sequence whose name changes. */
    String RENAMED_ORDERED = "renamed ordered";

    /** New instances of all workloads, for one cluster. */
    static List<Load> all() {
        List<Load> loads =
                new ArrayList<>(
                        List.of(
                                new StrictLoad(),
                                new MultiRowLoad(),
                                new CacheLoad(),
                                new ReserveLoad(),
                                new PipelineLoad(),
                                new BatchLoad(),
                                KeysLoad.overJdbc(),
                                KeysLoad.overPostgres(),
                                KeysLoad.overHttp(),
                                new AccountsLoad(),
                                new SeriesLoad(),
                                new RenameLoad(),
                                new OrderedLoad(),
                                new DdlLoad(),
                                new ManySequencesLoad(),
                                new FaultSequences()));
        if (Boolean.getBoolean("faults.forwarded")) {
            for (Entrance.Kind kind : Entrance.Kind.values()) {
                loads.add(new ForwardedLoad(kind));
            }
        }
        return loads;
    }

    /** The qualified names of the sequences that a name in the history stands for. */
    static List<String> namesOf(String recorded) {
        return switch (recorded) {
            case DDL -> List.of("shop.a", "shop.b");
            case RENAMED -> RenamedSequence.NAMES;
            case RENAMED_ORDERED -> RenamedSequence.ORDERED_NAMES;
            default -> List.of("public." + (recorded.contains("/") ? "codes" : recorded));
        };
    }

    /** Creates the workload's sequences before the first fault, and returns their guarantees. */
    List<SequenceRule> create(Testbed bed) throws SQLException;

    /** Its clients, each of which gets a thread. */
    List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds);

    /** Checks what is left once the faults are over and the clients have stopped. */
    default void verify(Session session) throws SQLException {}

    /** Whether it draws from each of its sequences several times a second. */
    default boolean keepsItsSequencesBusy() {
        return true;
    }
}
