package io.nextval.server.state;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.SetSequenceOwnerCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.wire.Ticket;

import java.util.List;

/** Golden histories of drops and creations during leases, and of acknowledged tasks. */
final class GoldenBlocks {
    private GoldenBlocks() {}

    static List<Batch> sequencer() {
        Target b = new Target("app", "b");
        return List.of(
                new Batch(7, List.of(new AdoptSlotsCommand(0, 4095), Requests.register(1))),
                new Batch(
                        1_000,
                        List.of(
                                Requests.createSequence(ticket(1), "a", Requests.cached()),
                                create(2, "b"),
                                create(3, "c"),
                                Requests.reserve(ticket(4), "a", 100, 10_000),
                                new ReserveCommand(ticket(5), "app", "b", 100, 60_000),
                                new ReserveCommand(ticket(6), "app", "c", 100, 100))),
                new Batch(
                        2_000,
                        List.of(
                                Requests.dropSequence(ticket(7), "a"),
                                new DropSequenceCommand(ticket(8), "public", "a", true),
                                Requests.createSequence(ticket(9), "a", Requests.plain()),
                                new SetSequenceOwnerCommand(ticket(10), "public", "a", 4),
                                new SetSequenceOwnerCommand(ticket(11), "public", "a", 4),
                                new PrepareTaskCommand(
                                        1, List.of(), List.of(new SchemaRef(1, "app")), 0),
                                new FinishTaskCommand(1, true),
                                new PrepareTaskCommand(2, List.of(b), List.of(), 0),
                                new FinishTaskCommand(2, true))));
    }

    static List<Batch> catalog() {
        Task drop = new Task.DropSchemas(List.of("app"), true, true);
        Task sequences = new Task.DropSequences(List.of(new Target("public", "a")), true);
        return List.of(
                new Batch(
                        7,
                        List.of(
                                Requests.register(1),
                                new CreateSchemaCommand(ticket(1), "app", false),
                                new BeginTaskCommand(ticket(2), drop),
                                new DecideTaskCommand(
                                        1, List.of(new Finding(2, List.of(), List.of(), 9_000))),
                                new CompleteTaskCommand(1),
                                new BeginTaskCommand(ticket(3), drop),
                                new BeginTaskCommand(ticket(4), sequences),
                                new BeginTaskCommand(
                                        new Ticket(Requests.CLIENT, 5, 5), sequences))));
    }

    private static Command create(long call, String name) {
        return new CreateSequenceCommand(ticket(call), "app", name, Requests.cached(), false, 1);
    }

    private static Ticket ticket(long call) {
        return new Ticket(Requests.CLIENT, call, 1);
    }
}
