package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Member.Site;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the cluster and the databases have said about one sequence of the cluster.
 *
 * @param cluster null if it does not answer
 * @param holders the names that all databases of the id files have in records
 * @param strays the least id that each copied or late sequence has issued itself
 * @param unread what may hold a range or ids, and could not be read
 */
record Reading(
        QualifiedName name,
        @Nullable Issuer cluster,
        List<Holding> holdings,
        List<Stored> stored,
        Set<String> holders,
        Map<Member, Long> strays,
        List<String> unread) {
    /**
     * The cluster's sequence.
     *
     * @param definition null if it does not exist
     * @param last it issues only values above this one
     * @param mark its record that it has ranges; null if it has none
     */
    record Issuer(
            String clusterId,
            @Nullable SequenceDefinition definition,
            long last,
            @Nullable RangeMark mark) {
        /** Whether it is marked, and its next value lies beyond a range. */
        boolean isPast(RangeRecord range) {
            return mark != null
                    && definition != null
                    && Sizes.plus(last, definition.increment()) > range.last();
        }

        boolean isMarked() {
            return mark != null;
        }
    }

    /**
     * The ids of a column.
     *
     * @param greatest 0 if it has none
     * @param within the greatest id within each range that it has ids from
     */
    record Stored(Site site, LocalColumn column, long greatest, Map<Span, Long> within) {}

    Reading with(List<Holding> newHoldings, Map<Member, Long> newStrays) {
        return new Reading(name, cluster, newHoldings, stored, holders, newStrays, unread);
    }

    /**
     * Returns the mark that the cluster should have. It keeps its own while something is unread.
     */
    RangeMark mark() {
        return unread.isEmpty()
                ? RangeMark.naming(
                        holdings.stream().map(each -> each.member().site().holder()).toList())
                : RangeMark.UNKNOWN;
    }

    /** Returns the greatest id that a database has, has issued, or may issue from its range. */
    long top() {
        long top = greatestStored();
        for (Holding holding : holdings) {
            Span range = holding.claim();
            top = Math.max(top, holding.reach(holding.position()));
            top = Math.max(top, range == null ? 0 : range.last());
        }
        return top;
    }

    long greatestStored() {
        return stored.stream().mapToLong(Stored::greatest).reduce(0, Math::max);
    }

    /** Whether a sequence without a record has appeared after the first switch. */
    boolean isLate(Holding holding) {
        return holding.record() == null
                && !holding.isPending()
                && holding.member().reserved().isEmpty()
                && ((cluster != null && cluster.isMarked())
                        || (holding.isNew() && holdings.size() > 1)
                        || holdings.stream().anyMatch(other -> other.record() != null));
    }
}
