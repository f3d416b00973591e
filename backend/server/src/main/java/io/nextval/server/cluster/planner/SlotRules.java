package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.PlanGroupsCommand;
import io.nextval.server.command.Replicas;
import io.nextval.server.command.Task;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.TaskInfo;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Makes the groups follow the nodes. The catalog's leader sets the wanted number of groups, adds
 * groups, and starts the moves of the {@code SlotPlan} one batch at a time. Every node creates the
 * groups that the catalog lists. {@code TransferProtocol} explains why a move keeps the guarantees.
 */
final class SlotRules {
    private static final int CATALOG = GroupState.CATALOG_GROUP;

    private final Settings settings;
    private final CatalogSummary catalog;
    private final ClusterHealth health;
    private final History history;
    private final long nowNanos;

    SlotRules(
            Settings settings,
            CatalogSummary catalog,
            ClusterHealth health,
            History history,
            long nowNanos) {
        this.settings = settings;
        this.catalog = catalog;
        this.health = health;
        this.history = history;
        this.nowNanos = nowNanos;
    }

    static Optional<Action> createMissingGroup(CatalogSummary catalog, ClusterHealth health) {
        return catalog.nextVoters().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Action.due(
                                health.createdGroups(),
                                Action.Kind.GROUPS,
                                "create the group on node " + health.self(),
                                "the catalog has added it",
                                new Step.CreateGroup(catalog.nextVoters())));
    }

    /** The actions of the catalog's leader. */
    List<Action> next() {
        List<Action> actions = new ArrayList<>();
        int nodes = catalog.nodes().size();
        int automatic = GroupCount.automatic(nodes, catalog.wantedGroups());
        if (!catalog.formed()) {
            return actions;
        } else if (settings.regroups()
                && !catalog.groupsFixed()
                && automatic != catalog.wantedGroups()) {
            boolean stable = nowNanos - history.nodeCountNanos() > settings.regroupNanos();
            actions.add(
                    BootstrapRules.propose(
                                    CATALOG,
                                    Action.Kind.GROUPS,
                                    "spread the slots over " + automatic + " groups",
                                    "the cluster has " + nodes + " nodes",
                                    new PlanGroupsCommand(automatic))
                            .unless(
                                    stable
                                            ? Flaw.firstSilent(health)
                                            : "the number of nodes has just changed"));
        } else {
            if (catalog.groups() < catalog.wantedGroups()) {
                actions.add(addGroup(catalog.groups() + 1));
            }
            if (!catalog.moves().isEmpty()) {
                actions.add(move());
            }
        }
        actions.replaceAll(action -> action.unless(obstacleToAll()));
        return actions;
    }

    private String obstacleToAll() {
        KnownNode leaving = catalog.leaving();
        if (health.catalog().contents().version() < ClusterVersion.V0_2) {
            return "not all nodes are upgraded";
        }
        return leaving == null ? "" : Flaw.LEAVING.of(leaving.record().id());
    }

    /** Every node must be there to create a new group. */
    private Action addGroup(int group) {
        List<String> voters =
                GroupLayout.voters(
                        group,
                        catalog.wantedGroups(),
                        catalog.nodes(),
                        Replicas.voters(catalog.replicas()));
        // With a single voter, a second node as the voter of a group would be a second way to fail.
        Command add =
                new AddGroupCommand(
                        group, voters.size() > 1 ? voters : health.catalog().peers().voters());
        long used = health.groups().stream().mapToLong(each -> each.contents().dataBytes()).sum();
        String obstacle = Flaw.firstSilent(health);
        if (group > health.groups().size() || !health.groups().get(group - 1).keepsUp()) {
            obstacle = GroupHealth.name(group - 1) + " has not started yet";
        } else if (catalog.heapBytes() == 0) {
            obstacle = "the cluster has no memory budget yet";
        } else if (used >= new HeapPlan(catalog.heapBytes()).dataBytes(group + 1)) {
            obstacle =
                    "the remaining memory budget would not hold the data; give every node a larger heap";
        }
        return BootstrapRules.propose(
                        CATALOG, Action.Kind.GROUPS, "add group " + group, shares(), add)
                .unless(obstacle);
    }

    private String shares() {
        return catalog.wantedGroups() == 1
                ? "one group should own all slots"
                : catalog.wantedGroups() + " groups should own equal shares of the slots";
    }

    /** A group that is down or a slot that is too large must not hold up the other moves. */
    private Action move() {
        History.Moves past = history.moves();
        List<Task.MoveSlots> moves = new ArrayList<>(catalog.moves());
        Collections.rotate(moves, -past.skipped());
        Task.MoveSlots run =
                moves.stream()
                        .filter(move -> obstacle(move).isEmpty())
                        .findFirst()
                        .orElse(moves.get(0));
        boolean targetHasSlots =
                catalog.slots().stream().anyMatch(owned -> owned.group() == run.to());
        String obstacle = obstacle(run);
        MoveInfo last = catalog.lastMove();
        TaskInfo task = catalog.task();
        if (task != null && task.task() instanceof Task.MoveSlots moving) {
            return new Action(CATALOG, Action.Kind.SLOTS, text(moving), shares(), "", null);
        } else if (task != null) {
            obstacle = "a statement on several groups is running";
        } else if (last != null && nowNanos - past.atNanos() < past.pauseNanos()) {
            obstacle = "the last move was aborted: " + last.refusal();
        }
        return Action.due(
                        CATALOG,
                        Action.Kind.SLOTS,
                        text(run),
                        shares(),
                        new Step.BeginMove(run, past.aborted(), targetHasSlots))
                .unless(obstacle);
    }

    private static String text(Task.MoveSlots move) {
        return "move slots from group " + move.from() + " to group " + move.to();
    }

    /** Slots must not lose fault tolerance, features or their memory limit by a move. */
    private String obstacle(Task.MoveSlots move) {
        if (move.to() >= health.groups().size() || move.from() >= health.groups().size()) {
            return "group " + Math.max(move.from(), move.to()) + " does not exist yet";
        }
        GroupHealth source = health.groups().get(move.from());
        GroupHealth target = health.groups().get(move.to());
        int voters = source.peers().voters().size();
        if (source.leader().isEmpty() || target.leader().isEmpty()) {
            return "group "
                    + (source.leader().isEmpty() ? move.from() : move.to())
                    + " has no leader";
        } else if (!target.peers().settled()
                || target.peers().voters().size() < voters - (1 - voters % 2)) {
            return "group " + move.to() + " does not have all its voters yet";
        } else if (target.contents().version() < health.catalog().contents().version()
                || (catalog.heapBytes() != 0 && !target.contents().budgeted())) {
            return "group " + move.to() + " has not started yet";
        }
        return "";
    }
}
