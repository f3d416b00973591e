package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.merge.DocumentMerge;
import io.nextval.server.cli.documents.merge.MergeSummary;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.config.StartupException;
import io.nextval.server.migration.ReplicatedTexts;
import io.nextval.server.query.run.SingleCounter;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.AccountList;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters.Position;
import io.nextval.sql.statement.AlterCounters;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;

/** Continues a recovered sequence after its documents. */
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

    /** Moves the sequence, and adds its accounts and keys. */
    MergeSummary apply(PositionSources sources, RecoveredMargins.Decision decision) {
        long beyond = decision.margin().values();
        String reason = beyond == 0 ? REASON : sources.margins().reason(RecoveredGroups.REASON);
        try (DocumentMerge merge =
                new DocumentMerge(name, sequence.definition(), Purpose.RESTORE, reason)) {
            collect(merge);
            PositionRule rule =
                    new PositionRule(
                            sequence.definition(),
                            CounterSettings.of(sequence),
                            decision.withoutEvidence());
            MergeSummary summary =
                    merge.merge(
                            sources.documents().of(name),
                            rule,
                            beyond,
                            sources.margins().lostRows());
            OfflineWriter writer = new OfflineWriter(group, sequence, reason, this::check);
            if (sequence.counters() != null) {
                writer.take(new AlterCounters(name, AlterCounters.Setting.NEW_COUNTERS_SKIP, 0));
            }
            merge.writeTo(writer);
            if (sequence.counters() != null) {
                writer.skipInNewCounters(
                        beyond > 0 ? rule.newCountersSkip() : rule.settings().skip());
            }
            return summary;
        } catch (IOException | SQLException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, "nothing was changed: " + e.getMessage(), e);
        }
    }

    private void collect(DocumentMerge merge) {
        GroupState state = group.state();
        if (sequence.counters() == null) {
            merge.position(new Position("", Days.NONE, sequence.lastValue(), sequence.isCalled()));
        }
        SingleCounter.andOthers(state.sequenceList(), sequence.fullName()::equals)
                .forEach(list -> list.from(0).forEachRemaining(counter -> collect(merge, counter)));
        for (int part = 0; part < DumpedKeys.PARTS; part++) {
            state.dumpedKeys(part).stream()
                    .filter(keys -> keys.sequence().equals(sequence.fullName()))
                    .forEach(keys -> merge.take(new AddKeys(name, keys.packed())));
        }
    }

    private void collect(DocumentMerge merge, CounterInfo counter) {
        CounterChoice choice =
                CounterPositions.counter(
                        sequence.definition().numbering(), counter.series(), counter.periodStart());
        merge.position(
                new Position(
                        choice.series(), choice.day(), counter.lastValue(), counter.isCalled()));
        AccountList accounts = counter.accounts();
        if (accounts == null) {
            return;
        }
        Long forgotten = accounts.forgotten();
        if (forgotten != null) {
            merge.account(choice, AccountEntry.forgotten(forgotten));
        }
        accounts.between(Long.MIN_VALUE, Long.MAX_VALUE, false, false)
                .forEachRemaining(account -> merge.account(choice, entry(account)));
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
                account.day(),
                account.summary());
    }

    private void check(Answer answer) {
        if (answer instanceof Answer.Rejected refusal) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "nothing was changed: sequence "
                            + name.toSql()
                            + " rejects its documents: "
                            + ReplicatedTexts.reword(refusal.message())
                            + ". Correct them, or recover it with a margin");
        }
    }
}
