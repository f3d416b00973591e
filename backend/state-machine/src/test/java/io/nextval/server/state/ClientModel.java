package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.state.clients.ClientRefusals;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.Ticket;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A simple model of the guarantees to clients. It remembers the first answer to every request, and
 * compares the answers to retries with it.
 */
final class ClientModel {
    private record Call(long registration, long number) {}

    private record Keyed(long sequenceId, String key) {}

    private record Numbered(long number, long atMillis) {}

    private final Map<Keyed, Numbered> numbers = new HashMap<>();
    private final Map<Call, Answer> firstAnswers = new HashMap<>();
    private final Map<Long, Long> lastSeen = new HashMap<>();
    private final Map<Long, Long> settledBelow = new HashMap<>();
    private final Map<Long, BigInteger> nextValues = new HashMap<>();
    private final Map<Long, Long> epochs = new HashMap<>();
    private final Set<Long> registrations = new HashSet<>();
    private long timeMillis;

    /** How often a retry was answered from the records. */
    long retries;

    /** How many answers were held back. */
    long helds;

    /** How many reservations got no values because the sequence was strict. */
    long refusals;

    /** How many numbers were settled or made void. */
    long ended;

    /** How often an idempotency key got its existing number. */
    long sameNumbers;

    /** How many grants were found to follow the one before. */
    long grants;

    /** Checks the answers against the guarantees. Reads only definitions from the state. */
    void check(Batch batch, List<Answer> answers, GroupState state) {
        timeMillis = Math.max(timeMillis, batch.logTimeMillis());
        lastSeen.values().removeIf(seen -> timeMillis - seen > StateLimits.TICKET_RETENTION_MILLIS);
        assertThat(answers).hasSameSizeAs(batch.commands());
        Set<Long> moved = movedByTheirOwners(batch, state);
        nextValues.keySet().removeAll(moved);
        numbers.keySet().removeIf(key -> moved.contains(key.sequenceId()));
        for (int i = 0; i < answers.size(); i++) {
            Command command = batch.commands().get(i);
            if (command instanceof Command.Ticketed ticketed) {
                boolean isNew = checkTicket(ticketed.ticket(), answers.get(i));
                if (isNew && answers.get(i) instanceof Answer.Reserved reserved) {
                    checkReserved(reserved, moved, state);
                } else if (isNew && answers.get(i) instanceof Answer.Granted granted) {
                    if (granted.increment() != 0) {
                        checkNoGapNoOverlap(granted, moved, state);
                    } else if (bare(command) instanceof EndNumbersCommand) {
                        ended += granted.first();
                    }
                } else if (isNew && answers.get(i) instanceof Answer.Held held) {
                    assertThat(held.untilLogMillis()).isGreaterThan(timeMillis);
                    helds++;
                }
            } else if (answers.get(i) instanceof Answer.Registered registered) {
                long registration = registered.registration();
                boolean isNew = registrations.add(registration);
                assertThat(isNew || lastSeen.containsKey(registration))
                        .as("registration %s is used again", registration)
                        .isTrue();
                lastSeen.put(registration, timeMillis);
            } else if (command instanceof NumberForCommand number
                    && answers.get(i) instanceof Answer.Granted granted) {
                checkKey(number, granted, moved, state);
            }
        }
    }

    /** The command without its wrappers for the user and the database. */
    static Command bare(Command command) {
        Command asked = command instanceof AsUserCommand as ? as.command() : command;
        return asked instanceof ForDatabaseCommand of ? of.command() : asked;
    }

    private static Answer.Granted granted(Answer.Reserved reserved) {
        return new Answer.Granted(
                reserved.sequenceId(),
                reserved.first(),
                reserved.count(),
                reserved.increment(),
                null);
    }

