package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.CounterSettings;
import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.cli.backup.Position;
import io.nextval.server.cli.documents.DocumentMerge;
import io.nextval.server.cli.documents.DocumentSources;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.config.StartupException;
import io.nextval.server.query.run.SingleCounter;
import io.nextval.server.state.Answer;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.CounterSummary;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.Days;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Continues a recovered sequence directly after its documents, in place of a margin. */
final class RecoveredDocuments {
    static final String REASON = "on no document at nextval recover";

    private final OfflineGroup group;
    private final SequenceInfo sequence;
    private final QualifiedName name;

    RecoveredDocuments(OfflineGroup group, SequenceInfo sequence) {
        this.group = group;
        this.sequence = sequence;
        this.name = nameOf(sequence);
    }

    static QualifiedName nameOf(SequenceInfo sequence) {
        return new QualifiedName(sequence.schema(), sequence.name());
    }

    /** Moves the sequence, adds its accounts and keys, and returns the lines of the report. */
    List<String> apply(DocumentSources documents) throws IOException {
        try (DocumentMerge merge = new DocumentMerge(name, sequence.definition(), REASON)) {
            collect(merge);
            CounterSummary summary = sequence.counters();
            merge.merge(
                    documents.of(name),
                    summary == null
                            ? CounterSettings.NONE
                            : new CounterSettings(summary.closedBefore(), 0, summary.quota()),
                    documents.partial());
            if (summary != null) {
                check(
                        group.apply(
                                new AlterCountersCommand(
                                        group.ticket(),
                                        sequence.schema(),
                                        sequence.name(),
                                        AlterCounters.Setting.NEW_COUNTERS_SKIP,
                                        0)));
            }
            for (AdvanceCounters.Position position : merge.positions()) {
                check(
                        summary == null
                                ? group.moveOn(
                                        sequence.fullName(),
                                        Position.of(
                                                sequence.definition(),
                                                position.value(),
                                                position.called(),
                                                0),
                                        REASON)
                                : group.state()
                                        .moveOn(
                                                sequence.fullName(),
                                                AdvanceCountersCommand.choice(position),
                                                position.value(),
                                                position.called(),
                                                REASON));
            }
            merge.accountBatches()
                    .forEach(
                            packed ->
                                    check(
                                            group.apply(
                                                    new RestoreAccountsCommand(
                                                            group.ticket(),
                                                            sequence.schema(),
                                                            sequence.name(),
                                                            packed))));
            merge.keyBatches()
                    .forEach(
                            packed ->
                                    check(
                                            group.apply(
                                                    new AddKeysCommand(
                                                            group.ticket(),
                                                            sequence.schema(),
                                                            sequence.name(),
                                                            packed))));
            return merge.report();
        }
    }

    private void collect(DocumentMerge merge) {
        GroupState state = group.state();
        if (sequence.counters() == null) {
            merge.add(
                    new AdvanceCounters.Position(
                            "", Days.NONE, sequence.lastValue(), sequence.isCalled()));
        }
        SingleCounter.andOthers(state.sequenceList(), sequence.fullName()::equals)
                .forEach(list -> list.from(0).forEachRemaining(counter -> collect(merge, counter)));
        for (int part = 0; part < DumpedKeys.PARTS; part++) {
            state.dumpedKeys(part).stream()
                    .filter(keys -> keys.sequence().equals(sequence.fullName()))
                    .forEach(keys -> PackedKey.unpack(keys.packed()).forEach(merge::add));
        }
    }

    private void collect(DocumentMerge merge, CounterInfo counter) {
        CounterChoice choice =
                new CounterChoice(
                        counter.series(),
                        sequence.definition().numbering().needsDate()
                                ? Math.max(counter.periodStart(), Days.MIN)
                                : Days.NONE);
        merge.add(
                new AdvanceCounters.Position(
                        choice.series(), choice.day(), counter.lastValue(), counter.isCalled()));
        AccountList accounts = counter.accounts();
        if (accounts == null) {
            return;
        }
        Long forgotten = accounts.forgotten();
        if (forgotten != null) {
            merge.add(choice, AccountEntry.forgotten(forgotten));
        }
        accounts.between(Long.MIN_VALUE, Long.MAX_VALUE, false, false)
                .forEachRemaining(account -> merge.add(choice, entry(account)));
    }

    private static AccountEntry entry(Account account) {
        Account.Span span = account.span();
        return new AccountEntry(
                AccountEntry.Kind.valueOf(account.state().name()),
                account.number(),
                account.last(),
                span == null ? 0 : span.step(),
                account.drawnMillis(),
                "",
                Objects.requireNonNullElse(account.key(), ""),
                account.endedMillis(),
                "",
                Objects.requireNonNullElse(account.reason(), ""),
                account.day());
    }

    private void check(Answer answer) {
        if (answer instanceof Answer.Rejected refusal) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "nothing was changed: sequence "
                            + name.toSql()
                            + " does not take its documents: "
                            + refusal.message()
                            + ". Correct them, or recover it with a margin");
        }
    }
}
