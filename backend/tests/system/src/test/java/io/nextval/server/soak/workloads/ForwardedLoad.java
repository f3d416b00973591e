package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Entrance;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that reach the cluster only through an {@link Entrance}, so a node must forward their
 * calls to the leaders. No other client draws from their strict sequences: a call that is executed
 * twice leaves a gap, and one that is not forwarded leaves a silence.
 */
public final class ForwardedLoad implements Load {
    /** The names of its sequences begin with this. */
    public static final String PREFIX = "forwarded_";

    private static final int CLIENTS = 2;

    private final Entrance.Kind kind;
    private final List<String> sequences;
    private final AtomicInteger turns = new AtomicInteger();

    public ForwardedLoad(Entrance.Kind kind) {
        this.kind = kind;
        this.sequences = StrictLoad.spread(PREFIX + kind.name().toLowerCase(Locale.ROOT) + "_", 4);
    }

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        for (String sequence : sequences) {
            Sql.execute(bed.url(), "CREATE SEQUENCE " + sequence);
        }
        return sequences.stream().map(SequenceRule::ascending).toList();
    }

    /** They have this version's driver, also in a mixed cluster. */
    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(
                CLIENTS, bed.openEntrance(kind).url(), client -> null, history, seeds, this::step);
    }

    private void step(Session session) throws SQLException {
        int turn = turns.getAndIncrement();
        String sequence = sequences.get(turn / CLIENTS % sequences.size());
        if (session.random().nextBoolean()) {
            session.next(sequence, 1);
        } else {
            session.numberFor(sequence, sequence + " " + turn);
        }
    }
}
