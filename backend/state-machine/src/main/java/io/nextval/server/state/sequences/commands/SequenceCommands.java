package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.SetSequenceOwnerCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.AccountAnswers;
import io.nextval.server.state.sequences.Alteration;
import io.nextval.server.state.sequences.CounterAccess.Use;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.DamageAnswers;
import io.nextval.server.state.sequences.DefinitionCheck;
import io.nextval.server.state.sequences.Locks;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceRefusals;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.Skips;
import io.nextval.server.state.sequences.reads.Codes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.NumbersLeft;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.SequenceUsage;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The commands on single sequences, by PostgreSQL's rules and in its order of checks: the group
 * owns the slot, the sequence exists, the caller has the privilege. The applying thread only.
 *
 * <p>ALTER, DROP, REVOKE and a change of owner are answered only after all earlier leases have
 * expired, see {@link Answer.Held}. So is a command that finds the change already made, or that
 * creates a sequence under the name of a dropped one.
 */
public final class SequenceCommands {
    static final int DRAW = Privileges.USAGE | Privileges.UPDATE;

    private final SequenceTable table;
    private final Locks locks;

    public SequenceCommands(SequenceTable table, Locks locks) {
        this.table = table;
        this.locks = locks;
    }

    public Answer next(NextCommand command, CounterChoice choice, Caller caller, long nowMillis) {
        long id = command.sequenceId();
        if (!table.serves(Slots.ofId(id))) {
            return Answers.MOVED;
        }
        Sequence sequence = table.find(id);
        if (sequence == null) {
            return SequenceRefusals.unknownId(id);
        }
        return sequence.locked() || locks.isFrozen(Slots.ofId(id))
                ? Answers.BUSY
                : drawFrom(sequence, choice, command.count(), command.atomic(), caller, nowMillis);
    }

    /**
     * Draws by name.
     *
     * @param asCode whether to draw one number and include its formatted text
     */
    public Answer nextByName(
            NextByNameCommand command,
            CounterChoice choice,
            boolean asCode,
            Caller caller,
            long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToDraw(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        }
        return asCode
                ? drawCode(sequence, choice, caller, nowMillis)
                : drawFrom(sequence, choice, command.count(), command.atomic(), caller, nowMillis);
    }

    private Answer drawFrom(
            Sequence sequence,
            CounterChoice choice,
            long count,
            boolean atomic,
            Caller caller,
            long nowMillis) {
        if (!caller.may(DRAW, sequence.access())) {
            return AccessRefusals.denied(shown(sequence));
        } else if (sequence.counters() == null && choice.series().isEmpty()) {
            return draw(sequence, count, atomic, nowMillis, null);
        }
        return table.counterAccess()
                .run(
                        sequence,
                        choice,
                        Use.DRAW,
                        counter -> draw(counter, count, atomic, nowMillis, null));
    }

    private Answer drawCode(
            Sequence sequence, CounterChoice choice, Caller caller, long nowMillis) {
        if (!caller.may(DRAW, sequence.access())) {
            return AccessRefusals.denied(shown(sequence));
        }
        Answer drawn =
                table.counterAccess()
                        .run(
                                sequence,
                                choice,
                                Use.DRAW,
                                counter -> {
                                    Answer refusal = Codes.refusalOfNext(counter);
                                    return refusal != null
                                            ? refusal
                                            : draw(counter, 1, true, nowMillis, null);
                                });
        return Codes.of(drawn, sequence, choice.series(), choice.day());
    }

    /**
     * Draws from a sequence without counters, or from one counter. Does not check privileges.
     *
     * @param key the idempotency key to record in the number's account, or null
     */
    Answer draw(
            Sequence sequence, long count, boolean atomic, long nowMillis, @Nullable String key) {
        AccountBook book = table.accountBook();
        Answer refusal = table.damage().refusalToDraw(sequence, nowMillis);
        if (refusal == null) {
            refusal = AccountCommands.refusal(sequence, count, key, table);
        }
        if (refusal != null) {
            return refusal;
        }
        long before = sequence.lastValue();
        Answer answer = sequence.draw(count, atomic, table.hour());
        AccountCommands.drawn(sequence, answer, key, book);
        if (sequence.nearsEnd()) {
            table.exhaustionMarks().movedFrom(sequence, before, nowMillis);
        }
        return answer;
    }

    public Answer reserve(ReserveCommand command, Caller caller, long nowMillis) {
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
        answer = Damage.refusalToDraw(sequence);
        if (answer != null) {
            return answer;
        }
        long before = sequence.lastValue();
        Answer reserved =
                sequence.reserve(command.count(), command.validMillis(), nowMillis, table.hour());
        if (sequence.nearsEnd()) {
            table.exhaustionMarks().movedFrom(sequence, before, nowMillis);
        }
        return reserved;
    }

