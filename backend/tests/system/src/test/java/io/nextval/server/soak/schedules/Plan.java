package io.nextval.server.soak.schedules;

import static io.nextval.server.soak.wire.MessageKind.FIRST_ENTRY_OF_TERM;
import static io.nextval.server.soak.wire.MessageKind.LEADERSHIP_TRANSFER;
import static io.nextval.server.soak.wire.MessageKind.LEARNER_ENTRY;
import static io.nextval.server.soak.wire.MessageKind.SNAPSHOT_CHUNK;
import static io.nextval.server.soak.wire.MessageKind.TERM_CHECK;
import static io.nextval.server.soak.wire.MessageKind.TERM_CONFIRMATION;
import static io.nextval.server.soak.wire.MessageKind.VOTE;
import static io.nextval.server.soak.wire.MessageKind.VOTER_ENTRY;
import static io.nextval.server.soak.wire.MessageKind.VOTE_REQUEST;

import io.nextval.server.soak.wire.MessageKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * All that a seed decides about one schedule: a cluster, an operation on it, and two or three
 * points at which faults start. A list that repeats a value makes it more likely.
 *
 * @param idle whether the callers pause while the faults last
 * @param tail how many entries a leader is given right after each fault has started
 * @param compacts whether nodes take a snapshot and purge their logs before each repair
 */
