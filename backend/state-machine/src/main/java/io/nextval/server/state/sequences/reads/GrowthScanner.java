package io.nextval.server.state.sequences.reads;

import io.nextval.rules.Per;
import io.nextval.server.state.accounts.AccountRateMeter;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.view.AccountRate;
import io.nextval.server.state.view.GroupGrowth;
import io.nextval.server.state.view.SequenceGrowth;
import io.nextval.server.state.view.SequenceGrowth.Limit;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Finds out how the sequences of one group grow, and which of them are refused. Nothing of this is
 * replicated. One thread at a time.
 */
public final class GrowthScanner {
    /** How many sequences a result keeps by their size, and how many by their own quota. */
    private static final int KEPT = 16;

    /** A draw with the longest key and a new counter takes less than this. */
    private static final long DRAW_BYTES = 2_048;

    /** The rate of a sequence with more accounts is measured again only when it may differ. */
    private static final long FEW_ACCOUNTS = 512;

    private static final long MEASURE_MILLIS = 3_600_000;

    /** The time after which a burst, or a hundredth of the free memory, has the rate measured. */
    private static final long BURST_MEASURE_MILLIS = 60_000;

    private static final int YEAR_DAYS = 365;

    private static final Comparator<SequenceGrowth> LARGEST_FIRST =
            Comparator.comparingDouble(each -> -(each.bytes() + each.bytesAdded(YEAR_DAYS)));
    private static final Comparator<SequenceGrowth> NEAREST_FIRST =
            Comparator.comparingDouble(GrowthScanner::daysToQuota);

    private record Measured(
            AccountRate rate, long accounts, long bytes, long epoch, long wallMillis) {
        boolean holdsFor(Sequence sequence, Room room, long nowMillis) {
            boolean mayBurst =
                    rate.burstDrawsPerDay() > 0
                            || Quotas.bytes(sequence) - bytes > room.freeBytes() / 100;
            return epoch == sequence.epoch()
                    && Math.abs(nowMillis - wallMillis)
                            < (mayBurst ? BURST_MEASURE_MILLIS : MEASURE_MILLIS)
                    && Math.abs(sequence.accountCount() - accounts) < accounts / 4;
        }
    }

    /** What the budget leaves: to all groups, and whether it leaves anything to this one. */
    private record Room(long freeBytes, boolean full) {}

    private Map<Long, Measured> measured = Map.of();

    /**
     * Prepares a scan on the applying thread. The result takes the wall clock in milliseconds, and
     * may be called on another thread while entries are applied.
     */
    public LongFunction<GroupGrowth> prepare(SequenceTable table) {
        MemoryBudget budget = table.memory().budget();
        long free = table.memory().freeBytes();
        // A group's share can run out for a moment in a burst, although much is free.
        boolean full =
                !table.memory().hasRoom(DRAW_BYTES)
                        && free < budget.ceilingBytes() / 50 + DRAW_BYTES;
        Room room = new Room(free, full);
        PagedTable.View<Sequence> sequences = table.view();
        return wallMillis -> scan(sequences, room, wallMillis);
    }

    private GroupGrowth scan(Iterable<Sequence> sequences, Room room, long wallMillis) {
        Map<Long, Measured> next = new HashMap<>();
        List<SequenceGrowth> largest = new ArrayList<>();
        List<SequenceGrowth> nearest = new ArrayList<>();
        double addedInAYear = 0;
        for (Sequence sequence : sequences) {
            if (Quotas.bytes(sequence) > 0) {
                SequenceGrowth growth =
                        growth(sequence, rate(sequence, room, wallMillis, next), room);
                addedInAYear += growth.bytesAdded(YEAR_DAYS);
                offer(largest, growth, LARGEST_FIRST);
                if (Double.isFinite(daysToQuota(growth))) {
                    offer(nearest, growth, NEAREST_FIRST);
                }
            }
        }
        measured = next;
        nearest.removeAll(largest);
        largest.addAll(nearest);
        addedInAYear -= largest.stream().mapToDouble(each -> each.bytesAdded(YEAR_DAYS)).sum();
        return new GroupGrowth(List.copyOf(largest), Math.max(0, addedInAYear) / YEAR_DAYS);
    }

