package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ranges.Holding.Position;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What a {@link Reading} requires.
 *
 * @param damage a sentence for each span of ids that may be in two databases
 * @param findings a sentence for each thing that the command cannot do
 * @param announced the sequences that must get the note of a first switch before anything else
 * @param floor the cluster must be above it before it draws; null if it must be left alone
 * @param stripped the sequences that need the bounds of their range again
 * @param top the greatest id that is taken, and {@code limit} the greatest that fits all columns
 */
record Plan(
        List<String> damage,
        List<String> findings,
        List<Holding> announced,
        @Nullable Long floor,
        List<Move> moves,
        List<Holding> stripped,
        long top,
        long limit) {
    /** Why a sequence gets a new range. */
    enum Reason {
        NO_RECORD("it had no range"),
        TAKEOVER("its column drew from id_reserve.sql"),
        COPY("its range was given to another database"),
        NEW_ADDRESS("its database has a new address"),
        OUTSIDE("its position was outside its range"),
        SHARED("its range was also used elsewhere"),
        OTHER_ISSUER("its range came from another cluster or sequence"),
        TOO_WIDE("its range did not fit a column"),
        REQUESTED("--reserve asked for more ids"),
        HALF_USED("half of its range was used");

        private final String words;

        Reason(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /**
     * A new range for a sequence.
     *
     * @param forbidden the least id above the reading that it has no right to issue before the
     *     move; null if its ids come from the cluster
     */
    record Move(Holding holding, Reason reason, long size, @Nullable Long forbidden) {
        /** Returns the damage up to the last position before the move; null if there is none. */
        @Nullable String damageUpTo(Position last, long floor) {
            if (forbidden == null || !last.called()) {
                return null;
            }
            long first = Math.min(forbidden, Sizes.plus(floor, 1));
            long reach = holding.reach(last);
            return first <= reach ? Damage.outside(holding, new Span(first, reach)) : null;
        }
    }

    boolean changesNothing() {
        return floor == null && stripped.isEmpty();
    }
}
