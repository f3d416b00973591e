package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.RenamedSequence;
import io.nextval.server.soak.testbed.SlotMoves;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.ManySequencesLoad;
import io.nextval.server.soak.workloads.StrictLoad;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Spread;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/**
 * Slot moves and renames. Both repeat until the repair, so that other faults meet them half done.
 */
final class TransferFaults {
    private static final int GROUPS_MAX = 5;
    private static final int DEFAULT_ONE_IN = 3;

    /** Sometimes the operator asks for another number before the moves have finished. */
    private static final int IMPATIENT_ONE_IN = 4;

    private static final Duration IMPATIENCE = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration FIRST_MOVE_LIMIT = Duration.ofSeconds(4);
    private static final long POLL_MILLIS = 200;
    private static final int RENAME_PAUSE_MILLIS_MAX = 500;

    /** One turn of an operator. */
    @FunctionalInterface
    private interface Step {
        void run(Connection connection, Random random) throws SQLException;
    }

    @FunctionalInterface
    private interface CatalogQuery {
        void run(Connection connection) throws SQLException;
    }

    private final Testbed bed;
    private final SlotMoves moves;
    private final Set<String> movedSequences = ConcurrentHashMap.newKeySet();
    private final UnansweredQueries unanswered = new UnansweredQueries();
    private volatile boolean stopped;

    private TransferFaults(Testbed bed) {
        this.bed = bed;
        this.moves = bed.slotMoves();
    }

    static Optional<Injection> moveSlots(Testbed bed, Random random) {
        long seed = random.nextLong();
        return bed.slotMoves()
                .spread()
                .map(first -> new TransferFaults(bed).moveSlots(first, seed));
    }

    /** Returns after the first move, unless another fault holds the moves up. */
    private Injection moveSlots(Spread first, long seed) {
        long before = moves.tally().committed();
        Future<Integer> statements =
                repeat(seed, (connection, random) -> regroup(connection, first, random));
        if (bed.cluster().nodes().stream().noneMatch(bed.quorum()::isImpaired)) {
            Patience.within(
                    FIRST_MOVE_LIMIT,
                    () -> !look(first).topology().slots().equals(first.topology().slots()));
        }
        return new Injection(
                "any group",
                () -> stopped = true,
                () -> {
                    int count = Patience.result(statements);
                    unanswered.assertCausedByOutages(bed.quorum().spans());
                    moves.awaitFinished();
                    look(first);
                    long committed = moves.tally().committed() - before;
                    return Injection.counted(
                            movedSequences.isEmpty() ? 0 : committed,
                            "moves committed after %d statements; %d strict sequences changed their group"
                                    .formatted(count, movedSequences.size()));
                });
    }

    private void regroup(Connection connection, Spread first, Random random) throws SQLException {
        int present = look(first).slotsByGroup().size();
        int other = 1 + (present + random.nextInt(GROUPS_MAX - 1)) % GROUPS_MAX;
        boolean automatic = random.nextInt(DEFAULT_ONE_IN) == 0 && !moves.isAutomatic();
        moves.setGroups(connection, automatic ? SlotMoves.AUTOMATIC : other);
        Patience.hold(2 * POLL_MILLIS);
        ask(connection, ManySequencesLoad::assertListedOnce);
        Patience.within(
                random.nextInt(IMPATIENT_ONE_IN) == 0 ? IMPATIENCE : PATIENCE,
                () -> stopped || moves.isFinal(look(first)));
        ask(connection, moves::refresh);
    }

    /** A timeout is judged at the end, when the outages are known. */
    private void ask(Connection connection, CatalogQuery query) throws SQLException {
        long asked = System.nanoTime();
        try {
            query.run(connection);
        } catch (SQLTransientException e) {
            unanswered.add(asked, System.nanoTime(), e);
        }
    }

    /**
     * After a pause, asks where the slots are, and notes the strict sequences that have left their
     * first group.
     */
    private Spread look(Spread first) {
        Patience.hold(POLL_MILLIS);
        Spread now = moves.spread().orElse(first);
        for (String sequence : StrictLoad.SEQUENCES) {
            int slot = Slots.of("public", sequence);
            if (Slots.owner(now.topology().slots(), slot)
                    != Slots.owner(first.topology().slots(), slot)) {
                movedSequences.add(sequence);
            }
        }
        return now;
    }

    static Optional<Injection> rename(Testbed bed, Random seeds) {
        TransferFaults fault = new TransferFaults(bed);
        RenamedSequence sequence = bed.renamed();
        long before = sequence.tally().committed();
        Future<Integer> statements =
                fault.repeat(
                        seeds.nextLong(),
                        (connection, random) -> {
                            sequence.rename(connection, random);
                            bed.renamedOrdered().rename(connection, random);
                            Patience.hold(random.nextInt(RENAME_PAUSE_MILLIS_MAX));
                        });
        return Optional.of(
                new Injection(
                        "any group",
                        () -> fault.stopped = true,
                        () -> {
                            Patience.result(statements);
                            return Injection.counted(
                                    sequence.tally().committed() - before,
                                    "renames committed, and the old name refused");
                        }));
    }

    /** Takes the step at least once and until the repair; the result is how often. */
    private Future<Integer> repeat(long seed, Step step) {
        return Patience.inBackground(
                () -> {
                    Random random = new Random(seed);
                    try (Connection connection = bed.connect()) {
                        int steps = 0;
                        do {
                            step.run(connection, random);
                            steps++;
                        } while (!stopped);
                        return steps;
                    }
                });
    }
}
