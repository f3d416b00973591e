package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.IdRange;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.cli.importing.source.StoredIds;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SortedSpill;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The ids of one sequence that several sources already have. Between two databases that have a
 * column for it, the ids themselves are compared, in a temporary file. Otherwise only their ranges
 * are known. One thread.
 */
final class Overlap {
    private static final int IDS_SHOWN_MAX = 5;

    private static final Codec<Id> CODEC =
            new Codec<>() {
                @Override
                public void write(ByteBuffer out, Id id) {
                    out.putLong(id.value()).putInt(id.holder());
                }

                @Override
                public Id read(ByteBuffer in) {
                    return new Id(in.getLong(), in.getInt());
                }
            };

    private final List<Holder> holders = new ArrayList<>();
    private final BitSet overlapping = new BitSet();
    private final List<Long> first = new ArrayList<>();
    private long count;
    private final BitSet suspected = new BitSet();
    private @Nullable IdRange suspectedRange;

    /** A source that has ids of the sequence. */
    private record Holder(Share share, SourceSequence sequence, IdRange range) {}

    private record Id(long value, int holder) {}

    private Overlap() {}

    /**
     * Compares the sources that could be read.
     *
     * @param within the only ids to compare; null for all
     */
    static Overlap of(List<Share> shares, @Nullable IdRange within) throws SQLException {
        Overlap overlap = new Overlap();
        for (Share share : shares) {
            if (share.finding() instanceof SourceSequence sequence) {
                StoredIds ids = share.ids();
                IdRange range =
                        ids != null
                                ? ids.range()
                                : share.dumped() != null
                                        ? share.dumped()
                                        : IdRange.issuedBy(sequence);
                if (range != null && within != null) {
                    range = range.shared(within);
                }
                if (range != null) {
                    overlap.holders.add(new Holder(share, sequence, range));
                }
            }
        }
        try (SortedSpill<Id> ids = new SortedSpill<>(CODEC, Comparator.comparingLong(Id::value))) {
            for (int i = 0; i < overlap.holders.size(); i++) {
                overlap.collect(i, ids);
            }
            overlap.count(ids);
        }
        return overlap;
    }

    /** Reads only those ids of a source that lie in the range of another. */
    private void collect(int index, SortedSpill<Id> to) throws SQLException {
        Holder holder = holders.get(index);
        StoredIds ids = holder.share().ids();
        IdRange wanted = null;
        for (int i = 0; i < holders.size(); i++) {
            Holder other = holders.get(i);
            IdRange shared = i == index ? null : holder.range().shared(other.range());
            if (shared != null && ids != null && other.share().ids() != null) {
                wanted = shared.spanning(wanted);
            } else if (shared != null && !alternate(holder.sequence(), other.sequence())) {
                suspected.set(index);
                suspectedRange = shared.spanning(suspectedRange);
            }
        }
        if (ids != null && wanted != null) {
            ids.forEach(
                    wanted,
                    id -> {
                        // The import fails for a sequence with longer ids.
                        if (id.bitLength() < Long.SIZE) {
                            to.add(new Id(id.longValue(), index));
                        }
                    });
        }
    }

    /** Whether two sequences never meet, as one of odd and one of even numbers. */
    private static boolean alternate(SourceSequence one, SourceSequence other) {
        BigInteger step = one.increment().gcd(other.increment());
        return one.next().subtract(other.next()).mod(step).signum() != 0
                && one.start().subtract(other.start()).mod(step).signum() != 0;
    }

    /** The sort is stable, so the holders of an id come in order. */
    private void count(Iterable<Id> sorted) {
        Id previous = null;
        boolean counted = false;
        for (Id id : sorted) {
            if (previous == null || previous.value() != id.value()) {
                counted = false;
            } else if (previous.holder() != id.holder()) {
                overlapping.set(previous.holder());
                overlapping.set(id.holder());
                if (!counted && count++ < IDS_SHOWN_MAX) {
                    first.add(id.value());
                }
                counted = true;
            }
            previous = id;
        }
    }

    /** Describes the ids that several databases have; empty if there are none. */
    String found() {
        return count == 0
                ? ""
                : (count == 1 ? "1 id is" : count + " ids are")
                        + " in more than one of "
                        + origins(overlapping)
                        + " ("
                        + first.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + (count > first.size() ? ", ..." : "")
                        + ")";
    }

    /** Describes the ranges that overlap where the ids are unknown; empty if there are none. */
    String suspected() {
        IdRange range = suspectedRange;
        return range == null
                ? ""
                : "the ids from "
                        + range.least()
                        + " to "
                        + range.greatest()
                        + " may be in more than one of "
                        + origins(suspected);
    }

    private String origins(BitSet indexes) {
        return indexes.stream()
                .mapToObj(i -> holders.get(i).share().origin())
                .collect(Collectors.joining(", "));
    }
}
