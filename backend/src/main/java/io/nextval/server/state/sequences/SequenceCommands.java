package io.nextval.server.state.sequences;

import io.nextval.server.command.Command;
import io.nextval.server.command.PackedKeys;
import io.nextval.server.command.Privileges;
import io.nextval.server.state.Answer;
import io.nextval.server.state.Answers;
import io.nextval.server.state.HeapBytes;
import io.nextval.server.state.Holds;
import io.nextval.server.state.NoticeText;
import io.nextval.server.state.NumbersLeft;
import io.nextval.server.state.Refusals;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.Slots;
import io.nextval.server.state.StateLimits;
import io.nextval.server.state.access.Access;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.access.Caller;
import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.keys.KeyId;
import io.nextval.server.state.keys.Keys;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What the clients of a sequencer group ask of its sequences, by PostgreSQL's rules and with its
 * order of checks: is it here, is it there, may they. The applying thread only.
 *
 * <p>What changes a sequence under its drivers' hands, ALTER, SETVAL, DROP, REVOKE and another
 * owner, is answered when nothing is left that they reserved before, see {@link Answer.Held}; and
 * so is whoever finds that it was done already, or creates a sequence in the place of another.
 */
public final class SequenceCommands {
    static final int DRAW = Privileges.USAGE | Privileges.UPDATE;

    private final SequenceTable table;
    private final Locks locks;

    public SequenceCommands(SequenceTable table, Locks locks) {
        this.table = table;
        this.locks = locks;
    }

    public Answer next(Command.Next command, Caller caller, long nowMillis) {
        long id = command.sequenceId();
        if (!table.owns(Slots.ofId(id))) {
            return Answers.MOVED;
        }
        Sequence sequence = table.find(id);
        if (sequence == null) {
            return SequenceRefusals.unknownId(id);
        }
        return sequence.locked()
                ? Answers.BUSY
                : draw(sequence, command.count(), command.atomic(), caller, nowMillis, null);
    }

    public Answer nextByName(Command.NextByName command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToDraw(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        return sequence == null
                ? Refusals.unknownRelation(name)
                : draw(sequence, command.count(), command.atomic(), caller, nowMillis, null);
    }

    /**
     * The number of a key: the one that it got in this history of the sequence, or else the next.
     */
    public Answer numberFor(Command.NumberFor command, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToDraw(name);
        if (answer != null) {
            return answer;
        }
        Caller caller = Caller.of(command);
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.may(DRAW, sequence.access())) {
            return AccessRefusals.denied(shown(sequence));
        }
        Keys keys = table.keys();
        KeyId hash = KeyId.hash(command.key());
        int history = sequence.keyHistory();
        if (history != 0) {
            long keepSeconds = sequence.definition().keepKeysSeconds();
            Long known = keys.find(hash.in(history), keepSeconds, nowMillis);
            if (known != null) {
                return new Answer.Granted(sequence.id(), known, 1, 0, null);
            }
        }
        if (command.known() || keys.isFull(1)) {
            return SequenceRefusals.tooManyKeys();
        }
        if (!table.memory().hasRoom(HeapBytes.KEY)) {
            return Refusals.noMemory("another key");
        }
        Answer drawn = draw(sequence, 1, true, caller, nowMillis, command.key());
        if (drawn instanceof Answer.Rejected) {
            return drawn;
        }
        history = historyOf(sequence);
        long number = sequence.lastValue();
        keys.put(hash.in(history), history, number, nowMillis);
        return new Answer.Granted(
                sequence.id(), number, 1, sequence.definition().increment(), null);
    }

    private int historyOf(Sequence sequence) {
        if (sequence.keyHistory() == 0) {
            table.beginKeys(sequence, table.keys().nextHistory());
        }
        return sequence.keyHistory();
    }

