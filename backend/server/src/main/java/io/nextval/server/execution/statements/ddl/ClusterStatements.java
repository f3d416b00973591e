package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.membership.NodeRemovalPlan;
import io.nextval.server.command.Command;
import io.nextval.server.command.ExpectHostCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.context.PlanningContext;
import io.nextval.server.execution.errors.PermissionErrors;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.execution.statements.reply.QueryProgram;
import io.nextval.server.state.GroupState;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.AddHost;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.RemoveNode;
import io.nextval.sql.statement.SetGroups;
import io.nextval.sql.statement.SetLeaderZone;
import io.nextval.sql.statement.SetReplicas;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Notice;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.Ticket;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Plans and explains ALTER CLUSTER. Thread-safe; never waits. */
public final class ClusterStatements {
    private static final List<ResultColumn> LINES = List.of(new ResultColumn("QUERY PLAN", "text"));

    private static final Notice NO_CERTIFICATES =
            new Notice(
                    SqlState.SUCCESSFUL_COMPLETION,
                    "ADD HOST is not needed, because the nodes do not use TLS between them");

    /** Nodes with much to do may need several elections until a group has a leader again. */
    private static final long STABLE_WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    private static final long STABLE_POLL_MILLIS = 50;

    private final ClusterView view;
    private final GroupStatements groupStatements;

    public ClusterStatements(ClusterView view) {
        this.view = view;
        this.groupStatements = new GroupStatements(view);
    }

    /** True for the statements that {@link #outcome} takes. */
    public static boolean takes(Statement statement) {
        return statement instanceof AddHost
                || statement instanceof RemoveNode
                || statement instanceof SetGroups
                || statement instanceof SetLeaderZone
                || statement instanceof SetReplicas;
    }

    /**
     * What to do with the statement; the catalog was asked before.
     *
     * @param group the group that the statement was sent to, which is the catalog
     * @throws SqlException 42501 not a superuser
     */
    public Outcome outcome(Statement statement, Ticket ticket, int group, PlanningContext context)
            throws SqlException {
        if (!context.actor().unlimited()) {
            throw PermissionErrors.cluster();
        }
        CommandPlanner.Planned planned = new CommandPlanner.Planned(group, context.actor());
        if (statement instanceof SetGroups set) {
            return groupStatements.outcome(set, ticket, planned);
        } else if (statement instanceof SetLeaderZone set) {
            return groupStatements.outcome(set, ticket, planned);
        } else if (statement instanceof RemoveNode remove) {
            return new Outcome.Later(
                    whenStable(System.nanoTime() + STABLE_WAIT_NANOS_MAX)
                            .thenApply(now -> removal(remove.node(), now, ticket, planned)));
        }
        if (statement instanceof AddHost add) {
            Command.Ticketed command = new ExpectHostCommand(ticket, add.host());
            return view.config().security().tls().ca() != null
                    ? planned.proposed(command)
                    : planned.proposed(command, AnswerMessages.NONE.and(NO_CERTIFICATES));
        }
        int replicas = ((SetReplicas) statement).replicas();
        Command.Ticketed command = new SetReplicasCommand(ticket, Replicas.explicit(replicas));
        int nodes = view.nodes().size();
        return replicas <= nodes
                ? planned.proposed(command)
                : planned.proposed(command, AnswerMessages.NONE.and(tooFew(nodes)));
    }

    private Outcome removal(
            String node,
            Optional<NodeRemovalPlan.Cluster> cluster,
            Ticket ticket,
            CommandPlanner.Planned planned) {
        return cluster.isPresent()
                        && staying(node)
                        && NodeRemovalPlan.of(node, cluster.get())
                                instanceof NodeRemovalPlan.Blocked blocked
                ? new Outcome.Answered(refused(node, blocked))
                : planned.proposed(new RemoveNodeCommand(ticket, node));
    }

