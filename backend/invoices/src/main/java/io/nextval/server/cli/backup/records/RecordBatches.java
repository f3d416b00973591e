package io.nextval.server.cli.backup.records;

import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.sql.error.SqlLimits;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.Statement;

import java.nio.ByteBuffer;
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

    /** The keys count as just used. */
    public static List<Statement> keys(QualifiedName name, List<PackedKey> keys) {
        List<Statement> records = new ArrayList<>();
        boolean tagged = !keys.isEmpty() && keys.get(0).tag() != 0;
        int most = tagged ? PackedKeys.TAGGED_KEYS_MAX : CommandLimits.ADDED_KEYS_MAX;
        for (int from = 0; from < keys.size(); from += most) {
            ByteBuffer out = ByteBuffer.allocate(most * PackedKeys.TAGGED_KEY_BYTES);
            for (PackedKey key : keys.subList(from, Math.min(keys.size(), from + most))) {
                out.putLong(key.hash().high())
                        .putLong(key.hash().low())
                        .putLong(key.number())
                        .putInt(0);
                if (tagged) {
                    out.putLong(key.tag());
                }
            }
            String text =
                    tagged
                            ? PackedKeys.writeTagged(out.array(), 0, out.position())
                            : PackedKeys.write(out.array(), 0, out.position());
            records.add(new AddKeys(name, text));
        }
        return records;
    }
}
