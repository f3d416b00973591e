package io.nextval.server.soak.faults;

import static io.nextval.server.soak.workloads.FaultSequences.CORRUPTED;

import io.nextval.server.soak.testbed.Alarms;
import io.nextval.server.soak.testbed.FaultyMemory;
import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.RenamedSequence;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.history.Violation;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/**
 * Sets a sequence back in the memory of one node, and then renames and dumps it while slots move.
 * The node is usually the catalog's leader, which copies the state for renames and moves. In the
 * end it is replaced, as the manual says.
 *
 * <p>Until a comparison has marked the replica, nothing keeps it from leading its group or from
 * answering a query. So the sequence is drawn from only before the corruption and after the
 * replacement, and only dumps after the mark are judged. A wrong position that has reached the
 * other nodes shows as a duplicate in the history.
 */
final class CorruptedReplica {
    private static final int ANY_NODE_ONE_IN = 4;
    private static final int DRAWS = 3;
    private static final Duration MARK_LIMIT = Duration.ofSeconds(40);
    private static final Duration REPEAT = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 200;
    private static final Pattern DUMPED =
            Pattern.compile("CREATE SEQUENCE \\S*" + CORRUPTED + "[^;]* START WITH (\\d+)\\D");

    private final Testbed bed;
    private final NodeProcess victim;
    private String name = CORRUPTED;
    private long issued;
    private int renames;
    private int dumps;

    private CorruptedReplica(Testbed bed, NodeProcess victim) {
        this.bed = bed;
        this.victim = victim;
    }

    /** Needs two other voters that agree. */
    static Optional<Injection> inject(Testbed bed, Random random) {
        List<NodeProcess> nodes = bed.cluster().nodes();
        if (nodes.size() < 3) {
            return Optional.empty();
        }
        NodeProcess victim =
                random.nextInt(ANY_NODE_ONE_IN) == 0
                        ? nodes.get(random.nextInt(nodes.size()))
                        : bed.cluster().leaderOf(0);
        List<String> alarms = bed.alarms().unexpected();
        CorruptedReplica fault = new CorruptedReplica(bed, victim);
        List<NodeProcess> victims = bed.victims().claim(List.of(victim));
        Future<Boolean> marked = Patience.inBackground(fault::run);
        return Injection.of(
                victims,
                () -> Patience.result(marked),
                () -> fault.recover(Patience.result(marked), alarms));
    }

    /**
     * Returns whether the node has marked its replica. The first rename comes before any comparison
     * can have noticed, because a marked node soon gives up the catalog.
     */
    private boolean run() throws SQLException, IOException {
        try (Connection connection = bed.connect()) {
            for (int i = 0; i < DRAWS; i++) {
                issued = Draws.next(bed, connection, CORRUPTED);
            }
            corrupt();
            renameIntoAnotherGroup(connection);
            if (!corruptUntilMarked()) {
                return false;
            }
            dump(bed.cluster().url(List.of(victim)));
            renameIntoAnotherGroup(connection);
            dump(bed.url());
            return true;
        }
    }

    /** A move from a healthy replica replaces the wrong position, so this sets it back again. */
    private boolean corruptUntilMarked() throws IOException {
        long end = System.nanoTime() + MARK_LIMIT.toNanos();
        boolean marked = isMarkedOrStopped();
        while (!marked && System.nanoTime() - end < 0) {
            corrupt();
            marked = Patience.within(REPEAT, this::isMarkedOrStopped);
        }
        return marked;
    }

    /** Only the mark of the group that has the sequence now covers its position. */
    private boolean isMarkedOrStopped() {
        Patience.hold(POLL_MILLIS);
        return victim.alive()
                ? Alarms.isMarked(victim, slots().groupOf(name))
                : Alarms.isMarked(victim);
    }

    private SlotMap slots() {
        return new SlotMap(bed.slotMoves().spread().orElseThrow());
    }

    private void corrupt() throws IOException {
        try {
            FaultyMemory.setBack(victim, name, bed.directory());
        } catch (IOException e) {
            if (!Alarms.isMarked(victim)) { // A marked node may have stopped.
                throw e;
            }
        }
    }

    private void renameIntoAnotherGroup(Connection connection) throws SQLException {
        SlotMap slots = slots();
        int source = slots.groupOf(name);
        Optional<String> other = slots.nameIn(group -> group != source, CORRUPTED + "_");
        if (other.isPresent() && rename(connection, other.get())) {
            renames++;
        }
    }

    private boolean rename(Connection connection, String to) throws SQLException {
        boolean committed =
                RenamedSequence.commits(connection, "ALTER SEQUENCE " + name + " RENAME TO " + to);
        name = committed ? to : name;
        return committed;
    }

    /** A dump may fail, but it must not contain a wrong position. */
    private void dump(String url) {
        PartialDump script = new PartialDump(DUMPED);
        try (Connection connection = DriverManager.getConnection(url + "?retryTimeout=20000")) {
            script.take(connection);
        } catch (SQLException | IOException e) {
            System.out.println("a dump beside the marked replica failed: " + e);
            return;
        }
        dumps++;
        String next = script.match().orElse("no number");
        if (!next.equals(Long.toString(issued + 1))) {
            bed.observe(
                    Violation.Kind.WRONG_ANSWER,
                    "after %s was marked, a dump continues %s with %s although it has issued %d"
                            .formatted(victim.id(), name, next, issued));
        }
    }

    private Optional<String> recover(boolean marked, List<String> earlierAlarms) {
        if (!marked || !Alarms.isMarked(victim)) {
            bed.observe(
                    Violation.Kind.DIVERGED,
                    victim.id() + (marked ? " has lost its mark" : " has not marked its replica"));
        }
        String end = victim.alive() ? "was stopped" : "stopped itself";
        Optional<String> replaced = MembershipFaults.replace(bed, victim).recovery().complete();
        bed.alarms().expectAllBut(earlierAlarms);
        try (Connection connection = bed.connect()) {
            while (!name.equals(CORRUPTED)) {
                boolean unused = rename(connection, CORRUPTED);
            }
            Draws.next(bed, connection, CORRUPTED);
        } catch (SQLException e) {
            throw new IllegalStateException("the sequence does not serve after the replacement", e);
        }
        return replaced.map(
                joined ->
                        "marked, %d renames and %d dumps; the node %s and was replaced"
                                .formatted(renames, dumps, end));
    }
}
