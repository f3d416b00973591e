package io.nextval.server.cluster.planner;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.GroupHealth;
import io.nextval.server.state.GroupState;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Plans the next actions of one node. A pure function.
 *
 * <p>A group has at most one action under way, and groups do not wait for each other. Within a
 * group, the first action that is due starts, in this order:
 *
 * <ol>
 *   <li>an urgent transfer, because this node is unfit to lead ({@link LeaderRules})
 *   <li>a step of the bootstrap or of an upgrade ({@link BootstrapRules})
 *   <li>a change of the voters or learners ({@link MembershipRules})
 *   <li>any other transfer, one at a time on each node ({@link LeaderRules})
 *   <li>in the catalog, a change of the groups or a slot move ({@link SlotRules})
 * </ol>
 */
public final class ClusterPlanner {
    private ClusterPlanner() {}

    public static Plan plan(
            Settings settings,
            CatalogSummary catalog,
            ClusterHealth health,
            History before,
            long nowNanos) {
        List<LeaderLayout.Choice> choices = LeaderLayout.choices(catalog, health.groups());
        History history =
                before.observed(
                        catalog,
                        before.loads().observed(health, choices, nowNanos),
                        before.saturation()
                                .observed(catalog, health, settings.patienceNanos(), nowNanos),
                        nowNanos);
        LeaderRules leaders = new LeaderRules(catalog, health, choices, history, nowNanos);
        MembershipRules members = new MembershipRules(settings.peer(), catalog, health);
        boolean stopping = health.node(health.self()).heartbeat().stopping();

        List<Action> wanted = new ArrayList<>();
        for (GroupHealth group : health.groups()) {
            if (!health.leads(group)) {
                continue;
            }
            Optional<Action> transfer = leaders.next(group);
            transfer.filter(ClusterPlanner::isUrgent).ifPresent(wanted::add);
            if (!stopping) {
                BootstrapRules.next(catalog, health, group).ifPresent(wanted::add);
                members.next(group).ifPresent(wanted::add);
                transfer.filter(action -> !isUrgent(action)).ifPresent(wanted::add);
                if (group.number() == GroupState.CATALOG_GROUP) {
                    members.forgetRemovedNode().ifPresent(wanted::add);
                    wanted.addAll(
                            new SlotRules(settings, catalog, health, history, nowNanos).next());
                }
            }
        }
        SlotRules.createMissingGroup(catalog, health).ifPresent(wanted::add);
        return select(wanted, history, nowNanos);
    }

    private static boolean isUrgent(Action action) {
        return action.step() instanceof Step.Transfer transfer && transfer.urgent();
    }

    private static Plan select(List<Action> wanted, History observed, long nowNanos) {
        History history = observed;
        List<Action> start = new ArrayList<>();
        List<Action> actions = new ArrayList<>(history.running().values());
        for (Action next : wanted) {
            Action running = observed.running().get(next.group());
            if (running != null && running.kind() == next.kind()) {
                continue;
            }
            Action action = history.delayed(next, nowNanos);
            actions.add(action);
            if (action.step() != null && mayStart(action, history)) {
                start.add(action);
                history = history.started(action);
            }
        }
        actions.sort(Comparator.comparingInt(Action::group));
        return new Plan(start, actions, history);
    }

    /** A transfer stops its group for a moment, so routine transfers leave the others serving. */
    private static boolean mayStart(Action action, History history) {
        boolean routineTransfer = action.step() instanceof Step.Transfer && !isUrgent(action);
        return !history.running().containsKey(action.group())
                && !(routineTransfer
                        && history.running().values().stream()
                                .anyMatch(other -> other.step() instanceof Step.Transfer));
    }
}
