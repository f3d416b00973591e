package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.SetGroupsCommand;
import io.nextval.server.command.SetLeaderZoneCommand;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.SetGroups;
import io.nextval.sql.statement.SetLeaderZone;
import io.nextval.wire.Notice;
import io.nextval.wire.Ticket;

import java.util.ArrayList;
import java.util.List;

/**
 * Plans ALTER CLUSTER SET GROUPS and SET LEADER ZONE. Thread-safe; never blocks. The caller has
 * read the catalog, so this node's replica of it is current, and has checked for a superuser.
 *
 * <p>A value that is already set is never refused: the statement may be a retry of the one that set
 * it.
 */
final class GroupStatements {
    private static final Notice PROGRESS =
            new Notice(
                    SqlState.SUCCESSFUL_COMPLETION,
                    "slots move in the background; watch the progress with SELECT * FROM nextval.moves");

    private final ClusterView view;

    GroupStatements(ClusterView view) {
        this.view = view;
    }

    /**
     * @throws SqlException 22023 out of range, 53200 the data would exceed the memory budget
     */
    Outcome outcome(SetGroups set, Ticket ticket, CommandPlanner.Planned planned)
            throws SqlException {
        AnswerMessages messages = AnswerMessages.NONE.and(PROGRESS);
        Long number = set.groups();
        if (number == null) {
            return planned.proposed(new SetGroupsCommand(ticket, automatic(), false), messages);
        }
        GroupChange change = checked(number);
        for (String warning : change.warnings()) {
            messages = messages.and(new Notice(SqlState.WARNING, warning));
        }
        return planned.proposed(new SetGroupsCommand(ticket, change.wanted(), true), messages);
    }

    /**
     * @throws SqlException 22023 no node is in the zone
     */
    Outcome outcome(SetLeaderZone set, Ticket ticket, CommandPlanner.Planned planned)
            throws SqlException {
        String zone = set.zone();
        if (zone != null && (zone.isEmpty() || !zone.equals(placement().leaderZone()))) {
            checkZone(zone);
        }
        return planned.proposed(new SetLeaderZoneCommand(ticket, zone == null ? "" : zone));
    }

    /**
     * The lines of EXPLAIN: the groups to add and the slots to move.
     *
     * @throws SqlException what the statement itself would throw
     */
    List<String> explain(SetGroups set) throws SqlException {
        PlacementInfo placement = placement();
        Long number = set.groups();

        GroupChange change =
                number == null
                        ? new GroupChange(placement.groups(), automatic(), view.memory())
                        : checked(number);
        List<String> lines = new ArrayList<>();
        lines.add(
                "Groups with slots: "
                        + change.wanted()
                        + (number == null ? ", and more when the load needs them" : ", fixed"));
        lines.addAll(change.steps(placement.slots()));
        change.warnings().forEach(warning -> lines.add("Warning: " + warning));
        return lines;
    }

    /** The cluster never merges groups by itself, so DEFAULT keeps those that it has. */
    private int automatic() {
        return Math.max(1, placement().wantedGroups());
    }

    private GroupChange checked(long number) throws SqlException {
        PlacementInfo placement = placement();
        GroupChange change =
                new GroupChange(placement.groups(), GroupChange.checked(number), view.memory());
        if (!placement.fixed() || placement.wantedGroups() != number) {
            change.checkMemory();
        }
        return change;
    }

    private void checkZone(String zone) throws SqlException {
        List<String> zones =
                view.knownNodes().stream()
                        .filter(node -> !node.leaving() && !node.zone().isEmpty())
                        .map(KnownNode::zone)
                        .distinct()
                        .sorted()
                        .toList();
        if (!zones.contains(zone)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "no node is in zone \"" + Errors.shorten(zone) + '"',
                    zones.isEmpty()
                            ? "No node has a zone."
                            : "The nodes are in these zones: " + String.join(", ", zones) + '.',
                    zones.isEmpty()
                            ? "Start each node with --zone NAME."
                            : "Name one of them, or write DEFAULT without quotes.",
                    0);
        }
    }

    private PlacementInfo placement() {
        return view.replicas().get(GroupState.CATALOG_GROUP).state().placement();
    }
}
