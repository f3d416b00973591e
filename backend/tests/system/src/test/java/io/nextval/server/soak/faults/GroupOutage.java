package io.nextval.server.soak.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Tally;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.Load;
import io.nextval.server.soak.workloads.StrictLoad;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Spread;
import io.nextval.testkit.Sql;
import io.nextval.wire.GroupInfo;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;

/**
 * Kills or pauses two of a group's three voters, so that the catalog and another group keep their
 * quorums, and renames a sequence of that other group into the lost one. The liveness bounds still
 * apply to the groups with a quorum, and to the sequence that is being renamed.
 */
final class GroupOutage {
    private static final String PUBLIC = "public.";
    private static final int VOTERS = 3;
    private static final int DEFAULT_REPLICAS = 5;
    private static final int GROUPS = 3;
    private static final long PAUSE_MILLIS = 50;

    /** Outlasts the liveness bound of the renamed sequence. */
    private static final Duration RENAME_LIMIT = Duration.ofSeconds(18);

    private final Testbed bed;
    private final Spread spread;
    private final List<NodeProcess> victims;
    private volatile boolean stopped;

    private GroupOutage(Testbed bed, Spread spread, List<NodeProcess> victims) {
        this.bed = bed;
        this.spread = spread;
        this.victims = victims;
    }

