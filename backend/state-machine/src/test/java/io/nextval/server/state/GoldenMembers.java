package io.nextval.server.state;

import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.NodeRecord;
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
                                new Command.RecordNode(node("n1", 1)),
                                new Command.RecordNode(node("n2", 2)),
                                Requests.register(1))),
                new Batch(
                        8,
                        List.of(
                                new Command.AdmitNode(node("n3", 3), "east"),
                                new Command.AdmitNode(node("n2", 9), "east"),
                                start("n1", 1, 2, 5),
                                start("n1", 1, 2, 5),
                                start("n1", 1, 2, 6),
                                start("n3", 3, 1, 7),
                                new Command.SetReplicas(ticket(1), 5),
                                new Command.SetReplicas(ticket(2), 4),
                                new Command.ExpectHost(ticket(7), "N1"),
                                new Command.ExpectHost(ticket(8), "n4.example"))),
                new Batch(
                        9,
                        List.of(
                                new Command.RemoveNode(ticket(3), "n1"),
                                new Command.RemoveNode(ticket(4), "n2"),
                                new Command.ForgetNode("n1", uuid(1)),
                                new Command.ForgetNode("n1", uuid(1)),
                                new Command.AdmitNode(node("n1", 1), ""),
                                new Command.AdmitNode(node("n1", 4), "west"),
                                new Command.RemoveNode(ticket(5), "n2"),
                                new Command.RemoveNode(ticket(6), "n2"))));
    }

    private static Command start(String id, long incarnation, long starts, long start) {
        return new Command.StartNode(id, uuid(incarnation), starts, uuid(start));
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
