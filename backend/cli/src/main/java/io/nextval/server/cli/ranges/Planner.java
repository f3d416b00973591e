package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.ColumnRange;
import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ranges.Plan.Move;
import io.nextval.server.cli.ranges.Plan.Reason;
import io.nextval.server.cli.ranges.Reading.Issuer;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.Strictness;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides what a {@link Reading} requires. Pure. */
final class Planner {
    /*
     * A new range is safe if the cluster is above every range and id of every database. If all
     * were read, the floor ensures that. If one was not, only the cluster can know its range. It
     * does if it has issued a range that is visible, and is behind none: before that draw it was
     * put above all databases, and it only moves forward. Without that evidence, the cluster is
     * left exactly as it is, because a partial floor would pass for the evidence in the next run.
     */

    private final Reading reading;
    private final Damage damage;
    private final long requested;
    private final boolean isService;
    private final List<RangeRecord> records;
    private final ColumnRange narrowest;
    private final long limit;
    private final List<String> findings = new ArrayList<>();

    private Planner(Reading reading, long requested, boolean isService) {
        this.isService = isService;
        this.reading = reading;
        this.damage = new Damage(reading);
        this.requested = requested;
        this.records =
                reading.holdings().stream().map(Holding::record).filter(Objects::nonNull).toList();
        this.narrowest = narrowest(reading);
        this.limit = narrowest.greatest().min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }

    /**
     * Returns the plan for a reading.
     *
     * @param requested how many ids each database must have left; 0 for no request
     * @param isService whether the next round follows by itself
     */
    static Plan plan(Reading reading, long requested, boolean isService) {
        return new Planner(reading, requested, isService).plan();
    }

    private Plan plan() {
        Map<Holding, Reason> due = new LinkedHashMap<>();
        List<Holding> stripped = new ArrayList<>();
        for (Holding holding : reading.holdings()) {
            String refusal = refusal(holding);
            if (refusal != null) {
                findings.add(holding + " cannot have a range: " + refusal);
                continue;
            }
            Reason reason = reason(holding);
            if (reason == Reason.NEW_ADDRESS && isContested(holding)) {
                findings.add(
                        holding
                                + " has got its range through another address within the last hour; use the same addresses in every id file, and run the command once without --watch");
            } else if (reason != null) {
                due.put(holding, reason);
            }
            if (holding.isHolder() && holding.isInside() && !holding.isConfined()) {
                stripped.add(holding);
            }
        }
        Issuer cluster = reading.cluster();
        long top = Math.max(reading.top(), cluster == null ? 0 : cluster.last());
        List<Move> moves = new ArrayList<>();
        Long floor = null;
        if (!due.isEmpty()
                || (cluster != null
                        && !records.isEmpty()
                        && (!isTrusted(cluster) || isMarkOutdated(cluster)))) {
            String obstacle = obstacle(cluster);
            if (obstacle != null) {
                findings.add("no range of " + reading.name() + " can be given: " + obstacle);
            } else if (!records.isEmpty() || findings.isEmpty()) {
                floor = size(due, top, moves);
            }
        }
        List<Holding> announced =
                moves.stream()
                        .map(Move::holding)
                        .filter(each -> each.record() == null && each.member().reserved().isEmpty())
                        .filter(each -> !each.isPending() && !reading.isLate(each))
                        .toList();
        return new Plan(damage.all(), findings, announced, floor, moves, stripped, top, limit);
    }

    private @Nullable String refusal(Holding holding) {
        Member member = holding.member();
        String exclude = ", or leave the sequence out of the id file";
        LocalColumn text =
                member.columns().stream().filter(c -> !c.isInteger()).findFirst().orElse(null);
        if (!member.sequence().mayAlter()) {
            return "the user does not own it; connect as its owner, or as a member of that role";
        } else if (holding.settings().cycle()) {
            return "it has CYCLE, so it would repeat its ids; give it NO CYCLE" + exclude;
        } else if (holding.increment() < 0) {
            return "it descends, and ranges ascend; make it ascend" + exclude;
        } else if (text != null) {
            return "the column %s has the type %s; name an integer column%s"
                    .formatted(text, text.type(), exclude);
        } else if (limit <= Short.MAX_VALUE) {
            return "%s ends at %s; widen it%s".formatted(narrowest.column(), limit, exclude);
        } else if (holding.hasOwnMaxValue() && !isCapped(holding)) {
            return "it has a MAXVALUE of its own, %s; give it NO MAXVALUE%s"
                    .formatted(holding.settings().bounds().last(), exclude);
        } else if (isMultiplied(holding)) {
            return "its columns have ids up to %s, which it has not issued. If the application multiplies its values, as Hibernate's hilo does, leave it out of the id file; otherwise move it past them with setval"
                    .formatted(reading.greatestStored());
        }
        return null;
    }

