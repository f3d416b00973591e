package io.nextval.server.execution.statements.select;

import io.nextval.server.cluster.clock.ClusterClock;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.Answer;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Adds today's date to the commands that need one. Thread-safe.
 *
 * <p>Replicas read neither clocks nor zone rules, so the leader writes the date into the command.
 * It learns a sequence's time zone from the state machine, which answers the first command without
 * a date with {@link Answer.NeedsDate}. The command also names the zone, and the state machine
 * answers the same way if that is no longer the sequence's. So what is remembered here may be stale
 * or missing, and a command on a plain sequence never waits for the state.
 *
 * <p>A command gets only a date on which the nodes agree; see {@link ClusterClock}.
 */
public final class Today {
    /** Forgetting costs each sequence one more log entry. */
    private static final int ZONES_MAX = 10_000;

    /** By the id or the name that commands give for their sequence. */
    private final Map<Object, ZoneId> zones = new ConcurrentHashMap<>();

    private final ClusterClock clock;

    public Today(ClusterClock clock) {
        this.clock = clock;
    }

    /**
     * The command with today's date, if its sequence is known to need one that it lacks, and the
     * nodes agree on it.
     */
    public Command addIfKnown(Command command) {
        Object sequence = zones.isEmpty() ? null : sequenceOf(command);
        ZoneId zone = sequence == null ? null : zones.get(sequence);
        Command dated = zone == null ? null : datedIfAgreed(command, zone);
        return dated == null ? command : dated;
    }

    /** Returns why this node cannot supply the date that the state machine asks for, or null. */
    public static Answer.@Nullable Rejected refusal(Answer.NeedsDate needed) {
        return find(needed.zone()) != null
                ? null
                : new Answer.Rejected(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "today's date is unknown, because the Java runtime of a node lacks the sequence's time zone \""
                                + needed.zone()
                                + '"',
                        "The node runs Java " + Runtime.version() + ".",
                        "Update Java on every node. Until then, pass on_date, or choose an equivalent zone with ALTER SEQUENCE ... TIME ZONE.");
    }

    /** Returns the answer of a read, with a refusal in place of a request for the date. */
    static Answer explained(Answer answer) {
        return answer instanceof Answer.NeedsDate needed
                ? Objects.requireNonNull(refusal(needed))
                : answer;
    }

    /** The node that created the sequence may have had newer time zone data than this one. */
    private static @Nullable ZoneId find(String zone) {
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException e) {
            return null;
        }
    }

    /**
     * The command with today's date in the zone that the state machine has asked for; null if the
     * nodes do not agree on the date. Requires that there is no {@link #refusal}.
     */
    public @Nullable Command add(Command command, Answer.NeedsDate needed) {
        Object sequence = sequenceOf(command);
        if (sequence == null) {
            throw new IllegalStateException(command.tag() + " cannot take a date");
        } else if (zones.size() >= ZONES_MAX) {
            zones.clear();
        }
        ZoneId zone = ZoneId.of(needed.zone());
        zones.put(sequence, zone);
        return datedIfAgreed(command, zone);
    }

    /** Returns why {@link #add} has returned null. */
    public String doubt() {
        return clock.doubt();
    }

    /**
     * The choice for a read: with the date of {@code now} if the sequence has a zone and no date is
     * given. If this node lacks the zone, the choice stays without a date; see {@link #explained}.
     */
    static CounterChoice addTo(CounterChoice choice, Numbering numbering, Instant now) {
        ZoneId zone =
                choice.hasOwnDate() || numbering.zone().isEmpty() ? null : find(numbering.zone());
        return zone == null ? choice : dated(choice, zone, now);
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

    private @Nullable Command datedIfAgreed(Command command, ZoneId zone) {
        Instant now = clock.agreedIn(zone);
        return now == null ? null : dated(command, zone, now);
    }

    private static Command dated(Command command, ZoneId zone, Instant now) {
        if (command instanceof AsUserCommand as) {
            return new AsUserCommand(
                    as.userId(), as.superuser(), (Command.Ticketed) dated(as.command(), zone, now));
        } else if (command instanceof OnCounterCommand counter) {
            return new OnCounterCommand(
                    dated(counter.choice(), zone, now), counter.asCode(), counter.command());
        } else if (command instanceof CounterKeyCommand key) {
            return new CounterKeyCommand(
                    dated(key.choice(), zone, now), key.asCode(), key.command());
        }
        CounterChoice choice = dated(CounterChoice.NONE, zone, now);
        return command instanceof NumberForCommand key
                ? new CounterKeyCommand(choice, false, key)
                : new OnCounterCommand(choice, false, (Command.Ticketed) command);
    }

    private static CounterChoice dated(CounterChoice choice, ZoneId zone, Instant now) {
        return new CounterChoice(
                choice.series(), Days.of(LocalDate.ofInstant(now, zone)), zone.getId());
    }
}
