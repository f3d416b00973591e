package io.nextval.server.cli.documents.merge;

import static java.util.Objects.requireNonNull;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.SequenceDefinition;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Passes the accounts of a dump or a cluster to a {@link DocumentJoin}, each number once. One
 * thread.
 *
 * <p>A range that was summarized while the accounts were read covers some that came before it, and
 * replaces them. So this holds back as many accounts as one range can cover.
 */
final class LatestAccounts {
    private final SequenceDefinition definition;
    private final DocumentJoin join;
    private final Deque<AccountEntry> held = new ArrayDeque<>();
    private String series = "";
    private int period;

    LatestAccounts(SequenceDefinition definition, DocumentJoin join) {
        this.definition = definition;
        this.join = join;
    }

    /** Takes the next account. Those of one counter come together, in the order of the sequence. */
    void add(CounterChoice counter, AccountEntry entry) {
        int start = definition.numbering().periodStart(counter.day());
        if (start != period || !counter.series().equals(series)) {
            flush();
            series = counter.series();
            period = start;
        }
        if (entry.summary() != null) {
            removeFrom(entry.number());
        }
        held.addLast(entry);
        if (held.size() > Summary.NUMBERS_MAX) {
            pass(held.removeFirst());
        }
    }

    /** Ranges only grow, so only a skipped one can begin before the number and reach it. */
    private void removeFrom(long number) {
        while (!held.isEmpty() && !isBefore(held.getLast().last(), number)) {
            AccountEntry last = held.removeLast();
            if (last.kind() == AccountEntry.Kind.SKIPPED && isBefore(last.number(), number)) {
                long end = requireNonNull(new Grid(last.number(), last.step()).before(number));
                held.addLast(
                        new AccountEntry(
                                last.kind(),
                                last.number(),
                                end,
                                last.step(),
                                last.drawnMillis(),
                                "",
                                "",
                                last.endedMillis(),
                                "",
                                last.reason()));
            }
        }
    }

    private boolean isBefore(long number, long other) {
        return definition.increment() > 0 ? number < other : number > other;
    }

    /** Passes on the rest, after the last account. */
    void flush() {
        held.forEach(this::pass);
        held.clear();
    }

    private void pass(AccountEntry entry) {
        Summary summary = entry.summary();
        long count =
                summary == null
                        ? 1
                        : Account.summarized(
                                        entry.number(),
                                        new Account.Span(entry.last(), entry.step(), summary),
                                        0,
                                        0)
                                .count();
        join.add(
                new ReportedAccount(
                        series,
                        period,
                        entry.number(),
                        entry.last(),
                        count,
                        Account.State.valueOf(entry.kind().name()),
                        entry.key(),
                        "",
                        entry.day(),
                        "",
                        entry.drawnMillis(),
                        "",
                        entry.endedMillis(),
                        entry.reason(),
                        summary));
    }
}
