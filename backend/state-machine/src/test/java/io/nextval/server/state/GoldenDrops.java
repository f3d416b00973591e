package io.nextval.server.state;

import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.dropSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.plain;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.wire.Ticket;

import java.util.List;

/** A short history of sequences that are dropped, recreated and drawn from. */
final class GoldenDrops {
    private GoldenDrops() {}

    static List<Batch> sequencer() {
        return List.of(
                new Batch(
                        7,
                        List.of(
                                new AdoptSlotsCommand(0, 4095),
                                Requests.register(1),
                                createSequence(ticket(1), "a", plain()),
                                next(ticket(2), "a", 5),
                                dropSequence(ticket(3), "a"),
                                createSequence(ticket(4), "a", plain()))),
                new Batch(
                        8,
                        List.of(
                                new RememberDropsCommand(),
                                next(ticket(5), "a", 44),
                                createSequence(ticket(6), "b", plain()),
                                dropSequence(ticket(7), "b"),
                                dropSequence(ticket(8), "a"),
                                new RememberDropsCommand())),
                new Batch(
                        9,
                        List.of(
                                createSequence(ticket(9), "a", plain()),
                                createSequence(ticket(10), "b", plain()),
                                next(ticket(11), "b", 300))),
                new Batch(3_600_000, List.of(next(ticket(12), "b", 7))));
    }

    private static Ticket ticket(long call) {
        return new Ticket(Requests.CLIENT, call, 1);
    }
}
