package io.nextval.server.cli.backup;

import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.CounterChoice;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SqlLimits;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.Statement;

import java.util.ArrayList;
import java.util.List;

/** Divides positions, accounts and keys into records that fit the limits of a command. Pure. */
public final class RecordBatches {
    private RecordBatches() {}

    public static List<Statement> positions(
            QualifiedName name, List<AdvanceCounters.Position> positions) {
        List<Statement> records = new ArrayList<>();
        int size = AdvanceCounters.POSITIONS_MAX;
        for (int from = 0; from < positions.size(); ) {
            int to = Math.min(positions.size(), from + size);
            Statement record = new AdvanceCounters(name, positions.subList(from, to));
            if (record.toSql().length() >= SqlLimits.STATEMENT_CHARS_MAX) {
                size /= 2;
            } else {
                records.add(record);
                from = to;
            }
        }
        return records;
    }

    public static List<Statement> accounts(
            QualifiedName name, CounterChoice counter, List<AccountEntry> entries) {
        return accounts(name, new AccountBatch(false, counter, entries));
    }

    static List<Statement> accounts(QualifiedName name, AccountBatch batch) {
        return batch.pack().stream().<Statement>map(text -> new AddAccounts(name, text)).toList();
    }

    public static List<Statement> keys(QualifiedName name, List<PackedKey> keys) {
        return PackedKey.pack(keys).stream()
                .<Statement>map(text -> new AddKeys(name, text))
                .toList();
    }
}
