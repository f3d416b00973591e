package io.nextval.server.cluster.groups;

import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.cluster.transaction.TwoPhaseCommitCoordinator;
import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.PlanGroupsCommand;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Adjusts the groups to the nodes, on a thread of its own. On every node it creates the groups that
 * the catalog lists. On the catalog's leader it also sets the wanted number of groups, adds groups,
 * and moves slots.
 */
public final class GroupController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupController.class);
    private static final long PERIOD_MILLIS = 200;
    private static final long MOVING_PERIOD_MILLIS = 20;
    private static final long ANSWER_SECONDS = 3;

    /** Nodes often join or leave one after the other, and a replacement ends at the same size. */
    private static final long SETTLE_NANOS =
            TimeUnit.SECONDS.toNanos(Long.getLong("nextval.raft.regroupSeconds", 30));

    private final RaftNode raft;
    private final GroupCreator creator;
    private final SlotMover mover;
    private final ScheduledThreadPoolExecutor thread;

    private int nodeCount;
    private long nodeCountSinceNanos = System.nanoTime();

    /** The last problem that was logged. */
    private String problem = "";

    public GroupController(
            RaftNode raft,
            NodeIdentity identity,
            DataDirectory directory,
            TwoPhaseCommitCoordinator coordinator) {
        this.raft = raft;
        this.creator = new GroupCreator(raft, directory, identity);
        this.mover = new SlotMover(raft, coordinator);
        this.thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("groups"));
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        Periodic.selfPaced(thread, "group controller", this::run);
    }

    /** Returns the pause before the next round. */
    private long run() {
        boolean moving = false;
        try {
            moving = tick();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("the catalog did not answer; retrying", e);
        } catch (IOException | RuntimeException e) {
            warnOnce("the groups could not be adjusted; trying again: " + e);
        }
        return moving ? MOVING_PERIOD_MILLIS : PERIOD_MILLIS;
    }

    private void warnOnce(String text) {
        if (!text.equals(problem) && !thread.isShutdown()) {
            LOG.warn("{}", text);
        }
        problem = text;
    }

    private boolean tick()
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        GroupReplica catalog = raft.replicas().get(GroupState.CATALOG_GROUP);
        GroupState state = catalog.state();
        PlacementInfo placement = state.placement();
        creator.createMissing(placement);
        List<KnownNode> nodes = state.knownNodes();
        boolean leaving = nodes.stream().anyMatch(KnownNode::leaving);
        if (nodes.size() != nodeCount || leaving) {
            nodeCount = nodes.size();
            nodeCountSinceNanos = System.nanoTime();
        }
        if (!catalog.leading()
                || leaving
                || placement.slots().isEmpty()
                || !state.knows(Feature.STAMPS)) {
            return false;
        }
        int automatic = GroupCount.automatic(nodeCount, placement.wantedGroups());
        if (!placement.fixed() && automatic != placement.wantedGroups()) {
            if (System.nanoTime() - nodeCountSinceNanos > SETTLE_NANOS
                    && hearsAll(catalog, nodes)) {
                LOG.info("spreading the slots over {} groups, for {} nodes", automatic, nodeCount);
                propose(catalog, new PlanGroupsCommand(automatic));
            }
            return false;
        } else if (placement.groups() < placement.wantedGroups() && addGroup(catalog, nodes)) {
            return true;
        }
        return mover.tick(catalog);
    }

    private static boolean hearsAll(GroupReplica catalog, List<KnownNode> nodes) {
        Set<String> heard = catalog.heard();
        return heard != null && nodes.stream().allMatch(node -> heard.contains(node.record().id()));
    }

    /** Adds one group at a time, and only while all nodes are there to create it. */
    private boolean addGroup(GroupReplica catalog, List<KnownNode> nodes)
            throws InterruptedException, ExecutionException, TimeoutException {
        GroupState state = catalog.state();
        int group = state.placement().groups() + 1;
        GroupReplica previous = raft.replica(group - 1);
        if (previous == null
                || !state.memory().budget().isSet()
                || !previous.hasAppliedTerm()
                || !hearsAll(catalog, nodes)) {
            return false;
        } else if (!hasMemoryFor(group, state.memory().budget())) {
            warnOnce(
                    "group "
                            + group
                            + " is not added, because the remaining memory budget would not hold the data; give every node a larger heap");
            return false;
        }
        List<String> voters =
                GroupLayout.members(
                        group, state.placement().wantedGroups(), nodes, state.replicas());
        // With a single voter, a second node as the voter of a group would be a second way to fail.
        propose(
                catalog,
                new AddGroupCommand(group, voters.size() > 1 ? voters : catalog.peers().voters()));
        return true;
    }

    private boolean hasMemoryFor(int groups, MemoryBudget budget) {
        long used = raft.replicas().stream().mapToLong(r -> r.state().memory().dataBytes()).sum();
        return used < new HeapPlan(budget.heapBytes()).dataBytes(groups + 1);
    }

    private static void propose(GroupReplica catalog, Command command)
            throws InterruptedException, ExecutionException, TimeoutException {
        catalog.submit(command).get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    /** Lets a step finish: an interrupt would close the files of a group that is being created. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(ANSWER_SECONDS, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
