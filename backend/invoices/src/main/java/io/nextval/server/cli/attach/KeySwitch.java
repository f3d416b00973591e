package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Change;
import io.nextval.numbering.Log;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.Literals;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.server.cli.migration.KeylessDraws;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives keys to a table that an earlier release has numbered without a key column. One thread. */
final class KeySwitch {
    /**
     * The numbering of an earlier release stores or voids a number within this time of its draw.
     */
    private static final long QUIET_MILLIS = 10_000;

    private static final int NAMED_MAX = 20;

    private final TargetTable target;
    private final SqlTable rows;
    private final KeylessDraws draws;

    private KeySwitch(TargetTable target, SqlTable rows, KeylessDraws draws) {
        this.target = target;
        this.rows = rows;
        this.draws = draws;
    }

    /** Only the accounts of the sequence that has numbered the table show which rows have drawn. */
    static void requireHistory(
            TargetTable target, boolean exists, Counters counters, RowCounts counts)
            throws SQLException {
        boolean isStranger =
                counts.fitting + counts.unfit > 0
                        && !counts.hasInferredKeys
                        && !counts.hasDrawn
                        && counts.summarized == 0;
        if (!exists || (isStranger && !hasOpenNumber(target, counters))) {
            throw TargetTable.refusal(
                    target.described(),
                    "the sequence %s %s, so --switch cannot find the rows that have drawn a number. Check the sequence's name and the cluster's URL. If Nextval has never numbered this table, leave out --switch"
                            .formatted(
                                    counters.sequence().readable(),
                                    exists ? "has issued none of its numbers" : "does not exist"));
        }
    }

    /** Finds the rows that have drawn already, and reports those in doubt. It only reads. */
    static KeySwitch inspect(
            TargetTable target,
            Connector cluster,
            @Nullable ZoneId zone,
            RowCounts counts,
            Findings findings)
            throws SQLException, InterruptedException {
        SqlTable rows = target.keyedRows();
        rows.useZone(zone);
        AccountCalls accounts = new AccountCalls(cluster, new Log(findings.doubts::add));
        boolean usesKeys = target.guard() != null || counts.hasDrawn;
        KeylessDraws draws =
                KeylessDraws.read(target.described(), rows, accounts, counts.summarized, usesKeys);
        if (draws.latestAgeMillis() < QUIET_MILLIS) {
            Thread.sleep(QUIET_MILLIS - draws.latestAgeMillis());
            draws =
                    KeylessDraws.read(
                            target.described(), rows, accounts, counts.summarized, usesKeys);
        }
        if (draws.latestAgeMillis() < QUIET_MILLIS) {
            findings.harms.add(
                    "a numbering of a release before 0.9.0 still draws for this table, and could give a row a second number. Stop or upgrade every instance, and run the command again");
        }
        if (!usesKeys && draws.doubtsKeyedRow()) {
            findings.harms.add(
                    "rows in doubt have keys already, so they would draw again. Store the numbers that they have had, or name a key-column that does not exist yet");
        }
        KeySwitch found = new KeySwitch(target, rows, draws);
        found.report(findings);
        return found;
    }

    private void report(Findings findings) {
        if (!draws.certain().isEmpty()) {
            String named =
                    draws.certain().stream()
                            .limit(NAMED_MAX)
                            .map(each -> each.after().number() + " (id " + each.after().id() + ')')
                            .collect(Collectors.joining(", "));
            findings.notes.add(
                    "rows that have drawn their numbers already: %d. --apply stores these numbers, and the numbering announces the open ones: %s%s"
                            .formatted(
                                    draws.certain().size(),
                                    named,
                                    draws.certain().size() > NAMED_MAX ? ", and more" : ""));
        }
        if (!draws.doubts().isEmpty()) {
            findings.doubts.add(
                    "rows that may have drawn a number already, and so get no key: %d. First store each number that such a row has had. Then give the others their keys, and run the command again: UPDATE %s SET %s = %s WHERE %s IN (%s) AND %s AND %s;"
                            .formatted(
                                    draws.doubts().size(),
                                    target.table(),
                                    target.keySql(),
                                    target.newKey(),
                                    target.columns().id(),
                                    literals(draws.doubts().keySet()),
                                    target.description().lacksNumber(),
                                    target.dialect().lacksKey(target.key(), target.keySql())));
        }
        draws.doubts().entrySet().stream()
                .limit(NAMED_MAX)
                .forEach(
                        each ->
                                findings.doubts.add(
                                        "id " + each.getKey() + ": " + each.getValue()));
    }

    /** The condition for the rows that may get a key. */
    String withoutDraw() {
        return draws.ids().isEmpty()
                ? TableDescription.ALL
                : target.columns().id() + " NOT IN (" + literals(draws.ids()) + ")";
    }

    private String literals(Set<Object> ids) {
        return ids.stream()
                .map(
                        id ->
                                Literals.id(
                                        id,
                                        rows.description().id().type(),
                                        rows.database().knownProduct()))
                .collect(Collectors.joining(", "));
    }

    /** Stores the numbers that rows have certainly drawn. Their accounts stay as they are. */
    void storeNumbers(Findings findings) throws SQLException {
        for (Change change : draws.certain()) {
            String problem = "the row is locked, or has changed";
            try {
                if (rows.store(List.of(change)).containsKey(change.before().id())) {
                    continue;
                }
            } catch (DocumentTable.RowRefusal e) {
                problem = target.described().database().words(e);
            }
            findings.doubts.add(
                    "id %s has drawn %s, which cannot be stored: %s. Remove the cause, and run the command again"
                            .formatted(change.before().id(), change.after().number(), problem));
        }
    }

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
                    "it is being numbered without a key column, and can switch only to a new one, but %1$s is in use. Name a key-column that does not exist yet. If no numbering of a release before 0.9.0 runs any more, add --switch"
                            .formatted(key));
        }
        return Migration.ofColumn(target);
    }

    static List<String> steps(TargetTable target, boolean hasColumn) {
        return List.of(
                "1. Add the column %s, without a default.%s"
                        .formatted(target.keySql(), hasColumn ? " This is done." : ""),
                "2. Upgrade every instance that numbers this table, with the key column %s."
                        .formatted(target.keySql()),
                "3. When no instance of a release before 0.9.0 runs any more, run this command again with --apply --switch.");
    }
}
