package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.Command;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Ending;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.AccountAnswers;
import io.nextval.server.state.sequences.CounterAccess.Use;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Selection;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.reads.CounterReads;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.Caller;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The commands on accounts. A user who may draw numbers may settle or void them, and the owner may
 * delete the oldest accounts. The applying thread only.
 *
 * <p>Settling, voiding and forgetting answer with a count, in the same form as setval's value.
 */
public final class AccountCommands {
    private final SequenceTable table;

    public AccountCommands(SequenceTable table) {
        this.table = table;
    }

    /** Why this many numbers cannot be drawn now; null if they can. */
    static @Nullable Answer refusal(
            Sequence sequence, long count, @Nullable String key, SequenceTable table) {
        if (sequence.accounts() == null || count < 1) {
            return null;
        } else if (count > StateLimits.ACCOUNTS_PER_DRAW_MAX) {
            return AccountAnswers.tooManyAtOnce(sequence.name(), count);
        }
        long bytes = Accounts.bytesOf(count, key);
        if (!table.memory().budget().isSet()) {
            return table.accountBook().hasRoom(bytes)
                    ? Quotas.refusal(table, sequence, 0, count, bytes)
                    : AccountAnswers.full();
        }
        return Quotas.noRoom(
                table,
                sequence,
                key == null ? 0 : 1,
                count,
                bytes + count * HeapBytes.PREPAID_REASON);
    }

    /** Opens accounts for the numbers in the answer. */
    static void drawn(Sequence sequence, Answer answer, @Nullable String key, AccountBook book) {
        Accounts accounts = sequence.accounts();
        if (accounts != null && answer instanceof Answer.Granted drawn) {
            accounts.drawn(
                    drawn.first(), drawn.count(), drawn.increment(), key, sequence.day(), book);
        }
    }

    /** Settles or voids all numbers, or on an error none. Answers how many it changed. */
    public Answer end(EndNumbersCommand command, CounterChoice choice, Caller caller) {
        return asDrawer(
                command,
                caller,
                sequence ->
                        table.counterAccess()
                                .run(sequence, choice, Use.END, ordered(one -> end(one, command))));
    }

    /** Settles or voids the numbers of documents, which may belong to several counters. */
    public Answer end(EndDocumentsCommand command, Caller caller, long nowMillis) {
        return asDrawer(command, caller, sequence -> end(sequence, command, nowMillis));
    }

