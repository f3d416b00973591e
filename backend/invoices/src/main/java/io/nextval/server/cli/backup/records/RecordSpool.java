package io.nextval.server.cli.backup.records;

import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.Statement;

import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Holds statements in a temporary file. Keys and accounts, which are most of a dump, are read back
 * without the SQL parser. Not thread-safe.
 */
public final class RecordSpool implements RecordSink, DumpSource, Closeable {
    private static final String KEYS = "keys";
    private static final String ACCOUNTS = "accounts";

    /** A row has either the SQL, or the kind, schema, name and packed text. */
    private final SpillFile<List<String>> rows = new SpillFile<>(Codec.ROW);

    @Override
    public void take(Statement record) {
        if (record instanceof AddKeys keys) {
            add(KEYS, keys.name(), keys.packed());
        } else if (record instanceof AddAccounts accounts) {
            add(ACCOUNTS, accounts.name(), accounts.packed());
        } else {
            takeSql(record.toSql());
        }
    }

    public void takeSql(String sql) {
        rows.add(List.of(sql));
    }

    private void add(String kind, QualifiedName name, String packed) {
        rows.add(List.of(kind, Objects.requireNonNullElse(name.schema(), ""), name.name(), packed));
    }

    @Override
    public void read(Predicate<String> needed, RecordSink to) throws SQLException, IOException {
        try {
            for (List<String> row : rows) {
                if (row.size() > 1) {
                    QualifiedName name =
                            new QualifiedName(row.get(1).isEmpty() ? null : row.get(1), row.get(2));
                    to.take(
                            row.get(0).equals(KEYS)
                                    ? new AddKeys(name, row.get(3))
                                    : new AddAccounts(name, row.get(3)));
                } else if (needed.test(row.get(0))) {
                    to.take(Parser.parseStored(row.get(0)));
                }
            }
        } catch (SqlException e) {
            throw new IOException("a generated statement cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        rows.close();
    }
}
