package io.nextval.server.soak.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;

/** Membership changes, made as the manual says, while other faults are in effect. */
final class MembershipFaults {
    /** Refused for now, or not finished yet: the operator repeats the statement. */
    private static final Set<String> REPEAT = Set.of("55000", "57014", "NV001");

    private static final String NO_SUCH_NODE = "42704";
    private static final long REPEAT_MILLIS = 500;

    private MembershipFaults() {}

    static Optional<Injection> join(Testbed bed, Random random) {
        List<NodeAddress> vacancies = bed.vacancies();
        if (vacancies.isEmpty() || bed.victims().unclaimed().isEmpty()) {
            return Optional.empty();
        }
        NodeProcess node = bed.startJoining(vacancies.get(random.nextInt(vacancies.size())));
        bed.victims().shield(node, true);
        return Injection.of(
                List.of(node),
                () -> {},
                () -> {
                    bed.victims().shield(node, false);
                    return awaitJoined(bed);
                });
    }

    /** Removes a running node. The cluster gets at most one node smaller than it was at first. */
    static Optional<Injection> remove(Testbed bed, Random random) {
        if (bed.vacancies().size() > 1 || bed.quorum().size() < 2) {
            return Optional.empty();
        }
        List<NodeProcess> victims = bed.victims().claim(1, random);
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        NodeProcess node = victims.get(0);
        Future<Integer> removal = Patience.inBackground(() -> removeNode(bed.url(), node.id()));
        return Injection.of(
                victims,
                () -> {},
                () -> {
                    int statements = Patience.result(removal);
                    assertThat(node.awaitExit(Testbed.RECOVERY_LIMIT))
                            .as("exit code of the removed node %s", node.id())
                            .isZero();
                    forget(bed, node);
                    return Injection.counted(statements, "statements, then the node ended");
                });
    }

    /** A node loses its disk, is removed, and joins again under its name and address. */
    static Optional<Injection> replace(Testbed bed, Random random) {
        List<NodeProcess> victims =
                bed.quorum().size() < 3 ? List.of() : bed.victims().claim(1, random);
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(replace(bed, victims.get(0)));
    }

    /** The same for a node that the caller has claimed. */
    static Injection replace(Testbed bed, NodeProcess node) {
        node.kill();
        Future<Integer> removal = Patience.inBackground(() -> removeNode(bed.url(), node.id()));
        return new Injection(
                node.id(),
                () -> {},
                () -> {
                    Patience.result(removal);
                    forget(bed, node);
                    bed.startJoining(node.address());
                    return awaitJoined(bed);
                });
    }

    private static Optional<String> awaitJoined(Testbed bed) {
        bed.awaitWhole();
        bed.quorum().resize(1);
        return Optional.of("all " + bed.quorum().size() + " nodes list it");
    }

    private static void forget(Testbed bed, NodeProcess node) {
        bed.cluster().forget(node);
        bed.victims().release(List.of(node));
        bed.quorum().resize(-1);
    }

    /** Returns how many statements it took. */
    private static int removeNode(String url, String id) throws SQLException {
        long end = System.nanoTime() + 2 * Testbed.RECOVERY_LIMIT.toNanos();
        for (int statements = 1; ; statements++) {
            try {
                Sql.execute(url, "ALTER CLUSTER REMOVE NODE " + id);
                return statements;
            } catch (SQLException e) {
                if (statements > 1 && NO_SUCH_NODE.equals(e.getSQLState())) {
                    return statements;
                } else if (!REPEAT.contains(e.getSQLState()) || System.nanoTime() - end > 0) {
                    throw e;
                }
                Patience.hold(REPEAT_MILLIS);
            }
        }
    }
}
