package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Sql;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.SequenceRule;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * JDBC batches of plain and of keyed draws. A keyed batch mixes new keys with old ones, and may
 * have a key twice, or one that the other client has in flight. If all its keys are new, their
 * numbers must follow its order.
 */
public final class BatchLoad implements Load {
    private static final String PLAIN = "batch_plain";
    public static final String KEYED = "batch_keyed";
    private static final int SMALL_MAX = 20;
    private static final int LARGE = 300;
    private static final int LARGE_ONE_IN = 40;

    private final AtomicLong keys = new AtomicLong();

    @Override
    public List<SequenceRule> create(Testbed bed) throws SQLException {
        Sql.execute(bed.url(), "CREATE SEQUENCE " + PLAIN);
        Sql.execute(bed.url(), "CREATE SEQUENCE " + KEYED);
        return List.of(SequenceRule.ascending(PLAIN), SequenceRule.ascending(KEYED));
    }

    /** Both have the current driver: those up to 0.5.0 repeat an interrupted batch key by key. */
    @Override
    public List<Workload.Client> clients(Testbed bed, HistoryRecorder history, Random seeds) {
        return Session.clients(2, bed.url(), client -> null, history, seeds, this::send);
    }

    private void send(Session session) throws SQLException {
        Random random = session.random();
        int size = random.nextInt(LARGE_ONE_IN) == 0 ? LARGE : random.nextInt(2, SMALL_MAX);
        if (random.nextBoolean()) {
            Batches.plain(session.connection(), session.history(), PLAIN, size);
            return;
        } else if (random.nextBoolean()) {
            sendInOrder(session, size);
            return;
        }
        List<String> batch = new ArrayList<>();
        while (batch.size() < size) {
            long key =
                    switch (random.nextInt(4)) {
                        case 0 -> random.nextLong(1 + keys.get());
                        case 1 -> Math.max(0, keys.get() - random.nextInt(SMALL_MAX));
                        default -> keys.getAndIncrement();
                    };
            batch.add(KEYED + " " + key);
        }
        Batches.keyed(session.connection(), session.history(), KEYED, batch);
    }

    /** Sends a batch of new keys, and checks the order of its numbers. */
    public static void sendInOrder(Session session, int size) throws SQLException {
        Batches.inOrder(
                session.connection(),
                session.history(),
                KEYED,
                size,
                session.random().nextBoolean());
    }
}
