package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.BatchLoad;
import io.nextval.server.soak.workloads.Session;
import io.nextval.testkit.NodeProcess;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;

/** Planned changes of the leader, while a client sends one keyed batch after another. */
final class LeaderTransfers {
    private static final int BATCH_SIZE = 300;
    private static final int BATCHES_MAX = 100;
    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(6);
    private static final long PAUSE_MILLIS = 20;

    private final Testbed bed;
    private final int group;
    private volatile boolean stopped;

    private LeaderTransfers(Testbed bed) {
        this.bed = bed;
        this.group = bed.cluster().groupOf(BatchLoad.KEYED);
    }

    /** Returns after the transfer. Each node has a zone of its own, named like the node. */
    static Optional<Injection> inject(Testbed bed, Random random) {
        return new LeaderTransfers(bed).transfer(random);
    }

    private Optional<Injection> transfer(Random random) {
        Optional<NodeProcess> before = bed.cluster().findLeader(group);
        List<NodeProcess> others =
                bed.cluster().nodes().stream()
                        .filter(node -> !before.equals(Optional.of(node)))
                        .toList();
        NodeProcess target = others.get(random.nextInt(others.size()));
        long seed = random.nextLong();
        Future<Integer> sent = Patience.inBackground(() -> send(seed));
        setLeaderZone("'" + target.id() + "'");
        Patience.within(
                TRANSFER_LIMIT, () -> bed.cluster().findLeader(group).equals(Optional.of(target)));
        boolean moved =
                bed.cluster().findLeader(group).equals(Optional.of(target)) && !sent.isDone();
        stopped = true;
        setLeaderZone("DEFAULT");
        return Injection.of(
                List.of(target),
                () -> {},
                () -> {
                    int count = Patience.result(sent);
                    return Injection.counted(moved ? count : 0, "batches during the transfer");
                });
    }

    private int send(long seed) throws SQLException {
        try (Session session = new Session(bed.urlOfANewClient(), bed.history(), seed)) {
            int batches = 0;
            do {
                BatchLoad.sendInOrder(session, BATCH_SIZE);
                Patience.hold(PAUSE_MILLIS);
            } while (++batches < BATCHES_MAX && !stopped);
            return batches;
        }
    }

    private void setLeaderZone(String zone) {
        try (Connection connection = bed.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER CLUSTER SET LEADER ZONE " + zone);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot set the leader zone", e);
        }
    }
}
