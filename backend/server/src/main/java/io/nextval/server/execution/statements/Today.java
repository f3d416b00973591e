package io.nextval.server.execution.statements;

import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.state.Answer;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Adds today's date to the commands that need one. Thread-safe.
 *
 * <p>Replicas read neither clocks nor zone rules, so the leader writes the date into the command.
 * It learns a sequence's time zone from the state machine, which answers the first command without
 * a date with {@link Answer.NeedsDate}. The command also names the zone, and the state machine
 * answers the same way if that is no longer the sequence's. So what is remembered here may be stale
 * or missing, and a command on a plain sequence never waits for the state.
 */
public final class Today {
    /** Forgetting costs each sequence one more log entry. */
    private static final int ZONES_MAX = 10_000;

    /** By the id or the name that commands give for their sequence. */
    private final Map<Object, ZoneId> zones = new ConcurrentHashMap<>();

    private final Clock clock;

    public Today(Clock clock) {
        this.clock = clock;
    }

    /** The command with today's date, if its sequence is known to need one that it lacks. */
    public Command addIfKnown(Command command) {
        Object sequence = zones.isEmpty() ? null : sequenceOf(command);
        ZoneId zone = sequence == null ? null : zones.get(sequence);
        return zone == null ? command : dated(command, zone);
    }

    /** The command with today's date in the zone that the state machine has asked for. */
    public Command add(Command command, Answer.NeedsDate needed) {
        Object sequence = sequenceOf(command);
        if (sequence == null) {
            throw new IllegalStateException(command.tag() + " cannot take a date");
        } else if (zones.size() >= ZONES_MAX) {
            zones.clear();
        }
        ZoneId zone = ZoneId.of(needed.zone());
        zones.put(sequence, zone);
        return dated(command, zone);
    }

    /**
     * The choice for a read: with this node's date if the sequence has a zone and no date is given.
     */
    static CounterChoice addTo(CounterChoice choice, Numbering numbering) {
        return choice.hasOwnDate() || numbering.zone().isEmpty()
                ? choice
                : dated(choice, ZoneId.of(numbering.zone()), Instant.now());
    }

    /** What the command's sequence is remembered by; null if the command takes no date. */
    private static @Nullable Object sequenceOf(Command wrapped) {
        Command command = wrapped.withoutUser();
        if (command instanceof NextCommand next) {
            return next.sequenceId();
        } else if (command instanceof OnCounterCommand counter) {
            return counter.choice().hasOwnDate() ? null : sequenceOf(counter.command());
        } else if (command instanceof CounterKeyCommand key) {
            return key.choice().hasOwnDate() ? null : key.target();
        }
        return command instanceof NumberForCommand || OnCounterCommand.accepts(command.tag())
                ? command.target()
                : null;
    }

    private Command dated(Command command, ZoneId zone) {
        if (command instanceof AsUserCommand as) {
            return new AsUserCommand(
                    as.userId(), as.superuser(), (Command.Ticketed) dated(as.command(), zone));
        } else if (command instanceof OnCounterCommand counter) {
            return new OnCounterCommand(
                    dated(counter.choice(), zone, clock.instant()),
                    counter.asCode(),
                    counter.command());
        } else if (command instanceof CounterKeyCommand key) {
            return new CounterKeyCommand(
                    dated(key.choice(), zone, clock.instant()), key.asCode(), key.command());
        }
        CounterChoice choice = dated(CounterChoice.NONE, zone, clock.instant());
        return command instanceof NumberForCommand key
                ? new CounterKeyCommand(choice, false, key)
                : new OnCounterCommand(choice, false, (Command.Ticketed) command);
    }

    private static CounterChoice dated(CounterChoice choice, ZoneId zone, Instant now) {
        return new CounterChoice(
                choice.series(), Days.of(LocalDate.ofInstant(now, zone)), zone.getId());
    }
}
