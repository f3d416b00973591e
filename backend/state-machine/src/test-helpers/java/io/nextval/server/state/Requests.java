package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.state.clients.SecretNumber;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import java.util.List;
import java.util.UUID;

/** Helpers that build commands and apply them to a state. */
public final class Requests {
    public static final long MIN = Long.MIN_VALUE;
    public static final long MAX = Long.MAX_VALUE;

    /** The session number of client 1, if it is the first to register in its group. */
    static final long CLIENT = registration(1, 1);

    private Requests() {}

    /** Group 1 with all slots and client number 1. */
    public static GroupState readyGroup() {
        GroupState state = GroupState.empty(1);
        one(state, new AdoptSlotsCommand(0, Slots.COUNT - 1));
        assertThat(one(state, register(1))).isEqualTo(new Answer.Registered(CLIENT));
        return state;
    }

    public static Answer one(GroupState state, Command command) {
        return one(state, state.logTimeMillis(), command);
    }

    public static Answer one(GroupState state, long logTimeMillis, Command command) {
        return state.apply(new Batch(logTimeMillis, List.of(command))).get(0);
    }

    public static Command register(long number) {
        return new RegisterClientCommand(0, new UUID(0, number));
    }

    /** The session number of a client that is the {@code nth} to register in its group. */
    static long registration(long number, long nth) {
        return SecretNumber.of(new UUID(0, number), nth);
    }

    /** A request id of client 1 that acknowledges no earlier call. */
    public static Ticket call(long call) {
        return new Ticket(CLIENT, call, 1);
    }

    static Command next(Ticket ticket, long sequenceId, long count) {
        return new NextCommand(ticket, sequenceId, count, false);
    }

    public static Command next(Ticket ticket, String name, long count) {
        return new NextByNameCommand(ticket, "public", name, count, false);
    }

    public static Command createSequence(
            Ticket ticket, String name, SequenceDefinition definition) {
        return new CreateSequenceCommand(ticket, "public", name, definition, false, 0);
    }

    public static Command dropSequence(Ticket ticket, String name) {
        return new DropSequenceCommand(ticket, "public", name, false);
    }

    /** Runs the command as the user with this id, without superuser rights. */
    static Command as(long user, Command command) {
        return new AsUserCommand(user, false, (Command.Ticketed) command);
    }

    public static Command reserve(Ticket ticket, String name, long count, long validMillis) {
        return new ReserveCommand(ticket, "public", name, count, validMillis);
    }

    /** {@code CREATE SEQUENCE … CACHE 50}. */
    public static SequenceDefinition cached() {
        return TestDefinitions.of(DataType.BIGINT, 1, 1, 1, MAX, false, 50, false);
    }

    /** {@code CREATE SEQUENCE} without options. */
    public static SequenceDefinition plain() {
        return bounded(1, 1, 1, MAX, false);
    }

    public static SequenceDefinition bounded(
            long start, long increment, long min, long max, boolean cycle) {
        return TestDefinitions.of(DataType.BIGINT, start, increment, min, max, cycle, 1, true);
    }

    public static String sqlStateOf(Answer answer) {
        return answer instanceof Answer.Rejected rejected ? rejected.sqlState() : "none: " + answer;
    }

    public static String messageOf(Answer answer) {
        return answer instanceof Answer.Rejected rejected ? rejected.message() : "none: " + answer;
    }
}
