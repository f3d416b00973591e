package io.nextval.server.cluster.planner;

import java.util.List;

/**
 * How well a voter is suited to lead a group: the set of its {@link Flaw}s. Of two ranks, the worse
 * one has the most serious flaw in which they differ. The better rank sorts first. Immutable.
 *
 * @param bits one for each flaw; a more serious flaw has a higher bit
 */
record Rank(int bits) implements Comparable<Rank> {
    static final Rank FLAWLESS = new Rank(0);

    private static final List<Flaw> FLAWS = List.of(Flaw.values());

    /** This rank, with the flaw added if it is present. */
    Rank with(Flaw flaw, boolean present) {
        return present ? new Rank(bits | bit(flaw)) : this;
    }

    boolean has(Flaw flaw) {
        return (bits & bit(flaw)) != 0;
    }

    boolean isFlawless() {
        return bits == 0;
    }

    boolean isBetterThan(Rank other) {
        return compareTo(other) < 0;
    }

    boolean isAtLeastAsGoodAs(Rank other) {
        return compareTo(other) <= 0;
    }

    /** The most serious flaw. The rank must have one. */
    Flaw worstFlaw() {
        for (Flaw flaw : FLAWS) {
            if (has(flaw)) {
                return flaw;
            }
        }
        throw new IllegalStateException("the rank has no flaw");
    }

    /** The most serious flaw that only one of the two ranks has. The ranks must differ. */
    Flaw decidingFlaw(Rank other) {
        return new Rank(bits ^ other.bits).worstFlaw();
    }

    boolean hasUrgentFlaw() {
        return !isFlawless() && worstFlaw().isUrgent();
    }

    /**
     * Whether a leader of this rank should transfer its group to a voter of the other. Among slow
     * or partitioned nodes a transfer may fail repeatedly, so a leader with an urgent flaw does not
     * transfer for a routine one.
     */
    boolean yieldsTo(Rank target) {
        return target.isBetterThan(this) && (!hasUrgentFlaw() || decidingFlaw(target).isUrgent());
    }

    @Override
    public int compareTo(Rank other) {
        return Integer.compare(bits, other.bits);
    }

    @SuppressWarnings("EnumOrdinal") // The order of the constants is their meaning.
    private static int bit(Flaw flaw) {
        return 1 << (FLAWS.size() - 1 - flaw.ordinal());
    }
}
