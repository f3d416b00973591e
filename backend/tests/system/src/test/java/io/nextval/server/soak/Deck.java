package io.nextval.server.soak;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.Scale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Deals the episodes of one cluster. They are a pure function of the constructor's arguments: the
 * deck never sees the cluster or a clock, so a longer or faster run only gets further in the same
 * list. Each kind of fault comes once before any comes again, and one that does not fit at its turn
 * keeps its place. Used by one thread.
 */
final class Deck {
    private static final int HOLD_MILLIS_MIN = 500;
    private static final int HOLD_MILLIS_MAX = 5_000;
    private static final int STAGGER_MILLIS_MAX = 2_500;

    /** Some faults last long enough for a voter to be replaced, or a leader to be moved back. */
    private static final int LONG_HOLD_ONE_IN = 6;

    /**
     * A fault of an episode.
     *
     * @param seed for its victims and its details
     * @param delayMillis the time since the previous fault of the episode began
     */
    record Card(FaultKind kind, long seed, int delayMillis) {}

    /**
     * One or two faults that overlap.
     *
     * @param holdMillis from the last injection to the first repair
     * @param longer whether the faults last much longer if they leave a quorum
     * @param lastRepairedFirst the order of the repairs
     * @param repairGapMillis between the repairs
     */
    record Episode(
            List<Card> cards,
            int holdMillis,
            boolean longer,
            boolean lastRepairedFirst,
            int repairGapMillis) {}

    private final List<FaultKind> kinds;
    private final int firstNodes;
    private final Scale scale;
    private final Random random;
    private final List<FaultKind> undealt = new ArrayList<>();

    /** The size of the cluster after the joins and removals that were dealt. */
    private int nodes;

    Deck(List<FaultKind> kinds, int nodes, Scale scale, long seed) {
        this.kinds = List.copyOf(kinds);
        this.firstNodes = nodes;
        this.nodes = nodes;
        this.scale = scale;
        this.random = new Random(seed);
    }

    /** The next episode. It has no card if no kind fits the cluster. */
    Episode deal() {
        List<Card> cards = new ArrayList<>();
        take(kind -> true).ifPresent(kind -> cards.add(new Card(kind, random.nextLong(), 0)));
        if (!cards.isEmpty() && (random.nextBoolean() || cards.get(0).kind().needsCompany())) {
            FaultKind first = cards.get(0).kind();
            int delay = random.nextInt(STAGGER_MILLIS_MAX);
            take(kind -> kind.canFollow(first, scale))
                    .ifPresent(kind -> cards.add(new Card(kind, random.nextLong(), delay)));
        }
        return episode(cards);
    }

    /** An episode of exactly these faults. */
    Episode deal(Situation situation) {
        List<Card> cards = new ArrayList<>();
        for (FaultKind kind : situation.faults()) {
            int delay = cards.isEmpty() ? 0 : random.nextInt(STAGGER_MILLIS_MAX);
            cards.add(new Card(kind, random.nextLong(), delay));
        }
        return episode(cards);
    }

    private Episode episode(List<Card> cards) {
        nodes += cards.stream().mapToInt(card -> card.kind().growth()).sum();
        return new Episode(
                List.copyOf(cards),
                random.nextInt(HOLD_MILLIS_MIN, HOLD_MILLIS_MAX),
                random.nextInt(LONG_HOLD_ONE_IN) == 0,
                random.nextBoolean(),
                random.nextInt(STAGGER_MILLIS_MAX));
    }

    /** Whether a cluster of this size can have the fault. It stays within one of its first size. */
    boolean fits(FaultKind kind, int size) {
        return size >= kind.nodesMin()
                && Math.abs(size + kind.growth() - firstNodes) <= 1
                && size + kind.growth() <= Math.max(firstNodes, scale.nodesMax());
    }

    private Optional<FaultKind> take(Predicate<FaultKind> allowed) {
        Predicate<FaultKind> wanted = allowed.and(kind -> fits(kind, nodes));
        if (undealt.stream().noneMatch(wanted)) {
            List<FaultKind> fresh = new ArrayList<>(kinds);
            Collections.shuffle(fresh, random);
            fresh.removeAll(undealt);
            undealt.addAll(fresh);
        }
        Optional<FaultKind> kind = undealt.stream().filter(wanted).findFirst();
        kind.ifPresent(undealt::remove);
        return kind;
    }
}
