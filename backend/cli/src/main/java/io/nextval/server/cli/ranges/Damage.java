package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Reading.Stored;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Finds the ranges that two databases share, and the ids that may be in both. Pure. */
record Damage(Reading reading) {
    static String outside(Holding holding, Span ids) {
        return "%s has issued the ids %s outside a range of its own, so another database may have them too"
                .formatted(holding, ids);
    }

    /** Returns a sentence for each span of ids that may have been issued twice. */
    List<String> all() {
        List<String> all = new ArrayList<>();
        for (Holding holding : reading.holdings()) {
            Long first = firstStray(holding);
            long reach = holding.reach(holding.position());
            if (first != null && first <= reach) {
                all.add(outside(holding, new Span(first, reach)));
            }
            Span range = holding.claim();
            if (range != null && isClusterBehind(holding)) {
                all.add(
                        "the cluster's sequence %s was set back, so programs may have drawn the ids %s, which are the range of %s"
                                .formatted(reading.name(), range, holding));
            }
            if (range == null || !holding.isHolder() || isCopied(holding)) {
                continue;
            }
            for (Stored ids : ahead(holding)) {
                if (!ids.site().equals(holding.member().site())) {
                    all.add(
                            "%s in %s has ids from the range of %s, so the ids %s may be in both"
                                    .formatted(
                                            ids.column(),
                                            ids.site().shown(),
                                            holding,
                                            new Span(
                                                    range.first(),
                                                    ids.within().getOrDefault(range, 0L))));
                }
            }
        }
        return all;
    }

    private boolean isClusterBehind(Holding holding) {
        RangeRecord record = holding.record();
        Reading.Issuer cluster = reading.cluster();
        return record != null
                && cluster != null
                && cluster.definition() != null
                && record.cluster().equals(cluster.clusterId())
                && record.sequence().equals(reading.name())
                && cluster.last() < record.last();
    }

    /** Returns the least id that a sequence may have issued without the right to; null for none. */
    private @Nullable Long firstStray(Holding holding) {
        Span range = holding.claim();
        long value = holding.position().value();
        if (!holding.position().called() || !holding.member().reserved().isEmpty()) {
            return null;
        } else if (range != null && holding.isHolder() && value < range.first()) {
            long start = holding.settings().start();
            return start <= value ? start : holding.settings().bounds().first();
        } else if (isStray(holding)) {
            return reading.strays().get(holding.member());
        }
        return forbidden(holding);
    }

    /** Whether none of the ids that a sequence issues are its own. */
    boolean isStray(Holding holding) {
        Span range = holding.claim();
        RangeRecord record = holding.record();
        if (holding.isHolder()) {
            return range != null && holding.position().value() < range.first();
        } else if (range == null || !holding.isInside()) {
            return record != null || reading.isLate(holding);
        } else if (record == null) {
            return isCopied(holding) || isStoredElsewhere(holding, range);
        }
        // If no other database of the files is the holder, only the address has changed.
        return isCopied(holding)
                || (!record.holder().equals(holding.member().site().holder())
                        && reading.holders().contains(record.holder()));
    }

    private boolean isStoredElsewhere(Holding holding, Span range) {
        return reading.stored().stream()
                .anyMatch(
                        ids ->
                                !ids.site().equals(holding.member().site())
                                        && ids.within().containsKey(range));
    }

    /** See {@link Plan.Move#forbidden}. */
    @Nullable Long forbidden(Holding holding) {
        Span range = holding.claim();
        if (!holding.member().reserved().isEmpty()) {
            return null;
        } else if (isStray(holding)) {
            return Sizes.plus(holding.reach(holding.position()), 1);
        }
        // Before its first switch, a sequence may use the gap, up to the first range.
        long first = range == null ? Long.MAX_VALUE : Sizes.plus(range.last(), 1);
        for (Holding other : others(holding)) {
            Span theirs = other.claim();
            if (theirs != null && range == null) {
                first = Math.min(first, theirs.first());
            } else if (theirs != null
                    && range != null
                    && other.isHolder()
                    && !other.member().site().equals(holding.member().site())) {
                first =
                        theirs.overlaps(range)
                                ? Math.min(first, Math.max(theirs.first(), range.first()))
                                : first;
            }
        }
        return first;
    }

    /** Whether another sequence may have issued, or may issue, an id that this one has left. */
    boolean isShared(Holding holding) {
        Span range = holding.claim();
        return isCopied(holding)
                || !ahead(holding).isEmpty()
                || (range != null
                        && others(holding).stream()
                                .anyMatch(other -> range.contains(other.position().value())));
    }

    private boolean isCopied(Holding holding) {
        Span range = holding.claim();
        return range != null
                && others(holding).stream()
                        .map(Holding::claim)
                        .anyMatch(theirs -> theirs != null && theirs.overlaps(range));
    }

    /** Returns the columns with an id that the sequence has yet to issue. */
    private List<Stored> ahead(Holding holding) {
        Span range = holding.claim();
        long reach = holding.reach(holding.position());
        return reading.stored().stream()
                .filter(ids -> range != null && ids.within().getOrDefault(range, reach) > reach)
                .toList();
    }

    private List<Holding> others(Holding holding) {
        return reading.holdings().stream().filter(each -> !each.equals(holding)).toList();
    }
}
