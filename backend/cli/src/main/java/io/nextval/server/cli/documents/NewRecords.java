package io.nextval.server.cli.documents;

import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.cli.backup.RecordSink;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.CounterChoice;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;

import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The accounts and keys that documents add, packed in temporary files. One thread. */
final class NewRecords implements Closeable {

    private static final int BATCH_ITEMS = 6_000;

    private final SpillFile<String> accountBatches = new SpillFile<>(Codec.TEXT);
    private final SpillFile<String> keyBatches = new SpillFile<>(Codec.TEXT);
    private final List<AccountEntry> entries = new ArrayList<>();
    private final List<PackedKey> keys = new ArrayList<>();
    private CounterChoice ofEntries = CounterChoice.NONE;

    /** A margin is a batch of its own, because it may overlap the other entries. */
    void add(CounterChoice choice, AccountEntry entry) {
        boolean margin = entry.kind() == AccountEntry.Kind.MARGIN;
        if (margin || !choice.equals(ofEntries) || entries.size() == BATCH_ITEMS) {
            flush();
        }
        ofEntries = choice;
        entries.add(entry);
        if (margin) {
            flush();
        }
    }

    void add(PackedKey key) {
        keys.add(key);
        if (keys.size() == BATCH_ITEMS) {
            flush();
        }
    }

    private void flush() {
        new AccountBatch(false, ofEntries, entries).pack().forEach(accountBatches::add);
        PackedKey.pack(keys).forEach(keyBatches::add);
        entries.clear();
        keys.clear();
    }

    void writeTo(QualifiedName name, RecordSink to) throws SQLException, IOException {
        flush();
        for (String packed : accountBatches) {
            to.accounts(new AddAccounts(name, packed));
        }
        for (String packed : keyBatches) {
            to.keys(new AddKeys(name, packed));
        }
    }

    @Override
    public void close() {
        accountBatches.close();
        keyBatches.close();
    }
}