    private static double daysToQuota(SequenceGrowth growth) {
        return growth.refusal() != null
                ? -1
                : Math.min(growth.daysToKeysQuota(), growth.daysToAccountsQuota());
    }

    private static void offer(
            List<SequenceGrowth> best, SequenceGrowth growth, Comparator<SequenceGrowth> order) {
        if (best.size() < KEPT || order.compare(growth, best.get(KEPT - 1)) < 0) {
            best.add(growth);
            best.sort(order);
            if (best.size() > KEPT) {
                best.remove(KEPT);
            }
        }
    }

    private AccountRate rate(
            Sequence sequence, Room room, long wallMillis, Map<Long, Measured> next) {
        long accounts = sequence.accountCount();
        if (accounts <= FEW_ACCOUNTS) {
            return accounts == 0 ? AccountRate.NONE : measure(sequence, room, wallMillis);
        }
        Measured known = measured.get(sequence.id());
        if (known == null || !known.holdsFor(sequence, room, wallMillis)) {
            known =
                    new Measured(
                            measure(sequence, room, wallMillis),
                            accounts,
                            Quotas.bytes(sequence),
                            sequence.epoch(),
                            wallMillis);
        }
        next.put(sequence.id(), known);
        return known.rate();
    }

    private static AccountRate measure(Sequence sequence, Room room, long wallMillis) {
        AccountRateMeter meter = new AccountRateMeter(wallMillis, Quotas.keyBytes(sequence));
        Counters counters = sequence.counters();
        Accounts own = sequence.accounts();
        if (counters != null) {
            // Yearly counters all begin in the same quarter, which must not stand for the year.
            int quarters = sequence.definition().numbering().per() == Per.YEAR ? 4 : 1;
            for (Counter counter : counters.all()) {
                Accounts accounts = counter.accounts();
                if (accounts != null) {
                    meter.add(accounts, counter.heapBytes() / quarters);
                }
            }
        } else if (own != null) {
            meter.add(own, 0);
        }
        return meter.rate(room.freeBytes());
    }

    private static SequenceGrowth growth(Sequence sequence, AccountRate rate, Room room) {
        long bytes = Quotas.bytes(sequence);
        long whole = Math.max(0, bytes - sequence.counterBytes() - rate.summarizedBytes());
        return new SequenceGrowth(sequence.info(0), bytes, whole, rate, refusal(sequence, room));
    }

    private static @Nullable Limit refusal(Sequence sequence, Room room) {
        Quota quota = sequence.quota();
        Counters counters = sequence.counters();
        boolean accounts = sequence.definition().accounts();
        boolean keys = sequence.keyCount() > 0;
        if (accounts && isReached(quota.accounts(), sequence.accountCount())) {
            return Limit.ACCOUNTS_QUOTA;
        } else if (isReached(quota.keys(), sequence.keyCount())) {
            return Limit.KEYS_QUOTA;
        } else if (room.full()) {
            return Limit.BUDGET;
        }
        boolean reserves =
                (accounts && quota.accounts() == Quota.DEFAULT)
                        || (keys && quota.keys() == Quota.DEFAULT)
                        || (counters != null && counters.quota() == Quota.DEFAULT);
        if (reserves
                && !Quotas.leavesReserve(Quotas.bytes(sequence), DRAW_BYTES, room.freeBytes())) {
            return Limit.DEFAULT_QUOTA;
        }
        // A fixed set of series may fill its quota, but periods keep needing new counters.
        return counters != null
                        && sequence.definition().numbering().needsDate()
                        && isReached(counters.quota(), counters.count())
                ? Limit.COUNTERS_QUOTA
                : null;
    }

    /** A quota of 0 forbids something on purpose, and is not reported. */
    private static boolean isReached(long quota, long count) {
        return quota > 0 && count >= quota;
    }
}
