package io.nextval.server.cli.recovery;

import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.Statement;

import java.util.function.Consumer;

/**
 * Writes the records of one sequence to the state of a stopped node.
 *
 * @param reason what the accounts record for skipped numbers
 * @param check takes each answer, and throws if it is a refusal
 */
record OfflineWriter(
        OfflineGroup group, SequenceInfo sequence, String reason, Consumer<Answer> check)
        implements RecordSink {
    @Override
    public void take(Statement record) {
        String schema = sequence.schema();
        String name = sequence.name();
        if (record instanceof AdvanceCounters advance) {
            advance.positions().forEach(this::move);
        } else if (record instanceof AddAccounts accounts) {
            apply(new RestoreAccountsCommand(group.ticket(), schema, name, accounts.packed()));
        } else if (record instanceof AddKeys keys) {
            apply(new AddKeysCommand(group.ticket(), schema, name, keys.packed()));
        } else {
            AlterCounters alter = (AlterCounters) record;
            apply(
                    new AlterCountersCommand(
                            group.ticket(), schema, name, alter.setting(), alter.value()));
        }
    }

    private void apply(Command command) {
        check.accept(group.apply(command));
    }

    void move(AdvanceCounters.Position to) {
        if (sequence.counters() == null) {
            Position next =
                    new PositionRule(sequence.definition(), 0).continued(to.value(), to.called());
            move(next.value(), next.ended());
        } else {
            CounterChoice counter = AdvanceCountersCommand.choice(to);
            SequenceName name = sequence.fullName();
            check.accept(group.state().moveOn(name, counter, to.value(), to.called(), reason));
        }
    }

    /** Moves a sequence without counters. Unlike setval, this keeps its keys. */
    void move(long value, boolean called) {
        group.stampNow();
        check.accept(group.state().moveOn(sequence.fullName(), value, called, reason));
    }

    /** Adds to NEW COUNTERS SKIP. Unlike a command, this cannot be refused. */
    void skipInNewCounters(long more) {
        group.state().skipInNewCounters(sequence.fullName(), more);
    }
}
