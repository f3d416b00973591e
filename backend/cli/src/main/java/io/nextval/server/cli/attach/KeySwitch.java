package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.sql.SqlTable;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The switch of a table that is being numbered without a key column. Stateless. */
final class KeySwitch {
    private static final long POLL_MILLIS = 200;

    private KeySwitch() {}

    /** Finds a table whose only numbers were drawn, but have not been stored yet. */
    static boolean hasOpenNumber(Subject subject, Counters counters) throws SQLException {
        String name = subject.catalog().relation().name().toLowerCase(Locale.ROOT);
        SqlTable rows = subject.rows();
        for (RowKey key : counters.openInferredKeys()) {
            boolean mayBeOwn = key.name().toLowerCase(Locale.ROOT).contains(name);
            Object id = mayBeOwn ? rows.id(key.id()) : null;
            if (id != null
                    && rows.read(List.of(id), DocumentTable.Freshness.ANY).values().stream()
                            .anyMatch(Document::isDue)) {
                return true;
            }
        }
        return false;
    }

    /**
     * An instance without the key column must find every row as it was, so only a column is added.
     */
    static Migration firstStep(Subject subject) throws SQLException {
        String key = subject.keySql();
        if (subject.hasKeyColumn()
                && (subject.key().hasDefault()
                        || !subject.key().isNullable()
                        || subject.hasRow(key + " IS NOT NULL"))) {
            throw Subject.refusal(
                    subject.described(),
                    "it is being numbered without a key column, and can switch only to a new one, but %1$s is in use. Name a key-column that does not exist yet. If every instance already has key-column = %1$s, add --switch"
                            .formatted(key));
        }
        return Migration.ofColumn(subject);
    }

    static List<String> steps(Subject subject, boolean hasColumn) {
        return List.of(
                "1. Add the column %s, without a default.%s"
                        .formatted(subject.keySql(), hasColumn ? " This is done." : ""),
                "2. Give every instance that numbers this table release 0.6.0 or later, and key-column = %s."
                        .formatted(subject.keySql()),
                "3. When no other instance runs any more, run this command again with --apply --switch.");
    }

    /** Returns how many due rows still lack a key when the patience ends. */
    static String awaitRowsWithoutKey(Subject subject, Duration patience)
            throws SQLException, InterruptedException {
        String rows = subject.description().lacksNumber() + " AND " + subject.isFinal();
        rows += " AND " + subject.dialect().lacksKey(subject.key(), subject.keySql());
        long begin = System.nanoTime();
        String left = subject.count(rows);
        while (!left.equals("0") && System.nanoTime() - begin < patience.toNanos()) {
            Thread.sleep(POLL_MILLIS);
            left = subject.count(rows);
        }
        return left;
    }
}
