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
    static boolean hasOpenNumber(TargetTable target, Counters counters) throws SQLException {
        String name = target.catalog().relation().name().toLowerCase(Locale.ROOT);
        SqlTable rows = target.rows();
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
     * Plans the first step, which only adds the key column. Instances that do not use that column
     * are still running, and must find every row unchanged.
     */
    static Migration firstStep(TargetTable target) throws SQLException {
        String key = target.keySql();
        if (target.hasKeyColumn()
                && (target.key().hasDefault()
                        || !target.key().isNullable()
                        || target.hasRow(key + " IS NOT NULL"))) {
            throw TargetTable.refusal(
                    target.described(),
                    "it is being numbered without a key column, and can switch only to a new one, but %1$s is in use. Name a key-column that does not exist yet. If every instance already has key-column = %1$s, add --switch"
                            .formatted(key));
        }
        return Migration.ofColumn(target);
    }

    static List<String> steps(TargetTable target, boolean hasColumn) {
        return List.of(
                "1. Add the column %s, without a default.%s"
                        .formatted(target.keySql(), hasColumn ? " This is done." : ""),
                "2. Give every instance that numbers this table release 0.6.0 or later, and key-column = %s."
                        .formatted(target.keySql()),
                "3. When no other instance runs any more, run this command again with --apply --switch.");
    }

    /** Returns how many due rows still lack a key when the patience ends. */
    static String awaitRowsWithoutKey(TargetTable target, Duration patience)
            throws SQLException, InterruptedException {
        String rows = target.description().lacksNumber() + " AND " + target.isFinal();
        rows += " AND " + target.dialect().lacksKey(target.key(), target.keySql());
        long begin = System.nanoTime();
        String left = target.count(rows);
        while (!left.equals("0") && System.nanoTime() - begin < patience.toNanos()) {
            Thread.sleep(POLL_MILLIS);
            left = target.count(rows);
        }
        return left;
    }
}