    /** The column default required a MAXVALUE below the cluster's position on each sequence. */
    private boolean isCapped(Holding holding) {
        Issuer cluster = reading.cluster();
        return !holding.member().reserved().isEmpty()
                || (holding.member().site().hasReserve()
                        && holding.record() == null
                        && cluster != null
                        && holding.settings().bounds().last() <= cluster.last());
    }

    /** Whether a program makes its ids from the values, and they exceed all that were issued. */
    private boolean isMultiplied(Holding holding) {
        Issuer cluster = reading.cluster();
        long issued = cluster == null ? Long.MAX_VALUE : cluster.last();
        for (Holding each : reading.holdings()) {
            issued = Math.max(issued, each.reach(each.position()));
        }
        return records.isEmpty()
                && reading.unread().isEmpty()
                && holding.member().sequence().filled().isEmpty()
                && holding.member().reserved().isEmpty()
                && reading.greatestStored() > issued;
    }

    private @Nullable Reason reason(Holding holding) {
        RangeRecord record = holding.record();
        Issuer cluster = reading.cluster();
        if (!holding.member().reserved().isEmpty()) {
            return Reason.TAKEOVER;
        } else if (record == null) {
            return Reason.NO_RECORD;
        } else if (!holding.isHolder()) {
            boolean isSame =
                    record.databaseOid() == holding.member().site().oid()
                            && holding.isConfined()
                            && !damage.isStray(holding)
                            && !damage.isShared(holding);
            return isSame && !isHalfUsed(holding, record) ? Reason.NEW_ADDRESS : Reason.COPY;
        } else if (!holding.isInside()) {
            return Reason.OUTSIDE;
        } else if (damage.isShared(holding)) {
            return Reason.SHARED;
        } else if (cluster != null && !hasIssued(cluster, record)) {
            return Reason.OTHER_ISSUER;
        } else if (record.last() > limit) {
            return Reason.TOO_WIDE;
        } else if (holding.left() < requested) {
            return Reason.REQUESTED;
        }
        return isHalfUsed(holding, record) ? Reason.HALF_USED : null;
    }

    private static boolean isHalfUsed(Holding holding, RangeRecord record) {
        return holding.left() <= (record.last() - record.first() + 1) / 2;
    }

    /** Two services with different addresses for a database would take a range in every round. */
    private boolean isContested(Holding holding) {
        RangeRecord record = holding.record();
        return isService
                && record != null
                && holding.now().isBefore(record.since().plus(Duration.ofHours(1)));
    }

    private boolean hasIssued(Issuer cluster, RangeRecord record) {
        return record.cluster().equals(cluster.clusterId())
                && record.sequence().equals(reading.name());
    }

    /** Whether the cluster is known to be above the ranges of the databases that were not read. */
    private boolean isTrusted(Issuer cluster) {
        return cluster.isMarked()
                && records.stream().anyMatch(record -> hasIssued(cluster, record))
                && records.stream().allMatch(record -> record.last() <= cluster.last());
    }

    private boolean isMarkOutdated(Issuer cluster) {
        return reading.unread().isEmpty() && !reading.mark().equals(cluster.mark());
    }

    /** Returns why the cluster must not issue a range now; null if it may. */
    private @Nullable String obstacle(@Nullable Issuer cluster) {
        if (cluster == null) {
            return "the command cannot use the cluster";
        } else if (!reading.unread().isEmpty() && !isTrusted(cluster)) {
            return "it could overlap the ids of %s, which could not be read; correct that, and run the command again"
                    .formatted(String.join(", ", reading.unread()));
        }
        SequenceDefinition definition = cluster.definition();
        RangeMark mark = cluster.mark();
        if (records.isEmpty() && mark != null && mark.namesOnlyOthersThan(reading.holders())) {
            return "only databases that the id file lacks have its ranges. Add them to share their ids, or name another sequence in the file. If they are gone, run COMMENT ON SEQUENCE %s IS '%s' on the cluster"
                    .formatted(reading.name().toSql(), RangeMark.REMOVAL);
        } else if (definition == null
                && records.stream().anyMatch(record -> hasIssued(cluster, record))) {
            // A new one would repeat the values that programs have drawn after the last range.
            return "the cluster's sequence was dropped or renamed; restore it, rename it back, or give its new name in the id file";
        } else if (reading.holdings().stream().anyMatch(each -> !each.member().reserved().isEmpty())
                && (definition == null || reading.greatestStored() > cluster.last())) {
            return "this cluster has not issued all ids of its columns, so id_reserve.sql may draw from another one; name that cluster, or run nextval reconcile --id-file if the ids were inserted explicitly";
        } else if (definition != null
                && (definition.cycle()
                        || definition.increment() < 0
                        || definition.strictness() == Strictness.CACHED
                        || definition.accounts()
                        || !definition.numbering().isNone())) {
            return "the cluster's sequence must ascend and be strict or ordered, without CYCLE, accounts, series, periods or a format; alter it, or name another one in the id file";
        }
        return null;
    }

