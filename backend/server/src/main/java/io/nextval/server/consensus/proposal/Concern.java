package io.nextval.server.consensus.proposal;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.Target;

import java.util.List;

/**
 * The sequences whose blocks must close before a command enters the log. A command concerns the
 * sequences that it names, and otherwise all, so a new command is safe by default.
 */
sealed interface Concern {
    Concern ALL = new All();
    Concern NONE = new Named(List.of());

    /** Every sequence of the group. */
    record All() implements Concern {}

    record Named(List<Target> names) implements Concern {}

    record ById(long id) implements Concern {}

    static Concern of(Command wrapped) {
        Command command = wrapped.withoutUser();
        if (command instanceof OnCounterCommand counter) {
            return of(counter.command());
        } else if (command instanceof NextCommand next) {
            return new ById(next.sequenceId());
        } else if (command instanceof BarrierCommand barrier) {
            List<Target> positions = barrier.positions();
            return positions == null ? ALL : new Named(positions);
        }
        Target target = command.target();
        return switch (command.tag()) {
            // A summary changes only sequences with accounts, which have no blocks.
            case REGISTER_CLIENT, SET_BUDGET, SUMMARIZE -> NONE;
            default -> target == null ? ALL : new Named(List.of(target));
        };
    }

    /** How many values a plain draw wants; 0 for a command that no block can serve. */
    static long demand(Command wrapped) {
        Command command = wrapped.withoutUser();
        if (command instanceof NextCommand byId) {
            return byId.count();
        }
        return command instanceof NextByNameCommand byName ? byName.count() : 0;
    }
}