    /** The sequences that ALTER SEQUENCE or SETVAL changed in this batch. */
    private Set<Long> movedByTheirOwners(Batch batch, GroupState state) {
        Set<Long> moved = new HashSet<>();
        Map<Long, Long> now = new HashMap<>();
        for (Command asked : batch.commands()) {
            Command command = bare(asked);
            SequenceName name = null;
            if (command instanceof AlterSequenceCommand alter) {
                name = new SequenceName(alter.schema(), alter.name());
            } else if (command instanceof SetValueCommand set) {
                name = new SequenceName(set.schema(), set.name());
            }
            Sequence sequence = name == null ? null : state.sequences().find(name);
            if (sequence != null && sequence.epoch() != epochs.getOrDefault(sequence.id(), 0L)) {
                moved.add(sequence.id());
                now.put(sequence.id(), sequence.epoch());
            }
        }
        epochs.putAll(now);
        return moved;
    }

    /** Returns whether this is the first answer to the request id. */
    private boolean checkTicket(Ticket ticket, Answer answer) {
        long registration = ticket.registration();
        if (!lastSeen.containsKey(registration)) {
            assertThat(answer).isEqualTo(Answers.EXPIRED);
            return false;
        }
        lastSeen.put(registration, timeMillis);
        long below = Math.max(ticket.answeredBelow(), settledBelow.getOrDefault(registration, 1L));
        settledBelow.put(registration, below);
        Answer first = firstAnswers.get(new Call(registration, ticket.call()));
        if (ticket.call() < below) {
            assertThat(answer).isEqualTo(ClientRefusals.ACKNOWLEDGED);
        } else if (first != null) {
            assertThat(answer).isEqualTo(first);
            retries++;
        } else if (!answer.equals(Answers.MOVED) && !answer.equals(Answers.BUSY)) {
            assertThat(answer)
                    .isNotEqualTo(Answers.EXPIRED)
                    .isNotEqualTo(ClientRefusals.ACKNOWLEDGED);
            firstAnswers.put(new Call(registration, ticket.call()), answer);
            return true;
        }
        return false;
    }

    /** A new idempotency key gets the next number, and keeps it until the key expires. */
    private void checkKey(
            NumberForCommand asked, Answer.Granted granted, Set<Long> moved, GroupState state) {
        Keyed key = new Keyed(granted.sequenceId(), asked.key());
        Sequence sequence = state.sequences().find(granted.sequenceId());
        if (sequence == null || moved.contains(granted.sequenceId())) {
            nextValues.remove(granted.sequenceId());
            return;
        }
        Numbered known = numbers.get(key);
        if (granted.increment() == 0) {
            assertThat(known == null || known.number() == granted.first())
                    .as("%s has %s, not %s", key, known, granted)
                    .isTrue();
            sameNumbers++;
        } else {
            long keepMillis = sequence.definition().keepKeysSeconds() * 1_000;
            assertThat(known == null || timeMillis - known.atMillis() > keepMillis)
                    .as("%s has %s, and now %s", key, known, granted)
                    .isTrue();
            checkNoGapNoOverlap(granted, moved, state);
            numbers.put(key, new Numbered(granted.first(), timeMillis));
        }
    }

    /** A strict sequence reserves nothing, so the next draw follows the last one. */
    private void checkReserved(Answer.Reserved reserved, Set<Long> moved, GroupState state) {
        if (reserved.count() > 0) {
            checkNoGapNoOverlap(granted(reserved), moved, state);
        } else {
            assertThat(reserved.cache()).isEqualTo(1);
            assertThat(reserved.validMillis()).isZero();
            refusals++;
        }
    }

    /** Unless the sequence cycles, each draw starts where the previous one ended. */
    private void checkNoGapNoOverlap(Answer.Granted granted, Set<Long> moved, GroupState state) {
        long id = granted.sequenceId();
        Sequence sequence = state.sequences().find(id);
        if (sequence == null || moved.contains(id) || sequence.definition().cycle()) {
            nextValues.remove(id);
            return; // dropped or moved in the same batch, or it cycles
        }
        BigInteger first = BigInteger.valueOf(granted.first());
        BigInteger start = BigInteger.valueOf(sequence.definition().start());
        BigInteger expected = nextValues.getOrDefault(id, sequence.epoch() == 0 ? start : first);
        assertThat(first).as("%s", granted).isEqualTo(expected);
        BigInteger count = BigInteger.valueOf(granted.count());
        BigInteger increment = BigInteger.valueOf(granted.increment());
        nextValues.put(id, first.add(count.multiply(increment)));
        grants++;
    }
}