    /** Adds the moves that fit, and returns the floor; null if the cluster must be left alone. */
    private @Nullable Long size(Map<Holding, Reason> due, long top, List<Move> moves) {
        // Applications often keep a bigint in 32 bits, which only their own use may outgrow.
        boolean staysSmall =
                top < Integer.MAX_VALUE
                        && limit > Integer.MAX_VALUE
                        && requested == 0
                        && (!due.containsValue(Reason.HALF_USED)
                                || due.keySet().stream().anyMatch(each -> each.record() == null));
        long ceiling = staysSmall ? Integer.MAX_VALUE : limit;
        long share = Sizes.share(top, ceiling, reading.holdings().size());
        long floor = reading.top();
        for (Holding holding : reading.holdings()) {
            if (!holding.isConfined() && !(holding.isHolder() && holding.isInside())) {
                // It draws on until its own move, and must not reach a new range by then.
                long used = Math.max(holding.reach(holding.position()), reading.greatestStored());
                long gap = Math.min(Math.max(Sizes.initial(limit), Sizes.least(holding)), share);
                floor = Math.max(floor, Sizes.plus(used, gap));
            }
        }
        long end = Math.max(floor, top);
        for (Map.Entry<Holding, Reason> each : due.entrySet()) {
            Holding holding = each.getKey();
            long size = Math.min(Sizes.next(holding, each.getValue(), limit), share);
            if (requested > 0) {
                size = Math.max(size, Sizes.roundedUp(requested + Sizes.least(holding)));
            }
            end = Sizes.plus(end, size);
            if (size < Sizes.least(holding)
                    || end > ceiling
                    || (staysSmall && size < Sizes.OF_INTEGER)) {
                findings.add(noRoom(top, staysSmall));
                moves.clear();
                return null;
            }
            moves.add(new Move(holding, each.getValue(), size, damage.forbidden(holding)));
        }
        // A copy is the evidence against its original's range, so it must be the last to move.
        moves.sort(Comparator.comparing(move -> move.reason() != Reason.SHARED));
        return floor;
    }

    private String noRoom(long top, boolean staysSmall) {
        return "no range of %s can be given: its ids have reached %s, and "
                        .formatted(reading.name(), top)
                + (staysSmall
                        ? "the ranges would pass 2^31. If the application can hold such ids, run the command with --reserve %s=10000000"
                                .formatted(reading.name())
                        : "%s ends at %s; widen it".formatted(narrowest.column(), limit));
    }

    private static ColumnRange narrowest(Reading reading) {
        List<ColumnRange> all = new ArrayList<>();
        for (Holding holding : reading.holdings()) {
            Member member = holding.member();
            Stream.concat(member.columns().stream(), member.references().stream())
                    .forEach(column -> all.add(range(column, member.site())));
            all.add(ColumnRange.of("the sequence " + member, member.sequence().type()));
        }
        reading.stored().forEach(ids -> all.add(range(ids.column(), ids.site())));
        SequenceDefinition own = reading.cluster() == null ? null : reading.cluster().definition();
        all.add(
                new ColumnRange(
                        "the cluster's sequence",
                        BigInteger.ZERO,
                        BigInteger.valueOf(
                                own == null || own.increment() < 0
                                        ? Long.MAX_VALUE
                                        : own.maxValue())));
        return all.stream().min(Comparator.comparing(ColumnRange::greatest)).orElseThrow();
    }

    private static ColumnRange range(LocalColumn column, Member.Site site) {
        return ColumnRange.of("the column " + column + " in " + site.shown(), column.type());
    }
}
