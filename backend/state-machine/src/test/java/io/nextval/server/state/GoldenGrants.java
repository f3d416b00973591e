package io.nextval.server.state;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.GrantOnSchemasCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.wire.Ticket;

import java.util.List;

/** Golden histories of grants on several sequences and on several schemas. */
final class GoldenGrants {
    private static final GrantChange GRANT =
            new GrantChange(false, Privileges.USAGE | Privileges.SELECT, List.of(0L, 6L));
    private static final GrantChange REVOKE = new GrantChange(true, Privileges.UPDATE, List.of(7L));

    private GoldenGrants() {}

    static List<Batch> sequencer() {
        List<Target> both = List.of(target("mine"), target("blocks"));
        return List.of(
                new Batch(7, List.of(new AdoptSlotsCommand(0, 4095), Requests.register(1))),
                new Batch(
                        1_000,
                        List.of(
                                Requests.as(
                                        5,
                                        Requests.createSequence(
                                                ticket(1), "mine", Requests.plain())),
                                Requests.createSequence(ticket(2), "blocks", Requests.cached()),
                                Requests.reserve(ticket(3), "blocks", 500, 10_000),
                                new PrepareTaskCommand(1, both, List.of(), 0, GRANT),
                                new FinishTaskCommand(1, true),
                                new PrepareTaskCommand(2, both, List.of(), 5, GRANT),
                                new FinishTaskCommand(2, false),
                                new PrepareTaskCommand(
                                        3,
                                        List.of(target("gone"), target("mine")),
                                        List.of(),
                                        9,
                                        REVOKE),
                                new FinishTaskCommand(3, false))),
                new Batch(
                        2_000,
                        List.of(
                                new PrepareTaskCommand(
                                        4,
                                        List.of(),
                                        List.of(new SchemaRef(0, "public")),
                                        0,
                                        REVOKE),
                                Requests.next(ticket(4), "mine", 1),
                                Requests.reserve(ticket(5), "blocks", 500, 10_000),
                                Requests.dropSequence(ticket(6), "mine"))));
    }

    static List<Batch> catalog() {
        Task named = new Task.GrantOnSequences(List.of(target("a"), target("b")), GRANT);
        Task all = new Task.GrantInSchemas(List.of("app", "public", "app"), REVOKE);
        Task unknown = new Task.GrantInSchemas(List.of("app", "none"), REVOKE);
        GrantChange create = new GrantChange(false, Privileges.CREATE, List.of(0L, 1L));
        return List.of(
                new Batch(
                        7,
                        List.of(
                                Requests.register(1),
                                new CreateUserCommand(ticket(1), "root", true, "v1"),
                                new CreateUserCommand(ticket(2), "anna", false, null),
                                new CreateSchemaCommand(ticket(3), "app", false),
                                new GrantOnSchemasCommand(
                                        ticket(4), List.of("app", "public"), create),
                                new GrantOnSchemasCommand(
                                        ticket(5), List.of("public", "none"), create),
                                Requests.as(
                                        2,
                                        new GrantOnSchemasCommand(
                                                ticket(6), List.of("app", "public"), create)),
                                Requests.as(2, new BeginTaskCommand(ticket(7), named)),
                                new BeginTaskCommand(ticket(8), unknown),
                                new BeginTaskCommand(ticket(9), all))),
                new Batch(
                        8,
                        List.of(
                                new DecideTaskCommand(
                                        1,
                                        List.of(
                                                new Finding(
                                                        0,
                                                        List.of(),
                                                        List.of(),
                                                        0,
                                                        List.of(target("b")),
                                                        ""))),
                                new CompleteTaskCommand(1),
                                new DecideTaskCommand(
                                        3, List.of(new Finding(0, List.of(), List.of(), 900))))));
    }

    private static Target target(String name) {
        return new Target("public", name);
    }

    private static Ticket ticket(long call) {
        return new Ticket(Requests.CLIENT, call, 1);
    }
}