    /**
     * Keys of a dump. One whose number the sequence is still to give is left out: it was drawn
     * after the sequence was written down.
     */
    public Answer addKeys(Command.AddKeys command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Answers.relationDoesNotExist(name); // dropped while the dump was written
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn(shown(sequence));
        }
        Keys keys = table.keys();
        ByteBuffer packed = PackedKeys.read(command.packed());
        if (keys.isFull(packed.remaining() / PackedKeys.KEY_BYTES)) {
            return SequenceRefusals.tooManyKeys();
        }
        if (!table.memory()
                .hasRoom((long) packed.remaining() / PackedKeys.KEY_BYTES * HeapBytes.KEY)) {
            return Refusals.noMemory("more keys");
        }
        int history = historyOf(sequence);
        long keepSeconds = sequence.definition().keepKeysSeconds();
        while (packed.hasRemaining()) {
            KeyId id = new KeyId(packed.getLong(), packed.getLong()).in(history);
            long number = packed.getLong();
            long atMillis = nowMillis - Math.max(0, packed.getInt()) * 1_000L;
            if (sequence.isBehind(number) && keys.find(id, keepSeconds, nowMillis) == null) {
                keys.put(id, history, number, atMillis);
            }
        }
        return Answers.DONE;
    }

    /**
     * @param key what the account of the number says that it was drawn for; null for nothing
     */
    private Answer draw(
            Sequence sequence,
            long count,
            boolean atomic,
            Caller caller,
            long nowMillis,
            @Nullable String key) {
        if (!caller.may(DRAW, sequence.access())) {
            return AccessRefusals.denied(shown(sequence));
        }
        AccountBook book = table.accountBook();
        Answer refusal = AccountCommands.refusal(sequence, count, key, table);
        if (refusal != null) {
            return refusal;
        }
        long before = sequence.lastValue();
        Answer answer = sequence.draw(count, atomic, table.hour());
        AccountCommands.drawn(sequence, answer, key, nowMillis, book);
        if (sequence.nearsEnd()) {
            moved(sequence, before, nowMillis);
        }
        return answer;
    }

    private void moved(Sequence sequence, long lastValueBefore, long nowMillis) {
        int markBefore = NumbersLeft.markPassed(sequence.definition(), lastValueBefore);
        table.endings().moved(sequence, markBefore, nowMillis);
    }

    public Answer reserve(Command.Reserve command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToReserve(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.may(DRAW, sequence.access())) {
            return AccessRefusals.denied(shown(sequence));
        }
        long before = sequence.lastValue();
        Answer reserved =
                sequence.reserve(command.count(), command.validMillis(), nowMillis, table.hour());
        if (sequence.nearsEnd()) {
            moved(sequence, before, nowMillis);
        }
        return reserved;
    }

    /** Held back if drivers may have reserved values of the sequence that had the name before. */
    public Answer create(Command.CreateSequence command, Caller caller, long nowMillis) {
        int slot = Slots.of(command.schema(), command.name());
        if (!table.owns(slot)) {
            return Answers.MOVED;
        }
        SequenceName name = new SequenceName(command.schema(), command.name());
        if (locks.covers(name) || locks.dropped().contains(command.schemaId())) {
            return Answers.BUSY; // a node that has not heard of the drop yet tries again
        }
        long blockUntil = table.droppedBlocks().untilMillis(name);
        if (table.find(name) != null) {
            return Holds.hold(
                    blockUntil,
                    nowMillis,
                    command.ifNotExists()
                            ? Answers.alreadyExists(name)
                            : SequenceRefusals.exists(name));
        }
        SequenceDefinition definition = command.definition();
        String problem = DefinitionCheck.problemOf(definition);
        if (problem != null) {
            return SequenceRefusals.badDefinition(problem);
        }
        if (table.size() >= StateLimits.SEQUENCES_PER_GROUP_MAX) {
            return SequenceRefusals.tooManySequences(table.group());
        }
        if (!table.memory().hasRoom(HeapBytes.sequence(name, definition.accounts()))) {
            return Refusals.noMemory("another sequence");
        }
        long id = table.nextId(slot);
        if (id < 0) {
            return SequenceRefusals.slotUsedUp(slot);
        }
        new Creations(table, caller.id(), nowMillis).make(id, name, definition);
        List<NoticeText> notices = new ArrayList<>();
        if (definition.ordered() && definition.cache() > 1) {
            notices.add(Answers.servedStrictly(name, definition.cache()));
        }
        NoticeText dropped = table.droppedNumbers().notice(name, definition);
        if (dropped != null) {
            notices.add(dropped);
        }
        return Holds.hold(
                blockUntil, nowMillis, notices.isEmpty() ? Answers.DONE : new Answer.Done(notices));
    }

    public Answer drop(Command.DropSequence command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Holds.hold(
                    table.droppedBlocks().untilMillis(name),
                    nowMillis,
                    command.ifExists()
                            ? Answers.doesNotExist(name)
                            : Refusals.unknownSequence(name));
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn(shown(sequence));
        }
        table.remove(sequence, nowMillis);
        return Holds.hold(sequence.blockUntilMillis(), nowMillis, Answers.DONE);
    }

    public Answer alter(Command.AlterSequence command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return command.ifExists()
                    ? Holds.hold(
                            table.droppedBlocks().untilMillis(name),
                            nowMillis,
                            Answers.relationDoesNotExist(name))
                    : Refusals.unknownRelation(name);
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn(shown(sequence));
        }
        Alteration to = Alteration.of(sequence, command);
        if (to.problem() != null) {
            return SequenceRefusals.badDefinition(to.problem());
        }
        Accounts accounts = sequence.accounts();
        if (accounts != null && to.definition().accounts() && !to.goesOn(accounts)) {
            return AccountAnswers.wouldGoBack(name, accounts.last());
        }
        if (accounts == null
                && to.definition().accounts()
                && !table.memory().hasRoom(HeapBytes.ACCOUNT_LIST)) {
            return Refusals.noMemory("more accounts");
        }
        int markBefore = NumbersLeft.markPassed(sequence.definition(), sequence.lastValue());
        Sequence altered = sequence.altered(to);
        if (command.restart()) {
            table.endKeys(altered);
        }
        table.replace(sequence, altered);
        if (accounts != altered.accounts()) {
            table.close(accounts);
        }
        table.endings().moved(altered, markBefore, nowMillis);
        SequenceDefinition definition = to.definition();
        boolean said = command.options().ordered() != null || command.options().cache() != null;
        return Holds.hold(
                sequence.blockUntilMillis(),
                nowMillis,
                said && definition.ordered() && definition.cache() > 1
                        ? new Answer.Done(List.of(Answers.servedStrictly(name, definition.cache())))
                        : Answers.DONE);
    }

    public Answer setValue(Command.SetValue command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.may(Privileges.UPDATE, sequence.access())) {
            return AccessRefusals.denied(shown(sequence));
        }
        long before = sequence.lastValue();
        Answer set = sequence.set(command.value(), command.called());
        if (!(set instanceof Answer.Rejected)) {
            table.endKeys(sequence);
        }
        moved(sequence, before, nowMillis);
        return set instanceof Answer.Rejected
                ? set
                : Holds.hold(sequence.blockUntilMillis(), nowMillis, set);
    }

    public Answer comment(Command.CommentSequence command, Caller caller) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn(shown(sequence));
        }
        String text = "".equals(command.comment()) ? null : command.comment();
        if (!table.memory().hasRoom(HeapBytes.text(text) - HeapBytes.text(sequence.comment()))) {
            return Refusals.noMemory("a longer comment");
        }
        return table.comment(sequence, text)
                ? Answers.DONE
                : SequenceRefusals.tooManyComments(table.group());
    }

    /** A REVOKE is held; a GRANT takes nothing from anybody. */
    public Answer grant(Command.GrantOnSequence command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        }
        Access access = sequence.access();
        if (!caller.owns(access)) {
            return access.allows(caller.id(), Privileges.ON_SEQUENCE)
                    ? AccessRefusals.nothingToGrant(name.name(), command.revoke())
                    : AccessRefusals.denied(shown(sequence));
        }
        Access changed =
                access.changed(
                        command.revoke(),
                        command.privileges(),
                        command.userIds(),
                        Privileges.ON_SEQUENCE);
        if (changed == null) {
            return AccessRefusals.tooManyGrants(shown(sequence));
        }
        long more = (long) changed.grants().size() - access.grants().size();
        if (!command.revoke() && !table.memory().hasRoom(more * HeapBytes.GRANT)) {
            return Refusals.noMemory("more grants");
        } else if (!table.access(sequence, changed)) {
            return AccessRefusals.tooManyGrantsInGroup(table.group());
        }
        return command.revoke()
                ? Holds.hold(sequence.blockUntilMillis(), nowMillis, Answers.DONE)
                : Answers.DONE;
    }

    public Answer setOwner(Command.SetSequenceOwner command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        }
        Access access = sequence.access();
        if (!caller.owns(access)) {
            return AccessRefusals.mustOwn(shown(sequence));
        } else if (access.owner() != command.userId()) {
            if (!caller.unchecked()) {
                return AccessRefusals.canNotGive(name.name());
            }
            Access given = access.givenTo(command.userId(), Privileges.ON_SEQUENCE);
            if (!table.access(sequence, given)) {
                return AccessRefusals.tooManyGrantsInGroup(table.group());
            }
        }
        return Holds.hold(sequence.blockUntilMillis(), nowMillis, Answers.DONE);
    }

    private static String shown(Sequence sequence) {
        return "sequence " + sequence.name().name();
    }
}
