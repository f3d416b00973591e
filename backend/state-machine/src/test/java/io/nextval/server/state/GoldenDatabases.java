package io.nextval.server.state;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import java.util.List;

/** A short history of two databases whose applications share sequences. */
final class GoldenDatabases {
    private GoldenDatabases() {}

    static List<Batch> sequencer() {
        return List.of(
                new Batch(7, List.of(new AdoptSlotsCommand(0, 4095), Requests.register(1))),
                new Batch(
                        1_000,
                        List.of(
                                of("a", create(1)),
                                of("b", create(2)),
                                new NextByNameCommand(ticket(3), "public", "s", 1, false),
                                of("a", new DropSequenceCommand(ticket(4), "public", "s", true)),
                                of("a", restart(5, 1)),
                                of("a", restart(6, 9)),
                                of("b", set(7, 7)),
                                of("b", set(8, 9)))),
                new Batch(
                        2_000,
                        List.of(
                                new UseSequenceCommand(ticket(9), "public", "s", "a"),
                                new UseSequenceCommand(ticket(10), "public", "none", "a"),
                                Requests.createSequence(ticket(11), "t", Requests.plain()),
                                new UseSequenceCommand(ticket(12), "public", "t", "b"),
                                Requests.dropSequence(ticket(13), "t"))));
    }

    private static Command of(String database, Command.Ticketed command) {
        return new ForDatabaseCommand(database, command);
    }

    private static Command.Ticketed create(long call) {
        return new CreateSequenceCommand(ticket(call), "public", "s", Requests.plain(), false, 0);
    }

    private static Command.Ticketed restart(long call, long value) {
        return new AlterSequenceCommand(
                ticket(call), "public", "s", false, SequenceOptions.NONE, true, value);
    }

    private static Command.Ticketed set(long call, long value) {
        return new SetValueCommand(ticket(call), "public", "s", value, true);
    }

    private static Ticket ticket(long call) {
        return new Ticket(Requests.CLIENT, call, 1);
    }
}
