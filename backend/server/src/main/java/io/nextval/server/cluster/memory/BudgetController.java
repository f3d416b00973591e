package io.nextval.server.cluster.memory;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.memory.BudgetShares.Share;
import io.nextval.server.command.Feature;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupMemory;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.WakingTask;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the memory budget of the groups that this node leads up to date, on a thread of its own.
 *
 * <p>The catalog's leader finds the smallest heap ({@link SmallestHeap}) and writes it to the
 * catalog once every node can read budgets. Every node stores every group, so each leader reads
 * that heap and all groups' use from its own replicas, and writes its group's limit ({@link
 * BudgetShares}) to the group's log. Only the log decides what is refused, so replicas never
 * disagree.
 */
public final class BudgetController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BudgetController.class);
    private static final long TICK_MILLIS = 100;
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A sweep that frees this many keys, or a sixteenth of all, is followed by another at once. */
    private static final int KEYS_WORTH_SWEEPING = 4_096;

    private static final long GRACE_NANOS =
            TimeUnit.SECONDS.toNanos(Long.getLong("nextval.memory.graceSeconds", 120));

    private final ClusterView view;
    private final HeapPlan localPlan;
    private final MemoryMonitor monitor;
    private final Map<Integer, Proposals> groups = new HashMap<>();
    private final ScheduledExecutorService thread;
    private final WakingTask ticks;
    private @Nullable SmallestHeap survey;
    private long reportedNanos = System.nanoTime() - REPORT_NANOS;
    private boolean failed;

    /** The state of this node's latest proposal to one group. */
    private static final class Proposals {
        CompletableFuture<?> latest = CompletableFuture.completedFuture(null);
        int keysBefore;
    }

    /** Starts the thread. */
    public BudgetController(ClusterView view) {
        this.view = view;
        this.localPlan = HeapPlan.ofNode(view.config().embedded());
        this.monitor = new MemoryMonitor(view.replicas());

        thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("memory-budget"));
        ticks = new WakingTask(thread, "memory budget", TICK_MILLIS, this::tick);
        thread.execute(this::tick);
        ticks.start();
    }

    private void tick() {
        try {
            long now = System.nanoTime();
            boolean reportDue = now - reportedNanos >= REPORT_NANOS;
            long heapBytes = smallestHeap();
            if (heapBytes == 0) {
                ticks.wake(); // the first budget waits for heartbeats, not for an entry
            }
            HeapPlan plan = heapBytes == 0 ? localPlan : new HeapPlan(heapBytes);
            List<GroupReplica> replicas = List.copyOf(view.replicas());
            replicas.forEach(replica -> replica.wakes(ticks));
            List<Share> shares = replicas.stream().map(BudgetController::share).toList();
            if (reportDue) {
                reportedNanos = now;
                view.setMemory(monitor.report(plan, view.capacity()));
            }
            boolean sweeps = reportDue && isWorthSweeping(view.memory());
            for (GroupReplica replica : replicas) {
                // Other groups follow the catalog's log, which shows that all nodes read budgets.
                if (heapBytes != 0
                        && replica.leading()
                        && (replica.group() == 0 || loggedHeap() != 0)) {
                    update(replica, plan, shares, sweeps);
                }
            }
            failed = false;
        } catch (RuntimeException e) {
            if (!failed && !thread.isShutdown()) {
                LOG.warn("the memory budget could not be updated; trying again", e);
            }
            failed = true;
        }
    }

    /** Keys and blocks expire only while entries are applied, and an idle group has none. */
    private static boolean isWorthSweeping(MemoryReport report) {
        MemoryUsage usage = report.usage();
        return usage.bytes(MemoryUsage.Kind.KEYS) + usage.bytes(MemoryUsage.Kind.BLOCKS) > 0
                && (report.near().contains(MemoryReport.Limit.DATA)
                        || report.near().contains(MemoryReport.Limit.KEYS));
    }

    private long loggedHeap() {
        return view.replicas().get(0).state().memory().budget().heapBytes();
    }

    /** 0 while no budget may be written. */
    private long smallestHeap() {
        long found = 0;
        ClusterHealth health = view.health();
        if (health == null || !view.replicas().get(0).leading()) {
            survey = null;
        } else if (health.olderThan(Feature.BUDGETS.version()).isEmpty()) {
            if (survey == null) {
                survey = new SmallestHeap(localPlan.heapBytes(), GRACE_NANOS);
            }
            Map<String, Long> heaps = new HashMap<>();
            health.nodes()
                    .forEach(
                            (id, node) -> {
                                if (node.responsive() && node.heartbeat().heapBytes() > 0) {
                                    heaps.put(id, node.heartbeat().heapBytes());
                                }
                            });
            Set<String> staying = new HashSet<>(health.nodes().keySet());
            view.knownNodes().stream()
                    .filter(KnownNode::leaving)
                    .forEach(node -> staying.remove(node.record().id()));
            found = survey.update(staying, heaps, loggedHeap(), System.nanoTime());
        }
        return Math.min(found != 0 ? found : loggedHeap(), localPlan.heapBytes());
    }

    private static Share share(GroupReplica replica) {
        GroupMemory memory = replica.state().memory();
        MemoryBudget budget = memory.budget();
        return new Share(
                memory.dataBytes(), budget.isSet() ? budget.dataBytes() : BudgetShares.UNSET);
    }

    private void update(GroupReplica replica, HeapPlan plan, List<Share> shares, boolean sweeps) {
        Proposals proposals = groups.computeIfAbsent(replica.group(), group -> new Proposals());
        if (!proposals.latest.isDone()) {
            return;
        }
        MemoryBudget now = replica.state().memory().budget();
        long limit = BudgetShares.limit(plan.dataBytes(shares.size()), shares, replica.group());
        if (limit > now.dataBytes() && !seesAllGroups()) {
            limit = now.dataBytes();
        }
        long ceiling =
                BudgetShares.ceiling(
                        plan.dataBytes(shares.size()), shares, replica.group(), now.ceilingBytes());
        MemoryBudget next =
                new MemoryBudget(plan.heapBytes(), limit, plan.sideBytes(shares.size()), ceiling);
        int keys = replica.state().keyCount();
        int freed = proposals.keysBefore - keys;
        boolean sweepAgain = freed > 0 && freed >= Math.min(keys / 16, KEYS_WORTH_SWEEPING);
        proposals.keysBefore = 0;
        if (!next.equals(now) || sweeps || sweepAgain) {
            if (replica.group() == 0 && next.heapBytes() != now.heapBytes()) {
                LOG.info(
                        "the memory budget is {} MiB, from a smallest heap of {} MiB",
                        plan.dataBytes(shares.size()) >> 20,
                        plan.heapBytes() >> 20);
            }
            proposals.keysBefore = keys;
            proposals.latest =
                    replica.submit(
                            new SetBudgetCommand(
                                    next.heapBytes(), limit, next.sideBytes(), ceiling));
        }
    }

    /** False while a local replica catches up: its group may use more than this node knows. */
    private boolean seesAllGroups() {
        return view.replicas().stream().allMatch(m -> m.keepsUp() || m.leader().isEmpty());
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
