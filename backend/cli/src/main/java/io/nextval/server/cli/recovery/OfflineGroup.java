package io.nextval.server.cli.recovery;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.Ticket;

import java.util.List;
import java.util.UUID;

/** The state of a group outside a running node. Commands change it as if they came from its log. */
final class OfflineGroup {
    private final GroupState state;
    private final long registration;
    private long call;

    OfflineGroup(GroupState state) {
        this.state = state;
        this.registration = register(state);
    }

    private static long register(GroupState state) {
        List<Command> register = List.of(new RegisterClientCommand(0, UUID.randomUUID()));
        Answer answer = state.apply(new Batch(state.logTimeMillis(), register)).get(0);
        if (!(answer instanceof Answer.Registered)) {
            long allIdle = state.logTimeMillis() + StateLimits.TICKET_RETENTION_MILLIS + 1;
            answer = state.apply(new Batch(allIdle, register)).get(0);
        }
        if (answer instanceof Answer.Registered registered) {
            return registered.registration();
        }
        throw new IllegalStateException(
                "group " + state.group() + " refused to register a client: " + answer);
    }

    GroupState state() {
        return state;
    }

    Answer apply(Command command) {
        long wallMillis = Batch.stamp(System.currentTimeMillis());
        return state.apply(new Batch(state.logTimeMillis(), wallMillis, List.of(command))).get(0);
    }

    /** Makes the accounts that are recorded from now on carry the current time. */
    void stampNow() {
        apply(new BarrierCommand(0, 0));
    }

    /** Returns the request id for the next command, which releases all earlier answers. */
    Ticket ticket() {
        call++;
        return new Ticket(registration, call, call);
    }
}