record Plan(
        long seed,
        Operation operation,
        int nodes,
        List<Point> points,
        boolean idle,
        int tail,
        boolean compacts) {

    /** What happens to the cluster, at which sizes, and which messages that causes first. */
    enum Operation {
        ELECTION(List.of(3, 4, 5), VOTE_REQUEST, VOTE, FIRST_ENTRY_OF_TERM),
        TRANSFER(List.of(3, 4, 5), LEADERSHIP_TRANSFER, VOTE, TERM_CONFIRMATION),
        JOIN(List.of(2, 3, 3, 4), VOTER_ENTRY, VOTER_ENTRY, VOTER_ENTRY, LEARNER_ENTRY, TERM_CHECK),
        REMOVAL(
                List.of(3, 4, 4, 5),
                VOTER_ENTRY,
                VOTER_ENTRY,
                VOTER_ENTRY,
                LEARNER_ENTRY,
                TERM_CONFIRMATION),
        SET_REPLICAS(List.of(5), VOTER_ENTRY),
        VOTER_REPLACEMENT(List.of(4), VOTER_ENTRY),
        SNAPSHOT_INSTALLATION(List.of(3, 4), SNAPSHOT_CHUNK),
        /** The leader is cut off, and does not know it yet. */
        ISOLATION(List.of(3, 3, 4, 5), VOTE, FIRST_ENTRY_OF_TERM, SNAPSHOT_CHUNK, SNAPSHOT_CHUNK),
        /**
         * One node becomes three. Then it starts from an empty directory, or from one of before.
         */
        GROWTH(List.of(1), VOTER_ENTRY, VOTER_ENTRY, LEARNER_ENTRY),
        /** An election, during which a voter starts from an older copy of its directory. */
        OLD_DIRECTORY(List.of(3, 3, 5), VOTE_REQUEST, VOTE, FIRST_ENTRY_OF_TERM);

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<Integer> sizes;

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<MessageKind> messages;

        Operation(List<Integer> sizes, MessageKind... messages) {
            this.sizes = sizes;
            this.messages = List.of(messages);
        }
    }

    /** What happens at a message. The sender and receiver are those of that message. */
    enum Fault {
        CUT_ALL_LINKS,
        /** Two halves at random, with the sender in one and the receiver in the other. */
        PARTITION,
        CUT_THIS_LINK,
        ISOLATE_SENDER,
        ISOLATE_RECEIVER,
        KILL_SENDER,
        KILL_RECEIVER,
        PAUSE_SENDER,
        PAUSE_RECEIVER
    }

    /**
     * One fault at the n-th message of a kind, counted from the previous point.
     *
     * @param delivered whether that message still arrives
     * @param holdMillis how long the fault lasts, unless the next point ends it
     * @param overlaps whether it continues when the next point is reached
     * @param loses whether cut links lose their messages, or deliver them after the repair
     */
    record Point(
            MessageKind message,
            int n,
            boolean delivered,
            Fault fault,
            int holdMillis,
            boolean overlaps,
            boolean loses) {
        @Override
        public String toString() {
            return "%s %s %s #%d for %d ms%s%s"
                    .formatted(
                            fault,
                            delivered ? "after" : "at",
                            message,
                            n,
                            holdMillis,
                            overlaps ? ", overlapping" : "",
                            loses ? "" : ", late delivery");
        }
    }

    private static final List<Operation> OPERATIONS =
            List.of(
                    Operation.ELECTION,
                    Operation.TRANSFER,
                    Operation.JOIN,
                    Operation.JOIN,
                    Operation.JOIN,
                    Operation.REMOVAL,
                    Operation.REMOVAL,
                    Operation.SET_REPLICAS,
                    Operation.VOTER_REPLACEMENT,
                    Operation.SNAPSHOT_INSTALLATION,
                    Operation.ISOLATION,
                    Operation.ISOLATION,
                    Operation.ISOLATION,
                    Operation.GROWTH,
                    Operation.OLD_DIRECTORY);

    /** Most faults cause an election, so its messages come next most often. */
    private static final List<MessageKind> LATER_MESSAGES =
            List.of(
                    VOTE_REQUEST,
                    VOTE,
                    VOTE,
                    FIRST_ENTRY_OF_TERM,
                    FIRST_ENTRY_OF_TERM,
                    FIRST_ENTRY_OF_TERM,
                    VOTER_ENTRY,
                    VOTER_ENTRY,
                    LEARNER_ENTRY,
                    LEADERSHIP_TRANSFER,
                    TERM_CHECK,
                    TERM_CONFIRMATION);

    /** Less than an election timeout, about two, and about three. */
    private static final List<Integer> HOLD_MILLIS = List.of(200, 900, 900, 1_400);

    /**
     * Each draw causes one, so a higher count is needed to reach the later steps of an operation.
     */
    private static final int TERM_CHECKS_MAX = 12;

    static Plan of(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Operation operation = pick(OPERATIONS, random);
        List<Point> points =
                new ArrayList<>(List.of(point(pick(operation.messages, random), random)));
        for (int more = 1 + random.nextInt(2); more > 0; more--) {
            // A node that joins later cannot know that a directory is old.
            List<MessageKind> later =
                    operation == Operation.OLD_DIRECTORY ? operation.messages : LATER_MESSAGES;
            points.add(point(pick(later, random), random));
        }
        return new Plan(
                seed,
                operation,
                pick(operation.sizes, random),
                points,
                random.nextBoolean()
                        && points.stream().noneMatch(point -> needsDraws(point.message())),
                pick(List.of(0, 2, 4, 8), random),
                operation == Operation.ISOLATION || random.nextInt(3) == 0);
    }

    private static Point point(MessageKind message, Random random) {
        // Half of the faults affect the whole network.
        Fault fault =
                pick(
                        random.nextBoolean()
                                ? List.of(Fault.CUT_ALL_LINKS, Fault.PARTITION)
                                : List.of(Fault.values()),
                        random);
        return new Point(
                message,
                needsDraws(message)
                        ? 1 + random.nextInt(TERM_CHECKS_MAX)
                        : pick(List.of(1, 1, 1, 1, 2, 3), random),
                random.nextInt(3) == 0,
                fault,
                pick(HOLD_MILLIS, random),
                random.nextInt(4) == 0,
                random.nextInt(4) != 0);
    }

    private static boolean needsDraws(MessageKind message) {
        return message == TERM_CHECK || message == TERM_CONFIRMATION;
    }

    static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }
}
