package io.nextval.server.cluster.simulation;

import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.Ticket;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * The clients and the operator of a simulated cluster. They reach every leader, and send each
 * request once.
 */
final class Clients {
    static final int SEQUENCES = 6;

    private final SimulatedCluster cluster;
    private final Map<Integer, Long> sessions = new HashMap<>();
    private long calls;

    Clients(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Sequence n is named sn or, after a rename, rn. */
    private String anyName() {
        return (cluster.random.nextInt(3) == 0 ? "r" : "s") + cluster.random.nextInt(SEQUENCES);
    }

    int owner(String name) {
        return Slots.owner(cluster.catalog().slots(), Slots.of("public", name));
    }

    /** Creates the sequences. The cluster must have its slots, and no faults. */
    void createSequences() {
        for (int n = 0; n < SEQUENCES; n++) {
            String name = "s" + n;
            send(owner(name), ticket -> Requests.createSequence(ticket, name, Requests.plain()));
        }
    }

    /** Draws a number, also from a group that has given the slot away or does not have it yet. */
    void draw() {
        String name = anyName();
        int group =
                cluster.random.nextBoolean()
                        ? owner(name)
                        : cluster.random.nextInt(1, cluster.groups.size());
        send(group, ticket -> Requests.next(ticket, name, 1));
    }

    /** Starts a cross-group transaction: a rename, or a grant on all sequences. */
    void startTask(boolean mayRename) {
        String from = anyName();
        String to = (from.startsWith("s") ? "r" : "s") + from.substring(1);
        Task task =
                mayRename && cluster.random.nextBoolean()
                        ? renaming(from, to)
                        : new Task.GrantInSchemas(
                                List.of("public"),
                                new GrantChange(
                                        cluster.random.nextBoolean(),
                                        Privileges.USAGE,
                                        List.of(0L)));
        send(GroupState.CATALOG_GROUP, ticket -> new BeginTaskCommand(ticket, task));
    }

    void rename(String from, String to) {
        send(GroupState.CATALOG_GROUP, ticket -> new BeginTaskCommand(ticket, renaming(from, to)));
    }

    private static Task renaming(String from, String to) {
        return new Task.RenameSequence(
                new Target("public", from), new Target("public", to), 0, false, false);
    }

    /** Sends an ALTER CLUSTER statement. */
    void alterCluster(Function<Ticket, Command> command) {
        cluster.disturb(
                command.apply(new Ticket(1, 1, 1)).toString().replaceAll("ticket=[^]]*], ", ""));
        send(GroupState.CATALOG_GROUP, command);
    }

    private void send(int number, Function<Ticket, Command> command) {
        SimulatedGroup group = cluster.groups.get(number);
        Long session = sessions.get(number);
        if (session != null) {
            var unused = group.submit(null, command.apply(new Ticket(session, ++calls, 1)));
            return;
        }
        var unused =
                group.submit(null, new RegisterClientCommand(0, new UUID(1, ++calls)))
                        .thenAccept(
                                answer -> {
                                    sessions.put(
                                            number, ((Answer.Registered) answer).registration());
                                    send(number, command);
                                });
    }
}
