package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Summaries;
import io.nextval.server.state.sequences.CounterAccess;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.view.Account;

import java.util.Objects;

/**
 * Applies one {@link SummarizeCommand}. The applying thread only.
 *
 * <p>An account is summarized when two clocks agree that it is old. The wall clock must say that it
 * was settled SUMMARIZE AFTER ago. The log time must say that its key was drawn more than KEEP KEYS
 * ago. The log time cannot jump, so no wrong wall clock makes a key unknown early, which could give
 * a retry a second number.
 */
public final class Summarizing {
    private final SequenceTable table;
    private final SummarizeCommand command;
    private final long nowMillis;
    private int summarized;

    public Summarizing(SequenceTable table, SummarizeCommand command, long nowMillis) {
        this.table = table;
        this.command = command;
        this.nowMillis = nowMillis;
    }

    /** Whether the accounts of a sequence may be summarized now. */
    static boolean appliesTo(Sequence sequence) {
        return sequence.definition().summarizeAfterSeconds() != 0
                && sequence.definition().accounts()
                && !sequence.definition().loading()
                && sequence.violations().isEmpty();
    }

    /** Answers how many accounts it has summarized. */
    public Answer run() {
        Sequence found = table.look(command.sequenceId());
        if (found == null || !appliesTo(found)) {
            return new Answer.Created(0);
        }
        return table.change(
                found.name(),
                sequence -> {
                    for (SummarizeCommand.Page page : command.pages()) {
                        // Like forget, this neither creates a counter nor minds a closed period.
                        var unused =
                                table.counterAccess()
                                        .run(
                                                sequence,
                                                page.counter(),
                                                CounterAccess.Use.FORGET,
                                                counter -> summarize(counter, page.number()));
                    }
                    return new Answer.Created(summarized);
                });
    }

    private Answer summarize(Sequence counter, long number) {
        Accounts accounts = Objects.requireNonNull(counter.accounts());
        long untilMillis =
                command.asOfMillis() - counter.definition().summarizeAfterSeconds() * 1_000;
        summarized +=
                Summaries.summarize(
                        accounts,
                        number,
                        counter.definition().increment(),
                        untilMillis,
                        account -> releaseKey(counter, account),
                        table.accountBook());
        return new Answer.Created(summarized);
    }

    private boolean releaseKey(Sequence counter, Account account) {
        String key = account.key();
        return key == null
                || table.keys()
                        .release(
                                CounterKeys.keyId(counter.series(), key),
                                counter.keyHistory(),
                                account.number(),
                                nowMillis);
    }
}
