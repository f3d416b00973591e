package io.nextval.server.state.model;

import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.AlterUserCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.ExpectHostCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.GrantOnSchemaCommand;
import io.nextval.server.command.GrantOnSchemasCommand;
import io.nextval.server.command.PlanGroupsCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetGroupsCommand;
import io.nextval.server.command.SetLeaderZoneCommand;
import io.nextval.server.command.SetMonitorCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.SplitCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.Requests;
import io.nextval.wire.Ticket;

import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/** Generates the commands that concern no single sequence. None may change one. */
final class ClusterCalls {

    private final SplittableRandom random;
    private final Choices choose;
    private final ModelCluster cluster;

    ClusterCalls(SplittableRandom random, Choices choose, ModelCluster cluster) {
        this.random = random;
        this.choose = choose;
        this.cluster = cluster;
    }

    /** Changes a user, a schema or privileges. */
    void access(List<String> names) {
        Ticket ticket = cluster.ticket(0);
        List<Target> targets = List.of(new Target("public", choose.of(names)));
        long user = random.nextLong(1, ModelCluster.USERS + 1);
        GrantChange change = new GrantChange(choose.oneIn(3), Privileges.USAGE, List.of(user));
        switch (random.nextInt(9)) {
            case 0 -> cluster.submit(0, new CreateSchemaCommand(ticket, "app", true));
            case 1 ->
                    cluster.submit(
                            0,
                            new GrantOnSchemaCommand(
                                    ticket,
                                    "public",
                                    change.revoke(),
                                    Privileges.CREATE,
                                    List.of(user)));
            case 2 ->
                    cluster.submit(
                            0,
                            new GrantOnSchemasCommand(
                                    ticket,
                                    List.of("public", "app"),
                                    new GrantChange(
                                            change.revoke(), Privileges.CREATE, List.of(user))));
            case 3 ->
                    cluster.submit(
                            0,
                            new SetMonitorCommand(
                                    ticket, List.of("user" + user), !change.revoke()));
            case 4 ->
                    cluster.submit(
                            0, new AlterUserCommand(ticket, "user" + user, false, false, null));
            case 5 ->
                    cluster.submit(
                            0,
                            choose.oneIn(2)
                                    ? new CreateUserCommand(ticket, "guest", false, null)
                                    : new DropUserCommand(ticket, List.of("guest"), true));
            case 6 ->
                    cluster.complete(
                            new BeginTaskCommand(
                                    ticket, new Task.DropSchemas(List.of("app"), true, true)));
            default ->
                    cluster.complete(
                            new AsUserCommand(
                                    user,
                                    false,
                                    new BeginTaskCommand(
                                            ticket, new Task.GrantOnSequences(targets, change))));
        }
    }

    /** Changes the nodes, the placement or a group's memory budget. */
    void operation() {
        int group = random.nextInt(1, ModelCluster.GROUPS + 1);
        switch (random.nextInt(6)) {
            case 0, 1 -> {
                long room = choose.oneIn(3) ? 1 << 20 : random.nextInt(600);
                long data = cluster.group(group).sequences().dataBytes() + room;
                cluster.submit(group, new SetBudgetCommand(1, data, 1 << 20, 3 * data));
            }
            case 2 ->
                    cluster.submit(
                            group,
                            choose.oneIn(2)
                                    ? new BarrierCommand(1, random.nextInt(9))
                                    : new CreateSequenceCommand(
                                            cluster.ticket(group),
                                            "app",
                                            "refused",
                                            Requests.bounded(0, 0, 0, 0, false),
                                            false,
                                            1));
            default -> cluster.submit(0, ofCatalog(cluster.ticket(0)));
        }
    }

    private Command ofCatalog(Ticket ticket) {
        String id = "n" + random.nextInt(3);
        UUID incarnation = new UUID(0, random.nextInt(2));
        NodeRecord node = new NodeRecord(id, incarnation, id + ":7651", id, 7650, "");
        return switch (random.nextInt(11)) {
            case 0 -> new RecordNodeCommand(node);
            case 1 -> new AdmitNodeCommand(node, "east");
            case 2 -> new ForgetNodeCommand(id, incarnation);
            case 3 -> new StartNodeCommand(id, incarnation, random.nextInt(3), incarnation);
            case 4 -> new RemoveNodeCommand(ticket, id);
            case 5 -> new ExpectHostCommand(ticket, id);
            case 6 -> new SetReplicasCommand(ticket, 5);
            case 7 -> new SetLeaderZoneCommand(ticket, "east");
            case 8 ->
                    new SetGroupsCommand(
                            ticket,
                            ModelCluster.GROUPS
                                    - (choose.usesLaterFeatures() ? random.nextInt(2) : 0),
                            choose.oneIn(2));
            case 9 ->
                    choose.usesLaterFeatures() && choose.oneIn(2)
                            ? new SplitCommand(ModelCluster.GROUPS, "it was busy")
                            : new PlanGroupsCommand(ModelCluster.GROUPS);
            default -> new AddGroupCommand(ModelCluster.GROUPS + 1, List.of(id));
        };
    }
}