    private Answer asDrawer(
            Command.OnSequence command, Caller caller, Function<Sequence, Answer> action) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailableToDraw(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.may(SequenceCommands.DRAW, sequence.access())) {
            return AccessRefusals.denied("sequence " + name.name());
        } else if (!sequence.definition().accounts()) {
            return Refusals.noAccounts(name);
        }
        return action.apply(sequence);
    }

    private Answer end(Sequence counter, EndNumbersCommand command) {
        Plan plan = new Plan(command.reason());
        Answer refusal =
                plan.add(
                        Objects.requireNonNull(counter.accounts()),
                        counter.name(),
                        command.numbers());
        refusal = refusal != null ? refusal : plan.noRoom(counter);
        return refusal != null ? refusal : endAll(counter, command.numbers(), command.reason());
    }

    private Answer end(Sequence sequence, EndDocumentsCommand command, long nowMillis) {
        DocumentNumbers found = new DocumentNumbers(table, sequence, nowMillis);
        Answer refusal = found.addAll(command);
        if (refusal != null) {
            return refusal;
        }
        Plan plan = new Plan(command.reason());
        for (Map.Entry<CounterChoice, List<Long>> counter : found.byCounter().entrySet()) {
            if (plan.add(
                            Objects.requireNonNull(
                                    CounterReads.accounts(sequence, counter.getKey())),
                            sequence.name(),
                            counter.getValue())
                    instanceof Answer.Rejected rejected) {
                return sequence.counters() == null
                        ? rejected
                        : CounterRefusals.naming(
                                Selection.of(sequence, counter.getKey()), rejected);
            }
        }
        refusal = plan.noRoom(sequence);
        if (refusal != null) {
            return refusal;
        }
        long ended = 0;
        for (Map.Entry<CounterChoice, List<Long>> counter : found.byCounter().entrySet()) {
            // The counter exists, so this cannot be refused.
            ended +=
                    ((Answer.Granted)
                                    table.counterAccess()
                                            .run(
                                                    sequence,
                                                    counter.getKey(),
                                                    Use.END,
                                                    one ->
                                                            endAll(
                                                                    one,
                                                                    counter.getValue(),
                                                                    command.reason())))
                            .first();
        }
        Answer.Granted count = new Answer.Granted(sequence.id(), ended, 1, 0, null);
        NoticeText warning = found.warning();
        return warning == null ? count : new Answer.Warned(count, warning);
    }

    private Answer endAll(Sequence counter, List<Long> numbers, @Nullable String reason) {
        Accounts accounts = Objects.requireNonNull(counter.accounts());
        long ended = 0;
        for (long number : numbers) {
            // The same number may be named twice.
            ended += accounts.end(number, reason, table.accountBook()) ? 1 : 0;
        }
        return new Answer.Granted(counter.id(), ended, 1, 0, null);
    }

    /**
     * Checks that some numbers can be settled or voided, and sums up the memory that this takes.
     */
    private final class Plan {
        private final @Nullable String reason;
        private long named;
        private long open;
        private long splits;
        private long splitBytes;

        Plan(@Nullable String reason) {
            this.reason = reason;
        }

        /** Adds the numbers of one counter, or returns the refusal. */
        @Nullable Answer add(Accounts accounts, SequenceName name, List<Long> numbers) {
            Set<Long> distinctOpen = new HashSet<>();
            for (long number : numbers) {
                Ending ending = Ending.of(accounts, number, reason);
                Answer refusal = refusal(ending, accounts, name, number);
                if (refusal != null) {
                    return refusal;
                } else if (ending == Ending.SKIPPED) {
                    splits++;
                    splitBytes +=
                            Accounts.heapBytesOf(Objects.requireNonNull(accounts.find(number)))
                                    + Accounts.bytesOf(1, reason);
                } else if (ending == Ending.ENDED) {
                    distinctOpen.add(number);
                }
            }
            named += numbers.size();
            open += distinctOpen.size();
            return null;
        }

        @Nullable Answer noRoom(Sequence sequence) {
            Answer refusal = reason == null ? null : noRoomForReasons(sequence, reason);
            return refusal == null && splits > 0
                    ? Quotas.noRoom(table, sequence, 0, 2 * splits, splitBytes)
                    : refusal;
        }

        /**
         * Under a budget, each open number has reserved memory for a short reason, so that it can
         * always be voided and then forgotten. Longer reasons may use a reserve beyond the limits.
         */
        private @Nullable Answer noRoomForReasons(Sequence sequence, String text) {
            if (!table.memory().budget().isSet()) {
                return table.accountBook().hasRoom(Accounts.bytesOf(named, text))
                        ? null
                        : AccountAnswers.full();
            }
            long unpaid =
                    (long) text.getBytes(StandardCharsets.UTF_8).length - HeapBytes.PREPAID_REASON;
            return unpaid <= 0 || open == 0 || fits(sequence, unpaid * open)
                    ? null
                    : AccountAnswers.reasonTooLong();
        }
    }

    /** Whether this many more bytes of reasons fit within the limits and their reserve. */
    private boolean fits(Sequence sequence, long bytes) {
        long more = bytes - table.memory().budget().reasonReserveBytes();
        return Quotas.allowsReasons(table, sequence, bytes)
                && table.memory().dataBytes() + more <= table.memory().budget().dataBytes()
                && table.accountBook().heapBytes() + more <= table.limits().accountBytes();
    }

    private static @Nullable Answer refusal(
            Ending ending, Accounts accounts, SequenceName name, long number) {
        return switch (ending) {
            case ENDED, SKIPPED, SAID_BEFORE -> null;
            case UNKNOWN -> AccountAnswers.notDrawn(name, number);
            case FORGOTTEN -> AccountAnswers.forgotten(name, number);
            case CONTRADICTED -> {
                Account account = accounts.find(number);
                yield AccountAnswers.contradicted(
                        name, number, account == null ? null : account.reason());
            }
        };
    }

    /** Forgets the accounts of all numbers up to one; answers how many there were. */
    public Answer forget(ForgetNumbersCommand command, CounterChoice choice, Caller caller) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        Answer answer = table.unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = table.find(name);
        if (sequence == null) {
            return Refusals.unknownRelation(name);
        } else if (!caller.owns(sequence.access())) {
            return AccessRefusals.mustOwn("sequence " + name.name());
        } else if (!sequence.definition().accounts()) {
            return Refusals.noAccounts(name);
        } else if (sequence.definition().isProtected()) {
            return Refusals.isProtected(name.toSql(), "lose its accounts");
        }
        return table.counterAccess()
                .run(sequence, choice, Use.FORGET, ordered(one -> forget(one, command.upTo())));
    }

    private Answer forget(Sequence sequence, long upTo) {
        Accounts accounts = Objects.requireNonNull(sequence.accounts());
        Account open = accounts.firstOpen();
        if (open != null && !accounts.before(upTo, open.number())) {
            return AccountAnswers.stillOpen(sequence.name(), open.number());
        }
        long forgotten = accounts.forget(upTo, table.accountBook());
        return new Answer.Granted(sequence.id(), forgotten, 1, 0, null);
    }

    /** Adds accounts of a backup, or the numbers that an application has stored. */
    public Answer add(RestoreAccountsCommand command, Caller caller, long nowMillis) {
        SequenceName name = new SequenceName(command.schema(), command.name());
        return table.change(
                name,
                sequence -> {
                    if (!caller.unchecked()) {
                        return Refusals.superusersOnly("add accounts");
                    } else if (!sequence.definition().accounts()) {
                        return Refusals.noAccounts(name);
                    }
                    return restore(sequence, AccountBatch.unpack(command.packed()), nowMillis);
                });
    }

    private Answer restore(Sequence sequence, AccountBatch batch, long nowMillis) {
        CounterChoice counter = batch.counter();
        if (!counter.hasOwnDate() && sequence.definition().numbering().needsDate()) {
            return CounterRefusals.invalid(
                    "the accounts of " + CounterRefusals.shown(sequence) + " require a date", "");
        }
        boolean backup =
                table.damage().enforced()
                        && batch.entries().stream()
                                .noneMatch(entry -> entry.kind() == AccountEntry.Kind.STORED);
        return table.counterAccess()
                .run(
                        sequence,
                        counter,
                        batch.checkOnly()
                                ? (backup ? Use.CHECK_LOAD : Use.CHECK)
                                : (backup ? Use.LOAD : Use.RESTORE),
                        ordered(
                                one ->
                                        new AccountRestore(table, one, backup, nowMillis)
                                                .add(batch)));
    }

    /** Runs a command unless the accounts are out of order. */
    private static Function<Sequence, Answer> ordered(Function<Sequence, Answer> command) {
        return sequence -> {
            Answer refusal = Damage.refusalOfAccounts(sequence);
            return refusal != null ? refusal : command.apply(sequence);
        };
    }
}