    /** With up to three nodes, all groups have the same voters. */
    static Optional<Injection> inject(Testbed bed, Random random) {
        List<NodeProcess> nodes = new ArrayList<>(bed.cluster().nodes());
        if (nodes.size() <= VOTERS) {
            return Optional.empty();
        }
        try {
            Spread spread = spreadTheVoters(bed);
            NodeProcess catalogLeader = bed.cluster().leaderOf(0);
            Collections.shuffle(nodes, random);
            for (int i = 0; i < nodes.size(); i++) {
                for (NodeProcess second : nodes.subList(0, i)) {
                    GroupOutage fault = new GroupOutage(bed, spread, List.of(nodes.get(i), second));
                    if (fault.splitsTheGroups(catalogLeader)) {
                        fault.moveTheRenamedSequenceToSafety();
                        return Optional.of(fault.start(random.nextBoolean()));
                    }
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot prepare the outage of a group", e);
        }
        return Optional.of(new Injection("no node", () -> restoreTheVoters(bed), Optional::empty));
    }

    /** Returns when several groups have slots and three voters each, and nothing is changing. */
    private static Spread spreadTheVoters(Testbed bed) throws SQLException {
        try (Connection connection = bed.connect()) {
            bed.slotMoves().awaitFinished();
            if (Spread.at(bed.cluster().leaderOf(0)).slotsByGroup().size() < GROUPS) {
                bed.slotMoves().setGroups(connection, GROUPS);
                bed.slotMoves().awaitFinished();
            }
        }
        Sql.execute(bed.url(), "ALTER CLUSTER SET REPLICAS " + VOTERS);
        Spread.awaitEach(
                bed.cluster(),
                spread -> {
                    assertThat(spread.topology().groups())
                            .filteredOn(group -> group.group() != 0)
                            .allMatch(group -> group.members().size() == VOTERS);
                    assertThat(votersAreFinal(bed)).as("no voter is changing").isTrue();
                });
        return Spread.at(bed.cluster().leaderOf(0));
    }

    private static boolean votersAreFinal(Testbed bed) {
        try {
            return Sql.rows(bed.url(), "SELECT * FROM nextval.actions WHERE kind = 'membership'")
                    .isEmpty();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot list the actions", e);
        }
    }

    private static void restoreTheVoters(Testbed bed) {
        try {
            Sql.execute(bed.url(), "ALTER CLUSTER SET REPLICAS " + DEFAULT_REPLICAS);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot restore the number of voters", e);
        }
    }

    private boolean hasQuorum(int number) {
        GroupInfo group =
                spread.topology().groups().stream()
                        .filter(each -> each.group() == number)
                        .findFirst()
                        .orElseThrow();
        long down = victims.stream().filter(node -> group.members().contains(node.id())).count();
        return 2 * down < group.members().size();
    }

    private boolean isServed(String name) {
        return hasQuorum(new SlotMap(spread).groupOf(name));
    }

    /**
     * The catalog's leader must survive: the rename's deadline and an election before it would
     * together exceed the liveness bound.
     */
    private boolean splitsTheGroups(NodeProcess catalogLeader) {
        return hasQuorum(0)
                && !victims.contains(catalogLeader)
                && nameInAServedGroup().isPresent()
                && nameInALostGroup().isPresent();
    }

    private void moveTheRenamedSequenceToSafety() throws SQLException {
        try (Connection connection = bed.connect()) {
            bed.renamed().leaveTheArchive(connection);
            while (!isServed(bed.renamed().name().substring(PUBLIC.length()))) {
                String name = PUBLIC + nameInAServedGroup().orElseThrow();
                boolean unused = bed.renamed().renameTo(connection, name);
            }
        }
    }

    private Optional<String> nameInAServedGroup() {
        return new SlotMap(spread).nameIn(this::hasQuorum, "vouchers_");
    }

    private Optional<String> nameInALostGroup() {
        return new SlotMap(spread).nameIn(group -> !hasQuorum(group), "vouchers_");
    }

    /**
     * Returns once the rename has ended, or has had time to silence its sequence. The workloads'
     * clients soon all wait for a lost group, so the fault has a client of its own.
     */
    private Injection start(boolean kill) {
        List<String> strict = StrictLoad.SEQUENCES.stream().filter(this::isServed).toList();
        Set<String> served = new HashSet<>(strict);
        served.add(Load.RENAMED);
        Tally before = bed.renamed().tally();
        String survivors =
                bed.cluster()
                        .url(
                                bed.cluster().nodes().stream()
                                        .filter(n -> !victims.contains(n))
                                        .toList());
        Connection operator = bed.connect(survivors);
        Connection client = bed.connect(bed.urlOfANewClient());

        bed.quorum().narrowTo(served);
        bed.victims().claim(victims);
        Injection outage =
                kill ? ProcessFaults.kill(bed, victims) : ProcessFaults.pause(bed, victims);
        long since = System.nanoTime();
        Future<Boolean> rename = Patience.inBackground(() -> rename(operator));
        Future<Integer> draws = Patience.inBackground(() -> draw(client, strict));
        Patience.within(RENAME_LIMIT, () -> !bed.renamed().tally().equals(before));
        long ended = System.nanoTime();
        Patience.within(
                RENAME_LIMIT.minusNanos(ended - since),
                () -> served.stream().allMatch(name -> bed.history().answeredSince(name, ended)));
        boolean unavailable = bed.renamed().tally().committed() == before.committed();

        return new Injection(
                outage.nodes() + (kill ? ", killed" : ", paused"),
                outage.repair(),
                () -> {
                    Optional<String> hit = outage.recovery().complete();
                    stopped = true;
                    bed.quorum().widen();
                    boolean committed = Patience.result(rename);
                    int count = Patience.result(draws);
                    restoreTheVoters(bed);
                    return hit.filter(evidence -> unavailable)
                            .map(
                                    evidence ->
                                            "%d draws from other groups; the rename was %s"
                                                    .formatted(
                                                            count, committed ? "late" : "aborted"));
                });
    }

    private boolean rename(Connection operator) throws SQLException {
        try (operator) {
            return bed.renamed().renameTo(operator, PUBLIC + nameInALostGroup().orElseThrow());
        }
    }

    private int draw(Connection client, List<String> sequences) throws SQLException {
        try (client) {
            int count = 0;
            for (; !stopped; count++) {
                Draws.next(bed, client, sequences.get(count % sequences.size()));
                Patience.hold(PAUSE_MILLIS);
            }
            return count;
        }
    }
}
