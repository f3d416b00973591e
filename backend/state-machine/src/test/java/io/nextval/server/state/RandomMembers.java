package io.nextval.server.state;

import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.ExpectHostCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Replicas;
import io.nextval.wire.Ticket;

import java.util.SplittableRandom;
import java.util.UUID;

/** Generates membership commands for a few nodes, each with one of two data directories. */
final class RandomMembers {
    private RandomMembers() {}

    /** A command that a node proposes by itself. */
    static Command told(SplittableRandom random) {
        String id = id(random);
        UUID incarnation = new UUID(0, random.nextInt(2));
        NodeRecord node =
                new NodeRecord(
                        id, incarnation, "h" + random.nextInt(9) + ":7651", "h", 7650, "h:7652");
        return switch (random.nextInt(6)) {
            case 0, 1 -> new RecordNodeCommand(node);
            case 2 -> new AdmitNodeCommand(node, random.nextBoolean() ? "" : "east");
            case 3 -> new ForgetNodeCommand(id, incarnation);
            default ->
                    new StartNodeCommand(
                            id, incarnation, random.nextInt(9), new UUID(0, random.nextInt(2)));
        };
    }

    /** A command that a user sends. */
    static Command.Ticketed asked(Ticket ticket, SplittableRandom random) {
        return switch (random.nextInt(3)) {
            case 0 ->
                    new SetReplicasCommand(
                            ticket,
                            random.nextInt(7) == 0
                                    ? Replicas.EXPLICIT_THREE
                                    : random.nextInt(2, 8));
            case 1 -> new ExpectHostCommand(ticket, "H" + random.nextInt(9));
            default -> new RemoveNodeCommand(ticket, id(random));
        };
    }

    private static String id(SplittableRandom random) {
        return "n" + random.nextInt(4);
    }
}
