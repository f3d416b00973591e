package io.nextval.server.state;

import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.ExpectHostCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.wire.Ticket;

import java.util.List;
import java.util.UUID;

/** A short history of a cluster of two nodes that a third one joins and the first one leaves. */
final class GoldenMembers {
    private GoldenMembers() {}

    static List<Batch> catalog() {
        return List.of(
                new Batch(
                        7,
                        List.of(
                                new RecordNodeCommand(node("n1", 1)),
                                new RecordNodeCommand(node("n2", 2)),
                                Requests.register(1))),
                new Batch(
                        8,
                        List.of(
                                new AdmitNodeCommand(node("n3", 3), "east"),
                                new AdmitNodeCommand(node("n2", 9), "east"),
                                start("n1", 1, 2, 5),
                                start("n1", 1, 2, 5),
                                start("n1", 1, 2, 6),
                                start("n3", 3, 1, 7),
                                new SetReplicasCommand(ticket(1), 5),
                                new SetReplicasCommand(ticket(2), 4),
                                new ExpectHostCommand(ticket(7), "N1"),
                                new ExpectHostCommand(ticket(8), "n4.example"))),
                new Batch(
                        9,
                        List.of(
                                new RemoveNodeCommand(ticket(3), "n1"),
                                new RemoveNodeCommand(ticket(4), "n2"),
                                new ForgetNodeCommand("n1", uuid(1)),
                                new ForgetNodeCommand("n1", uuid(1)),
                                new AdmitNodeCommand(node("n1", 1), ""),
                                new AdmitNodeCommand(node("n1", 4), "west"),
                                new RemoveNodeCommand(ticket(5), "n2"),
                                new RemoveNodeCommand(ticket(6), "n2"))));
    }

    private static Command start(String id, long incarnation, long starts, long start) {
        return new StartNodeCommand(id, uuid(incarnation), starts, uuid(start));
    }

    private static NodeRecord node(String id, long incarnation) {
        return new NodeRecord(id, uuid(incarnation), id + ":7651", id, 7650, id + ":7652");
    }

    private static UUID uuid(long number) {
        return new UUID(0, number);
    }

    private static Ticket ticket(long call) {
        return new Ticket(Requests.CLIENT, call, 1);
    }
}
