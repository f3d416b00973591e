package io.nextval.server.cluster;

import io.nextval.server.cluster.bootstrap.RemovalCheck;
import io.nextval.server.cluster.leadership.PartialPartition;
import io.nextval.server.cluster.leadership.TransferCandidates;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.Command;
import io.nextval.server.command.NodeRecord;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.PeerClient;
import io.nextval.server.consensus.raft.PeerIds;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Slots;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The chores of a node, all on one thread of its own: records the node in the catalog, gives a new
 * cluster its slot map and its groups their slots, hands leaderships to the node they belong on,
 * has idle groups save their state, and notices when Ratis gave a group up.
 */
final class MaintenanceLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceLoop.class);
    private static final long PERIOD_MILLIS = 200;

    /** While a cluster of one node is formed, which has nobody to wait for. */
    private static final long ALONE_PERIOD_MILLIS = 10;

    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long FORMATION_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long TRANSFER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LEARN_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long SNAPSHOT_PERIOD_NANOS =
            TimeUnit.MILLISECONDS.toNanos(
                    Long.getLong("nextval.raft.snapshotPeriodMillis", 600_000));

    private final RaftNode raft;
    private final TransferCandidates transferCandidates;
    private final PartialPartition partialPartition;
    private final String id;
    private final NodeRecord record;
    private final String zone;
    private final BooleanSupplier removed;
    private final Consumer<StartupException> fatal;
    private final ScheduledExecutorService thread;
    private long transferNotBefore = System.nanoTime();
    private long snapshotNotBefore = System.nanoTime() + SNAPSHOT_PERIOD_NANOS;
    private final long recordNotLaterThan = System.nanoTime() + FORMATION_NANOS_MAX;
    private final long hintNotBefore = System.nanoTime() + SETTLED_NANOS;
    private long learnNotBefore = hintNotBefore;
    private long practiceNotBefore = System.nanoTime() + SETTLED_NANOS;
    private boolean practised;

    /**
     * @param zone of this node; empty if it has none
     * @param removed asks others whether this node was removed from the cluster
     * @param practises whether to save a few states soon, so that it costs nobody time later
     */
    MaintenanceLoop(
            RaftNode raft,
            TransferCandidates transferCandidates,
            NodeRecord record,
            String zone,
            BooleanSupplier removed,
            boolean practises,
            Consumer<StartupException> fatal) {
        this.raft = raft;
        this.transferCandidates = transferCandidates;
        this.partialPartition = new PartialPartition(raft, transferCandidates);
        this.zone = zone;
        this.removed = removed;
        this.id = record.id();
        this.record = record;
        if (!practises) {
            practised = true;
            transferCandidates.practised();
        }
        this.fatal = fatal;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("steward"));
        thread.execute(this::work);
    }

    private void work() {
        chores();
        boolean alone = raft.replicas().get(0).members().size() == 1;
        long pause = alone && !formed() ? ALONE_PERIOD_MILLIS : PERIOD_MILLIS;
        try {
            var unused = thread.schedule(this::work, pause, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // The node closes.
        }
    }

    private void chores() {
        try {
            int failed = raft.failedGroup();
            if (failed >= 0 && removed.getAsBoolean()) {
                fatal.accept(RemovalCheck.removal(id));
                return;
            } else if (failed >= 0) {
                fatal.accept(
                        new StartupException(
                                StartupException.EXIT_FAILURE,
                                "group "
                                        + failed
                                        + " failed; the log says why. Start this node again"));
                return;
            }
            raft.testFollowersIfOverdue();
            recordNode();
            recordZone();
            assignSlots();
            partialPartition.look();
            balanceLeaders();
            saveStates();
            learnWhatAllRead();
        } catch (RuntimeException e) {
            LOG.warn("a chore failed and is tried again", e);
        }
    }

    private void learnWhatAllRead() {
        long now = System.nanoTime();
        if (now - learnNotBefore > 0) {
            learnNotBefore = now + LEARN_PERIOD_NANOS;
            raft.replicas().get(0).learnWhatAllRead();
        }
    }

    private void recordNode() {
        GroupReplica catalog = raft.replicas().get(0);
        String leader = catalog.leaderHint();
        // A node that has moved hears of no leader before the others know where it is.
        boolean early = leader.isEmpty() && System.nanoTime() - hintNotBefore < 0;
        if (early || catalog.state().nodes().contains(record)) {
            return;
        }
        if (!leader.equals(id)) {
            recordElsewhere();
        } else if (catalog.leading()) {
            Answer answer = propose(catalog, new Command.RecordNode(record));
            refused(answer instanceof Answer.Rejected no ? no.message() : "");
        }
    }

    /** The first nodes of a cluster tell their zone when all can read of it. */
    private void recordZone() {
        GroupReplica catalog = raft.replicas().get(0);
        Command.AdmitNode told = new Command.AdmitNode(record, zone);
        boolean news =
                catalog.state().knownNodes().stream()
                        .anyMatch(n -> n.record().equals(record) && !n.zone().equals(zone));
        if (news && catalog.allRead(told).getNow(false)) {
            var unused = propose(catalog, told);
        }
    }

    private void recordElsewhere() {
        try (PeerClient client = raft.peerClient()) {
            refused(client.tell(new Command.RecordNode(record)));
        } catch (IOException e) {
            // The catalog has no leader that answers yet, as in every start of a cluster.
            boolean overdue = System.nanoTime() - recordNotLaterThan > 0;
            LOG.atLevel(overdue ? Level.WARN : Level.DEBUG)
                    .log("the catalog took no record of this node yet: {}", e.toString());
        }
    }

    private void refused(String refusal) {
        if (!refusal.isEmpty()) {
            fatal.accept(new StartupException(StartupException.EXIT_DATA, refusal));
        }
    }

    private void assignSlots() {
        GroupReplica catalog = raft.replicas().get(0);
        if (catalog.leading() && catalog.state().slots().isEmpty() && allRecorded(catalog)) {
            var unused =
                    propose(catalog, new Command.AssignSlots(evenRuns(raft.replicas().size() - 1)));
        }
        for (GroupReplica replica : raft.replicas()) {
            if (replica.group() == 0 || !replica.leading()) {
                continue;
            }
            boolean isNew = replica.state().ownedSlots().isEmpty();
            rememberDrops(replica, isNew);
            if (!isNew) {
                continue;
            }
            for (SlotRun run : catalog.state().slots()) {
                if (run.group() == replica.group()) {
                    var unused =
                            propose(
                                    replica,
                                    new Command.AdoptSlots(run.firstSlot(), run.lastSlot()));
                }
            }
        }
    }

    /** A new group waits for the others to say whether they can, so that it misses no drop. */
    private static void rememberDrops(GroupReplica replica, boolean waits) {
        Command command = new Command.RememberDrops();
        if (!replica.state().remembersDrops()) {
            CompletableFuture<Boolean> all = replica.allRead(command);
            if (waits ? Boolean.TRUE.equals(await(all)) : all.getNow(false)) {
                var unused = propose(replica, command);
            }
        }
    }

    /**
     * Before this nothing is handed out: a node that the catalog does not know may lose its disk.
     */
    private static boolean allRecorded(GroupReplica catalog) {
        List<String> known = catalog.state().nodes().stream().map(NodeRecord::id).toList();
        return known.containsAll(catalog.members());
    }

    /** One run of slots for each sequencer group 1…groups. */
    static List<SlotRun> evenRuns(int groups) {
        List<SlotRun> runs = new ArrayList<>();
        for (int g = 0; g < groups; g++) {
            int first = g * Slots.COUNT / groups;
            int last = (g + 1) * Slots.COUNT / groups - 1;
            runs.add(new SlotRun(first, last, g + 1));
        }
        return runs;
    }

    private void balanceLeaders() {
        long now = System.nanoTime();
        if (now - transferNotBefore < 0) {
            return;
        }
        GroupState catalog = raft.replicas().get(0).state();
        List<KnownNode> nodes = catalog.knownNodes();
        boolean leaving = nodes.stream().anyMatch(n -> n.leaving() && n.record().id().equals(id));
        for (GroupReplica replica : raft.replicas()) {
            if (!replica.leading()
                    || (!leaving && now - replica.leadingSinceNanos() < SETTLED_NANOS)) {
                continue;
            }
            String home = home(replica, nodes, catalog.replicas());
            if (!home.equals(id)
                    && raft.caughtUp(replica, home)
                    && transferCandidates.fit(home, replica)) {
                LOG.info("group {}: handing the lead to {}", replica.group(), home);
                if (!raft.transfer(replica, home)) {
                    transferNotBefore = now + TRANSFER_PAUSE_NANOS;
                }
                return;
            }
        }
    }

    /** The node that is to lead a group. */
    private String home(GroupReplica replica, List<KnownNode> nodes, int replicas) {
        String self =
                nodes.stream()
                        .filter(node -> node.record().id().equals(id))
                        .map(PeerIds::of)
                        .findFirst()
                        .orElse(id);
        return PeerIds.node(
                GroupLayout.leader(
                        replica.peers(),
                        self,
                        GroupLayout.members(
                                replica.group(), raft.replicas().size() - 1, nodes, replicas),
                        nodes.stream().filter(n -> !n.leaving()).map(PeerIds::of).toList()));
    }

    /**
     * The first snapshot of a process loads so much code that its group stands still for a tenth of
     * a second, on all nodes at once, since all save a group at the same entry. So each node soon
     * saves the catalog and the groups that it does not lead, where nobody waits for a number.
     */
    private void saveStates() {
        long now = System.nanoTime();
        if (now - snapshotNotBefore >= 0) {
            snapshotNotBefore = now + SNAPSHOT_PERIOD_NANOS;
            raft.replicas().forEach(raft::snapshot);
        } else if (practised) {
            return;
        } else if (!serves()) {
            practiceNotBefore = now + SETTLED_NANOS;
        } else if (now - practiceNotBefore >= 0) {
            practised = true;
            raft.replicas().stream()
                    .filter(replica -> replica.group() == 0 || !replica.leading())
                    .forEach(raft::snapshot);
            transferCandidates.practised();
        }
    }

    /** True while each group has a leader, and this node has caught up with it. */
    private boolean serves() {
        return formed() && raft.replicas().stream().allMatch(GroupReplica::hasAppliedTerm);
    }

    /** True once numbers can be drawn. */
    private boolean formed() {
        return !raft.replicas().get(0).state().slots().isEmpty()
                && raft.replicas().stream()
                        .noneMatch(
                                replica ->
                                        replica.group() != 0
                                                && replica.leading()
                                                && replica.state().ownedSlots().isEmpty());
    }

    /**
     * Has the group that this node leads apply a command. Null if there is no answer yet; these
     * commands change nothing if they are applied twice, so the next round may propose it again.
     */
    private static @Nullable Answer propose(GroupReplica replica, Command command) {
        Answer answer = await(replica.order(command));
        if (answer != null) {
            LOG.info("group {}: {}", replica.group(), command);
        }
        return answer;
    }

    /** What comes soon; null if nothing does, and then the next round asks again. */
    private static <T> @Nullable T await(CompletableFuture<T> result) {
        try {
            return result.get(PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("no answer to a chore yet", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
