package io.nextval.server.cluster.control;

import io.nextval.server.cluster.health.Fill;
import io.nextval.server.cluster.health.SlotWeights;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.memory.GroupLimit;
import io.nextval.wire.SlotRun;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Finds out in the background which slots fill a group that is close to a limit. Not thread-safe.
 */
final class FillScanner {
    private static final long SCAN_NANOS = 10_000_000_000L;

    /** A scan, which holds for as long as the group keeps its slots and its nearest limit. */
    private record Scan(
            List<SlotRun> slots,
            GroupLimit limit,
            long nanos,
            CompletableFuture<SlotWeights> weights) {}

    private final Executor threads;
    private final Map<Integer, Scan> scans = new HashMap<>();

    FillScanner(Executor threads) {
        this.threads = threads;
    }

    /**
     * @param needed whether this node plans the slot moves, and so needs more than the total
     */
    Fill observe(GroupReplica replica, boolean needed) {
        GroupLimit.Use use = replica.state().memory().fullest();
        Fill total = new Fill(use, SlotWeights.NONE);
        if (!needed || !total.isHigh()) {
            scans.remove(replica.group());
            return total;
        }
        List<SlotRun> slots = replica.state().ownedSlots();
        Scan scan = scans.get(replica.group());
        if (scan == null || System.nanoTime() - scan.nanos() >= SCAN_NANOS) {
            CompletableFuture<SlotWeights> weights =
                    replica.read(state -> state.memory().bySlot(use.limit()))
                            .thenApplyAsync(Supplier::get, threads)
                            .thenApply(shares -> new SlotWeights(slot -> shares[slot]))
                            .exceptionally(unavailable -> SlotWeights.NONE);
            scan = new Scan(slots, use.limit(), System.nanoTime(), weights);
            scans.put(replica.group(), scan);
        }
        return scan.slots().equals(slots) && scan.limit() == use.limit()
                ? new Fill(use, scan.weights().getNow(SlotWeights.NONE))
                : total;
    }
}