    /** The answer is held while a dropped sequence of this name has unexpired leases. */
    public Answer create(CreateSequenceCommand command, Caller caller, long nowMillis) {
        int slot = Slots.of(command.schema(), command.name());
        if (!table.owns(slot)) {
            return Answers.MOVED;
        }
        SequenceName name = new SequenceName(command.schema(), command.name());
        if (locks.covers(name) || locks.dropped().contains(command.schemaId())) {
            return Answers.BUSY; // a node that has not seen the drop yet will retry
        }
        long blockUntil = table.droppedBlocks().untilMillis(name);
        if (table.find(name) != null) {
            return BlockLeases.hold(
                    blockUntil,
                    nowMillis,
                    command.ifNotExists()
                            ? Answers.alreadyExists(name)
                            : SequenceRefusals.exists(name));
        }
        SequenceDefinition definition = Creations.asCreated(command.definition(), table);
        boolean enforced = table.damage().enforced();
        String problem = DefinitionCheck.problemOf(definition);
        problem =
                problem == null && enforced ? DefinitionCheck.ambiguity(null, definition) : problem;
        if (problem != null) {
            return SequenceRefusals.badDefinition(problem);
        }
        if (table.size() + table.transfers().incomingSize().sequences()
                >= table.limits().sequences()) {
            return SequenceRefusals.tooManySequences(table.group());
        }
        if (!table.memory().hasRoom(HeapBytes.sequence(name, definition))) {
            return Refusals.noMemory("another sequence");
        }
        long id = table.nextId(slot);
        if (id < 0) {
            return SequenceRefusals.slotUsedUp(slot);
        }
        new Creations(table, caller.id(), nowMillis).make(id, name, definition);
        List<NoticeText> notices = new ArrayList<>();
        if (definition.leaderBlocks()) {
            notices.add(Answers.servedByLeader(name, definition.cache()));
        } else if (definition.ordered() && definition.cache() > 1) {
            notices.add(Answers.servedStrictly(name, definition.cache()));
        }
        if (enforced && !definition.loading()) {
            notices.addAll(DefinitionCheck.warnings(definition.numbering()));
        }
        NoticeText dropped = table.droppedNumbers().notice(name, definition, enforced);
        if (dropped != null) {
            notices.add(dropped);
        }
        return BlockLeases.hold(
                blockUntil, nowMillis, notices.isEmpty() ? Answers.DONE : new Answer.Done(notices));
    }

