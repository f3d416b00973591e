package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.cluster.health.SlotWeights;
import io.nextval.server.cluster.membership.GroupLayout;
import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.SplitCommand;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.command.value.Task;
import io.nextval.server.config.HeapPlan;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.MoveInfo;
import io.nextval.server.state.view.TaskInfo;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Spreads the slots over the groups. The catalog's leader follows the {@link SpreadRules}, adds
 * groups, and starts the moves of the {@code SlotPlan} one batch at a time. Every node creates the
 * groups that the catalog lists. {@code TransferProtocol} explains why a move keeps the guarantees.
 */
final class SlotRules {
    private static final int CATALOG = GroupState.CATALOG_GROUP;

    /** After this many aborts in a row, splits and moves that spread the load go first. */
    private static final int ABORTS_MAX = 4;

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
        if (!catalog.formed()) {
            return actions;
        }
        if (catalog.groups() < catalog.wantedGroups()) {
            actions.add(addGroup(catalog.groups() + 1));
        }
        boolean planned = !catalog.moves().isEmpty();
        Optional<Action> spreading = Optional.empty();
        if ((!planned || history.moves().aborted() >= ABORTS_MAX)
                && health.catalog().contents().version() >= ClusterVersion.V0_3) {
            spreading =
                    new SpreadRules(settings, catalog, health)
                            .next(history.saturation())
                            .filter(remedy -> !(planned && remedy.advisory()))
                            .map(
                                    remedy ->
                                            remedy.move() == null
                                                    ? split(remedy.reason(), remedy.advisory())
                                                    : move(remedy.move(), remedy.reason()));
        }
        spreading
                .or(() -> planned ? Optional.of(move(nextMove(), shares())) : Optional.empty())
                .ifPresent(actions::add);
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

    private Action split(String reason, boolean advisory) {
        int groups = catalog.wantedGroups() + 1;
        return BootstrapRules.propose(
                        CATALOG,
                        Action.Kind.GROUPS,
                        "spread the slots over " + groups + " groups",
                        reason,
                        new SplitCommand(groups, reason))
                .unless(
                        groups > catalog.groups()
                                ? obstacleToAdding(groups)
                                : Flaw.firstSilent(health))
                .unless(
                        advisory
                                ? "this is only a recommendation: run ALTER CLUSTER SET GROUPS "
                                        + groups
                                        + ", and compare the throughput"
                                : "");
    }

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
        return BootstrapRules.propose(
                        CATALOG, Action.Kind.GROUPS, "add group " + group, shares(), add)
                .unless(obstacleToAdding(group));
    }

    /** Every node must be running to create a new group. */
    private String obstacleToAdding(int group) {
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
        return obstacle;
    }

    private String shares() {
        return catalog.wantedGroups() == 1
                ? "one group should own all slots"
                : catalog.wantedGroups() + " groups should own equal shares of the slots";
    }

    /** A group that is down or a slot that is too large must not hold up the other moves. */
    private Task.MoveSlots nextMove() {
        List<Task.MoveSlots> moves = new ArrayList<>(catalog.moves());
        Collections.rotate(moves, -history.moves().skipped());
        Task.MoveSlots run =
                moves.stream()
                        .filter(move -> obstacle(move).isEmpty())
                        .findFirst()
                        .orElse(moves.get(0));
        return run.slots() == 1 && run.from() < health.groups().size() ? quietest(run) : run;
    }

    /** A group that was given a heavy slot returns another one, with as few calls as possible. */
    private Task.MoveSlots quietest(Task.MoveSlots planned) {
        BitSet movedAlone = new BitSet();
        catalog.decided().stream()
                .map(MoveInfo::move)
                .filter(move -> move.slots() == 1)
                .forEach(move -> movedAlone.set(move.firstSlot()));
        SlotWeights calls = health.groups().get(planned.from()).traffic();
        int slot =
                catalog.slotsOf(planned.from())
                        .boxed()
                        .min(
                                Comparator.<Integer, Boolean>comparing(movedAlone::get)
                                        .thenComparingDouble(calls::of)
                                        .thenComparingInt(
                                                each -> Math.abs(each - planned.firstSlot())))
                        .orElseThrow();
        return new Task.MoveSlots(slot, slot, planned.from(), planned.to());
    }

    private Action move(Task.MoveSlots run, String reason) {
        History.Moves past = history.moves();
        boolean targetHasSlots =
                catalog.slots().stream().anyMatch(owned -> owned.group() == run.to());
        String obstacle = obstacle(run);
        MoveInfo last = catalog.lastMove();
        TaskInfo task = catalog.task();
        if (task != null && task.task() instanceof Task.MoveSlots moving) {
            return new Action(CATALOG, Action.Kind.SLOTS, text(moving), reason, "", null);
        } else if (task != null) {
            obstacle = "a statement on several groups is running";
        } else if (last != null && nowNanos - past.atNanos() < past.pauseNanos()) {
            obstacle = "the last move was aborted: " + last.refusal();
        }
        return Action.due(
                        CATALOG,
                        Action.Kind.SLOTS,
                        text(run),
                        reason,
                        new Step.BeginMove(run, past.aborted(), targetHasSlots))
                .unless(obstacle);
    }

    private static String text(Task.MoveSlots move) {
        return "move "
                + (move.slots() == 1 ? "slot " + move.firstSlot() : "slots")
                + " from group "
                + move.from()
                + " to group "
                + move.to();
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
        } else if (!target.peers().stable()
                || target.peers().voters().size() < voters - (1 - voters % 2)) {
            return "group " + move.to() + " does not have all its voters yet";
        } else if (target.contents().version() < health.catalog().contents().version()
                || (catalog.heapBytes() != 0 && !target.contents().budgeted())) {
            return "group " + move.to() + " has not started yet";
        }
        return "";
    }
}
