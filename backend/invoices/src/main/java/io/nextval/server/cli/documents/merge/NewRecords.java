package io.nextval.server.cli.documents.merge;

import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.cli.backup.records.RecordSpool;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.model.QualifiedName;

import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The accounts and keys that documents add, packed in temporary files. One thread. */
final class NewRecords implements Closeable {

    private static final int BATCH_ITEMS = 6_000;

    private final RecordSpool accountBatches = new RecordSpool();
    private final RecordSpool keyBatches = new RecordSpool();
    private final List<AccountEntry> entries = new ArrayList<>();
    private final List<PackedKey> keys = new ArrayList<>();
    private final QualifiedName name;
    private CounterChoice ofEntries = CounterChoice.NONE;

    NewRecords(QualifiedName name) {
        this.name = name;
    }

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
        RecordBatches.accounts(name, ofEntries, entries).forEach(accountBatches::take);
        RecordBatches.keys(name, keys).forEach(keyBatches::take);
        entries.clear();
        keys.clear();
    }

    void writeTo(RecordSink to) throws SQLException, IOException {
        flush();
        accountBatches.read(to);
        keyBatches.read(to);
    }

    @Override
    public void close() {
        accountBatches.close();
        keyBatches.close();
    }
}