    /**
     * Completes with the cluster's state once no group is changing its configuration. Does not
     * block. A change is brief unless a node that it needs is down; the result is then the state at
     * the deadline. Completes empty at once if this node does not lead the catalog, because only
     * that leader knows which nodes respond.
     */
    private CompletableFuture<Optional<NodeRemovalPlan.Cluster>> whenStable(long endNanos) {
        Optional<NodeRemovalPlan.Cluster> now = cluster();
        boolean stable =
                now.isEmpty() || now.get().groups().stream().allMatch(g -> g.peers().stable());
        if (stable || System.nanoTime() - endNanos > 0) {
            return CompletableFuture.completedFuture(now);
        }
        Executor later =
                CompletableFuture.delayedExecutor(
                        STABLE_POLL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);
        return CompletableFuture.runAsync(() -> {}, later)
                .thenCompose(pause -> whenStable(endNanos));
    }

    private Optional<NodeRemovalPlan.Cluster> cluster() {
        Set<String> heard = catalog().heard();
        if (heard == null) {
            return Optional.empty();
        }
        GroupState state = catalog().state();
        List<NodeRemovalPlan.Group> groups =
                view.replicas().stream()
                        .map(m -> new NodeRemovalPlan.Group(m.group(), m.peers(), m.leader()))
                        .toList();
        return Optional.of(
                new NodeRemovalPlan.Cluster(
                        state.knownNodes(),
                        state.replicas(),
                        heard,
                        groups,
                        state.placement().wantedGroups()));
    }

    /**
     * Whether the node is in the cluster and was not told to leave. If not, this may be the second
     * try of a statement that was done, and the catalog knows its answer.
     */
    private boolean staying(String node) {
        return catalog().state().knownNodes().stream()
                .anyMatch(known -> known.record().id().equals(node) && !known.leaving());
    }

    private static Failure refused(String node, NodeRemovalPlan.Blocked blocked) {
        return new Failure(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                Retry.NEVER,
                "node \"" + node + "\" cannot be removed now: " + blocked.cause(),
                "",
                blocked.remedy(),
                0);
    }

    /** True for the EXPLAIN statements that {@link #explain} answers. */
    public static boolean isExplained(Statement statement) {
        return statement instanceof Explain explain
                && (explain.statement() instanceof RemoveNode
                        || explain.statement() instanceof SetGroups);
    }

    /** The program of a statement for which {@link #isExplained} holds. */
    public static Program program(Statement explain) {
        return QueryProgram.of(explain, LINES, List.of());
    }

    /**
     * Shows what the statement would do. For a removal, clients are sent to the catalog's leader.
     *
     * @throws SqlException 42501 not a superuser
     */
    public Outcome explain(Explain explain, PlanningContext context) throws SqlException {
        if (!context.actor().unlimited()) {
            throw PermissionErrors.cluster();
        }
        if (explain.statement() instanceof SetGroups set) {
            return new Outcome.Answered(result(groupStatements.explain(set)));
        }
        String node = ((RemoveNode) explain.statement()).node();
        return new Outcome.Later(
                whenStable(System.nanoTime() + STABLE_WAIT_NANOS_MAX)
                        .thenApply(now -> new Outcome.Answered(explained(node, now))));
    }

    private Frame explained(String node, Optional<NodeRemovalPlan.Cluster> cluster) {
        if (cluster.isEmpty()) {
            return new Redirect(
                    RedirectReason.NOT_LEADER, catalog().group(), catalog().leaderHint());
        }
        return result(NodeRemovalPlan.of(node, cluster.get()).lines());
    }

    private static Frame result(List<String> lines) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (String line : lines) {
            rows.add(Collections.singletonList(line));
        }
        return new Result(LINES, rows, -1, List.of());
    }

    private GroupReplica catalog() {
        return view.replicas().get(GroupState.CATALOG_GROUP);
    }

    private static Notice tooFew(int nodes) {
        String count = nodes == 1 ? "is one node" : "are " + nodes + " nodes";
        return new Notice(
                SqlState.SUCCESSFUL_COMPLETION,
                "there " + count + ": groups get more voters as nodes join");
    }
}
