package io.nextval.server.state.sequences.commands;

import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Summaries;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.Counters;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.sql.model.Days;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the accounts of a group that are due to be summarized, and divides the work into commands.
 * This is the leader's part, and not replicated. One thread at a time.
 *
 * <p>A page waits until its oldest account is overdue by a thirtieth of the age. So a busy page is
 * rewritten about once a day at an age of 30 days, and not for each account.
 */
public final class DueSummaries {
    /** The accounts that one command unpacks. They take a few milliseconds. */
    private static final int ACCOUNTS_PER_COMMAND = 1_024;

    private static final int OVERDUE_PART = 30;

    /** A sequence is searched this many times while a page waits. */
    private static final int SEARCHES = 24;

    /** A change of the definition ends the pause. */
    private record Searched(long id, long epoch) {}

    /** When each sequence may be searched again. */
    private final Map<Searched, Long> pausedUntil = new HashMap<>();

    /**
     * The commands that are due, in the order in which they should be proposed.
     *
     * @param sequences see {@code SequenceTable.view}
     */
    public List<SummarizeCommand> find(PagedTable.View<Sequence> sequences, long wallMillis) {
        pausedUntil.values().removeIf(until -> until <= wallMillis);
        List<SummarizeCommand> commands = new ArrayList<>();
        for (Sequence sequence : sequences) {
            if (Summarizing.appliesTo(sequence)) {
                Searched key = new Searched(sequence.id(), sequence.epoch());
                long ageMillis = sequence.definition().summarizeAfterSeconds() * 1_000;
                if (!pausedUntil.containsKey(key)) {
                    commands.addAll(new Search(sequence, wallMillis, ageMillis).commands());
                    pausedUntil.put(key, wallMillis + ageMillis / OVERDUE_PART / SEARCHES);
                }
            }
        }
        return commands;
    }

    /** Ends all pauses, because commands of the last search were not applied. */
    public void searchAgain() {
        pausedUntil.clear();
    }

    private static final class Search {
        private final Sequence sequence;
        private final long wallMillis;
        private final long untilMillis;
        private final List<SummarizeCommand> commands = new ArrayList<>();
        private final List<SummarizeCommand.Page> pages = new ArrayList<>();
        private int accountsOnPages;

        Search(Sequence sequence, long wallMillis, long ageMillis) {
            this.sequence = sequence;
            this.wallMillis = wallMillis;
            this.untilMillis = wallMillis - ageMillis - ageMillis / OVERDUE_PART;
        }

        List<SummarizeCommand> commands() {
            Counters counters = sequence.counters();
            if (counters == null) {
                add(sequence.accounts(), "", Days.NONE);
            } else {
                boolean dated = sequence.definition().numbering().needsDate();
                for (Counter counter : counters.all()) {
                    add(
                            counter.accounts(),
                            counter.series(),
                            dated ? Math.max(counter.periodStart(), Days.MIN) : Days.NONE);
                }
            }
            endCommand();
            return commands;
        }

        private void add(@Nullable Accounts accounts, String series, int day) {
            if (accounts == null) {
                return;
            }
            for (Summaries.DuePage page : Summaries.duePages(accounts, untilMillis)) {
                if (accountsOnPages + page.accounts() > ACCOUNTS_PER_COMMAND
                        || pages.size() == SummarizeCommand.PAGES_MAX) {
                    endCommand();
                }
                pages.add(new SummarizeCommand.Page(new CounterChoice(series, day), page.number()));
                accountsOnPages += page.accounts();
            }
        }

        private void endCommand() {
            if (!pages.isEmpty()) {
                commands.add(new SummarizeCommand(sequence.id(), wallMillis, pages));
            }
            pages.clear();
            accountsOnPages = 0;
        }
    }
}
