package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.LeaderEvent;
import io.nextval.server.soak.testbed.LeaderEvent.Elected;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.ReplicaStates;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Spread;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;

/**
 * A leader dies while a follower replays a bulk load. The follower is restarted with a {@link
 * KeptLog}, so it has the whole log and can win the election. It counts as healthy from the moment
 * at which it accepts clients, as after any restart.
 */
final class LongReplay {
    private static final String SEQUENCE = "bulk";
    private static final int INVOICES = 200_000;
    private static final int LOADERS = 4;
    private static final int BATCH = 500;

    private static final Duration LOAD_LIMIT = Duration.ofSeconds(25);
    private static final Duration CONTACT_LIMIT = Duration.ofSeconds(10);

    /** The follower receives the entries that it has missed during its restart. */
    private static final int CATCH_UP_MILLIS_MIN = 400;

    private static final int CATCH_UP_MILLIS_MAX = 1_200;

    private final Testbed bed;
    private final int group;
    private final NodeProcess follower;

    private LongReplay(Testbed bed, int group, NodeProcess follower) {
        this.bed = bed;
        this.group = group;
        this.follower = follower;
    }

    static Optional<Injection> inject(Testbed bed, Random random) {
        List<NodeProcess> nodes = bed.cluster().nodes();
        if (bed.quorum().spare() < 1
                || bed.victims().unclaimed().size() < nodes.size()
                || nodes.stream().anyMatch(bed.quorum()::isImpaired)) {
            return Optional.empty();
        }
        Spread spread = bed.slotMoves().spread().orElseThrow();
        int group = new SlotMap(spread).groupOf(SEQUENCE);
        // A node of release 0.5.0 or older does not log how far it has applied its log.
        List<String> followers =
                spread.topology().groups().stream()
                        .filter(info -> info.group() == group)
                        .flatMap(
                                info ->
                                        info.members().stream()
                                                .filter(id -> !id.equals(info.leaderNodeId())))
                        .filter(id -> !elections(bed, id, group).isEmpty())
                        .toList();
        if (followers.isEmpty()) {
            return Optional.empty();
        }
        NodeProcess follower = bed.cluster().node(followers.get(random.nextInt(followers.size())));
        try {
            return Optional.of(new LongReplay(bed, group, follower).start(random));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Injection start(Random random) throws IOException {
        KeptLog kept =
                new KeptLog(
                        ReplicaStates.directory(follower, group),
                        Files.createTempDirectory(bed.directory(), "kept-log"));
        Future<Integer> load = Patience.inBackground(() -> load());
        while (!Patience.within(Duration.ofMillis(20), load::isDone)) {
            kept.keepSegments();
        }
        int invoices = Patience.result(load);
        bed.victims().claim(List.of(follower));
        follower.kill();
        boolean restored = kept.restore();
        int beforeStart = elections().size();
        bed.start(follower);
        ProcessFaults.awaitBack(bed, List.of(follower));
        boolean follows =
                restored && Patience.within(CONTACT_LIMIT, () -> elections().size() > beforeStart);
        Patience.hold(random.nextInt(CATCH_UP_MILLIS_MIN, CATCH_UP_MILLIS_MAX));
        List<Elected> heard = elections();
        String leader = follows ? heard.get(heard.size() - 1).leader() : follower.id();
        if (leader.equals(follower.id())) {
            return new Injection(
                    follower.id() + " restarts", () -> {}, () -> finish(Optional.empty()));
        }
        List<NodeProcess> dead = bed.victims().claim(List.of(bed.cluster().node(leader)));
        Injection death = ProcessFaults.kill(bed, dead);
        return new Injection(
                follower.id() + " replays group " + group + ", " + leader + " dies",
                death.repair(),
                () -> {
                    Optional<String> unused = death.recovery().complete();
                    List<Elected> all = elections();
                    return finish(
                            evidence(heard.get(beforeStart), all.subList(heard.size(), all.size()))
                                    .map(text -> text + " of a load of " + invoices + " invoices"));
                });
    }

    /**
     * The replay was under way if the follower, when it learned of the successor, had still not
     * applied the log with which it had started.
     *
     * @param started its first line after the restart
     * @param afterTheDeath its lines since the leader was killed
     */
    static Optional<String> evidence(Elected started, List<Elected> afterTheDeath) {
        return afterTheDeath.stream()
                .filter(line -> line.term() > started.term())
                .findFirst()
                .filter(line -> line.replays() && line.applied() < started.last())
                .map(
                        line ->
                                String.format(
                                        Locale.ROOT,
                                        "when %s was elected, %s had applied entry %,d of %,d",
                                        line.leader(),
                                        line.node(),
                                        line.applied(),
                                        line.last()));
    }

    private int load() throws SQLException {
        try (Connection connection = bed.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE SEQUENCE " + SEQUENCE + " WITH SERIES FORMAT 'B-{N}' WITH ACCOUNTS");
        }
        long end = System.nanoTime() + LOAD_LIMIT.toNanos();
        List<Future<Integer>> loaders = new ArrayList<>();
        for (int i = 0; i < LOADERS; i++) {
            String tenant = "tenant " + i;
            loaders.add(Patience.inBackground(() -> load(tenant, end)));
        }
        return loaders.stream().mapToInt(Patience::result).sum();
    }

    private int load(String tenant, long endNanos) throws SQLException {
        String sql = "SELECT nextcode('" + SEQUENCE + "', key => ?, series => ?)";
        try (Connection connection = bed.connect();
                PreparedStatement batch = connection.prepareStatement(sql)) {
            int drawn = 0;
            while (drawn < INVOICES / LOADERS && System.nanoTime() - endNanos < 0) {
                for (int i = 0; i < BATCH; i++, drawn++) {
                    batch.setString(1, tenant + ", invoice " + drawn);
                    batch.setString(2, tenant);
                    batch.addBatch();
                }
                batch.executeBatch();
            }
            return drawn;
        }
    }

    /** Frees the nodes' memory. */
    private Optional<String> finish(Optional<String> evidence) {
        try (Connection connection = bed.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP SEQUENCE " + SEQUENCE);
            return evidence;
        } catch (SQLException e) {
            throw new IllegalStateException("cannot drop the sequence of the bulk load", e);
        }
    }

    private List<Elected> elections() {
        return elections(bed, follower.id(), group);
    }

    private static List<Elected> elections(Testbed bed, String node, int group) {
        List<Elected> found = new ArrayList<>();
        for (LeaderEvent event : bed.logs().events()) {
            if (event instanceof Elected line
                    && line.node().equals(node)
                    && line.group() == group) {
                found.add(line);
            }
        }
        return found;
    }
}
