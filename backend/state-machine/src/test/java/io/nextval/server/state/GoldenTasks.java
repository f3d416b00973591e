package io.nextval.server.state;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.model.SequenceOptions.Bound;
import io.nextval.wire.Ticket;

import java.util.List;

/** Golden histories of schemas, tasks, altered sequences and comments. */
final class GoldenTasks {
    private GoldenTasks() {}

    static List<Batch> sequencer() {
        SequenceOptions options =
                SequenceOptions.builder()
                        .dataType(DataType.INTEGER)
                        .increment(5L)
                        .maxValue(new Bound(null))
                        .cycle(true)
                        .cache(20L)
                        .build();
        return List.of(
                new Batch(7, List.of(new AdoptSlotsCommand(0, 4095), Requests.register(1))),
                new Batch(
                        8,
                        List.of(
                                Requests.createSequence(ticket(1), "orders", Requests.plain()),
                                create(2, "app", "a", 3),
                                create(3, "app", "b", 3),
                                create(4, "old", "c", 1),
                                new AlterSequenceCommand(
                                        ticket(5), "public", "orders", false, options, false, null),
                                new AlterSequenceCommand(
                                        ticket(6),
                                        "public",
                                        "orders",
                                        false,
                                        SequenceOptions.NONE,
                                        true,
                                        -3L),
                                new SetValueCommand(ticket(7), "app", "a", 9, true),
                                new SetValueCommand(ticket(8), "app", "a", 0, true),
                                new CommentSequenceCommand(ticket(9), "app", "a", "der Zähler"))),
                new Batch(
                        9,
                        List.of(
                                new PrepareTaskCommand(
                                        1, List.of(), List.of(new SchemaRef(1, "old")), 0),
                                new FinishTaskCommand(1, true),
                                new PrepareTaskCommand(
                                        4,
                                        List.of(target("a"), target("gone")),
                                        List.of(new SchemaRef(2, "more")),
                                        0),
                                Requests.next(ticket(10), 4642, 1),
                                new SetValueCommand(ticket(11), "app", "a", 9, true),
                                create(12, "old", "c", 1))));
    }

    static List<Batch> catalog() {
        Task drop = new Task.DropSequences(List.of(target("a"), target("gone")), true);
        Task schemas = new Task.DropSchemas(List.of("app", "none"), true, true);
        return List.of(
                new Batch(
                        7,
                        List.of(
                                Requests.register(1),
                                new CreateSchemaCommand(ticket(1), "app", false),
                                new CreateSchemaCommand(ticket(2), "app", true),
                                new CreateSchemaCommand(ticket(3), "pg_mine", true),
                                new CreateSchemaCommand(ticket(4), "old", false),
                                new BeginTaskCommand(ticket(5), drop),
                                new BeginTaskCommand(ticket(6), schemas),
                                new BeginTaskCommand(ticket(7), drop))),
                new Batch(
                        8,
                        List.of(
                                new DecideTaskCommand(
                                        1, List.of(new Finding(1, List.of(target("gone"))))),
                                new CompleteTaskCommand(1),
                                new CompleteTaskCommand(1),
                                new CreateSchemaCommand(ticket(8), "none", false),
                                new DecideTaskCommand(
                                        2, List.of(new Finding(2, List.of(target("a"))))))));
    }

    private static Command create(long call, String schema, String name, long schemaId) {
        return new CreateSequenceCommand(
                ticket(call), schema, name, Requests.plain(), false, schemaId);
    }

    private static Target target(String name) {
        return new Target("app", name);
    }

    private static Ticket ticket(long call) {
        return new Ticket(Requests.CLIENT, call, 1);
    }
}