    public Answer drop(DropSequenceCommand command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return BlockLeases.hold(
                    table.droppedBlocks().untilMillis(name),
                    nowMillis,
                    command.ifExists()
                            ? Answers.doesNotExist(name)
                            : Refusals.unknownSequence(name));
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn(shown(sequence));
        } else if (sequence.definition().isProtected()) {
            return Refusals.isProtected(name.toSql(), "be dropped");
        }
        NoticeText loss = loss(table, sequence, sequence.keyCount(), sequence.accountCount());
        table.remove(sequence, nowMillis);
        return BlockLeases.hold(
                sequence.blockUntilMillis(),
                nowMillis,
                loss == null ? Answers.DONE : new Answer.Done(List.of(loss)));
    }

    /** The warning that a command has deleted keys or accounts; null if there is none to give. */
    static @Nullable NoticeText loss(
            SequenceTable table, Sequence sequence, long keys, long accounts) {
        return table.stamped()
                ? SequenceUsage.loss("sequence \"" + sequence.name().name() + '"', keys, accounts)
                : null;
    }

    public Answer alter(AlterSequenceCommand command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return command.ifExists()
                    ? BlockLeases.hold(
                            table.droppedBlocks().untilMillis(name),
                            nowMillis,
                            Answers.relationDoesNotExist(name))
                    : Refusals.unknownRelation(name);
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn(shown(sequence));
        }
        boolean enforced = table.damage().enforced();
        Alteration to = Alteration.of(sequence, command, table);
        if (to.problem() != null) {
            return SequenceRefusals.badDefinition(to.problem());
        } else if (to.definition().isProtected()
                && sequence.definition().accounts()
                && !to.definition().accounts()) {
            return Refusals.isProtected(name.toSql(), "lose its accounts");
        }
        Answer refusal =
                CounterCommands.refusalToAlter(
                        sequence, to.definition(), command.restart(), enforced);
        if (refusal != null) {
            return refusal;
        }
        long numbering = HeapBytes.numbering(to.definition().numbering());
        if (!table.memory()
                .hasRoom(numbering - HeapBytes.numbering(sequence.definition().numbering()))) {
            return Refusals.noMemory("a longer definition");
        }
        Accounts accounts = sequence.accounts();
        if (accounts != null && to.definition().accounts()) {
            boolean damaged = !sequence.violations().isEmpty();
            if (damaged
                    && (command.restart()
                            || to.definition().increment() < 0 != accounts.downwards())) {
                return DamageAnswers.refusal(sequence, sequence.violations().get(0));
            } else if (!damaged && !to.goesOn(accounts)) {
                return AccountAnswers.wouldGoBack(name, accounts.last());
            }
        }
        if (!sequence.definition().accounts()
                && to.definition().accounts()
                && !table.memory().hasRoom(HeapBytes.ACCOUNT_LIST)) {
            return Refusals.noMemory("more accounts");
        }
        Answer noRoom =
                command.restart() && to.definition().accounts()
                        ? Skips.recordIfBegun(table, sequence, to.lastValue(), false, "RESTART")
                        : null;
        if (noRoom != null) {
            return noRoom;
        }
        List<NoticeText> notices = new ArrayList<>();
        NoticeText loss = apply(sequence, to, command.restart(), nowMillis);
        if (loss != null) {
            notices.add(loss);
        }
        SequenceDefinition definition = to.definition();
        if (enforced && !definition.numbering().numbersLike(sequence.definition().numbering())) {
            notices.addAll(DefinitionCheck.warnings(definition.numbering()));
        }
        boolean said = command.options().ordered() != null || command.options().cache() != null;
        if (definition.leaderBlocks() && !sequence.definition().leaderBlocks()) {
            notices.add(Answers.servedByLeader(name, definition.cache()));
        } else if (said
                && !definition.leaderBlocks()
                && definition.ordered()
                && definition.cache() > 1) {
            notices.add(Answers.servedStrictly(name, definition.cache()));
        } else if (table.knowsLeaderBlocks()
                && command.options().ordered() == null
                && sequence.definition().ordered()
                && !definition.ordered()) {
            notices.add(Answers.losesOrder(name, definition.cache()));
        }
        return BlockLeases.hold(
                sequence.blockUntilMillis(),
                nowMillis,
                notices.isEmpty() ? Answers.DONE : new Answer.Done(notices));
    }

    /** Alters the sequence. Returns the warning about deleted keys or accounts, or null. */
    private @Nullable NoticeText apply(
            Sequence sequence, Alteration to, boolean restart, long nowMillis) {
        int markBefore = NumbersLeft.markPassed(sequence.definition(), sequence.lastValue());
        Sequence altered = sequence.altered(to);
        long accounts =
                altered.definition().accounts()
                        ? sequence.accountCount() - altered.accountCount()
                        : sequence.accountCount();
        boolean endsKeys = restart && !table.keyOwners().surviveMoves(altered);
        boolean expiresKeys =
                !endsKeys
                        && sequence.keyCount() > 0
                        && (accounts > 0
                                || to.definition().keepKeysSeconds()
                                        < sequence.definition().keepKeysSeconds());
        long keys =
                endsKeys
                        ? sequence.keyCount()
                        : expiresKeys
                                ? table.keys().countKept(sequence.keyHistory(), nowMillis)
                                : 0;
        if (endsKeys) {
            table.keyOwners().end(altered);
        }
        table.replace(sequence, altered);
        if (sequence.accounts() != altered.accounts()) {
            table.close(sequence.accounts());
        }
        Counters counters = altered.counters();
        if (counters != null && sequence.definition().accounts() && !to.definition().accounts()) {
            CounterCommands.dropAccounts(table, altered, counters);
        }
        boolean datesInOrder = to.definition().numbering().datesInOrder();
        if (counters != null && datesInOrder != sequence.definition().numbering().datesInOrder()) {
            counters.resetDates(datesInOrder);
        }
        table.exhaustionMarks().moved(altered, markBefore, nowMillis);
        keys -= expiresKeys ? table.keys().countKept(altered.keyHistory(), nowMillis) : 0;
        keys = Math.max(0, keys);
        if (table.damage().enforced()
                && altered.counters() == null
                && mayReissue(sequence, altered)) {
            keys += table.keyOwners().forgetAhead(altered);
        }
        table.damage().recheck(altered, nowMillis);
        return loss(table, sequence, keys, accounts);
    }

    /** Whether an alteration may have put a sequence before numbers that its keys have. */
    private static boolean mayReissue(Sequence before, Sequence after) {
        return !after.definition().cycle()
                && (before.definition().cycle()
                        || before.definition().increment() < 0 != after.definition().increment() < 0
                        || !(after.hasPassed(before.lastValue())
                                || (after.lastValue() == before.lastValue()
                                        && !before.isCalled())));
    }

    public Answer setQuota(SetQuotaCommand command, Caller caller) {
        return Quotas.set(table, command, caller);
    }

    public Answer comment(CommentSequenceCommand command, Caller caller) {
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

    /** The answer to a REVOKE is held until the leases expire; a GRANT need not wait. */
    public Answer grant(GrantOnSequenceCommand command, Caller caller, long nowMillis) {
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
                ? BlockLeases.hold(sequence.blockUntilMillis(), nowMillis, Answers.DONE)
                : Answers.DONE;
    }

    public Answer setOwner(SetSequenceOwnerCommand command, Caller caller, long nowMillis) {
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
        return BlockLeases.hold(sequence.blockUntilMillis(), nowMillis, Answers.DONE);
    }

    private static String shown(Sequence sequence) {
        return "sequence " + sequence.name().name();
    }
}
