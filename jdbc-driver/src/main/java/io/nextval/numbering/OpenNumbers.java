package io.nextval.numbering;

import io.nextval.numbering.Evidence.Pair;
import io.nextval.numbering.TableNames.Names;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;

/**
 * Compares the open numbers of a table's sequences with its rows. It finds the stored numbers that
 * no instance has announced, and reports those whose documents are missing. It voids nothing: a row
 * that a query does not return may still exist. {@link #search} is for one thread at a time.
 */
final class OpenNumbers {
    private final DocumentTable table;
    private final Ledger ledger;
    private final Sequences sequences;
    private final TableIdentity identity;
    private final Evidence evidence;
    private final Log log;
    private volatile Map<NumberRef, String> missing = Map.of();

    OpenNumbers(
            DocumentTable table,
            Ledger ledger,
            Sequences sequences,
            TableIdentity identity,
            Log log) {
        this.table = table;
        this.ledger = ledger;
        this.sequences = sequences;
        this.identity = identity;
        this.evidence = new Evidence(table);
        this.log = log;
    }

    /** A message for each open number of the table that no row has or waits for. Thread-safe. */
    Collection<String> missing() {
        return missing.values();
    }

    /**
     * Passes on each wanted open number that its row has. The others are reported once they are
     * older than a numbering takes.
     */
    void search(Predicate<Account> wanted, Consumer<Pair> stored) throws SQLException {
        Map<NumberRef, String> found = new LinkedHashMap<>();
        SQLException failure = null;
        for (SequenceName sequence : sequences.all()) {
            try {
                ledger.open(
                        sequence,
                        page ->
                                compare(
                                        sequence,
                                        page.stream().filter(wanted).toList(),
                                        stored,
                                        found));
            } catch (SQLException e) {
                failure = e; // the other tenants' sequences may work
            }
        }
        found.forEach(
                (number, message) -> {
                    if (!missing.containsKey(number)) {
                        log.write(Level.WARNING, message);
                    }
                });
        missing = found;
        if (failure != null) {
            throw failure;
        }
    }

    private void compare(
            SequenceName sequence,
            List<Account> open,
            Consumer<Pair> stored,
            Map<NumberRef, String> found)
            throws SQLException {
        List<Pair> unproven = new ArrayList<>();
        for (Pair pair : evidence.pairs(open)) {
            if (pair.provesName()) {
                stored.accept(pair);
            } else if (pair.isOnRow() || isOld(pair.account())) {
                unproven.add(pair);
            }
        }
        if (unproven.isEmpty()) {
            return;
        }
        Names names = identity.forReports(sequence);
        for (Pair pair : unproven) {
            String cause = names.include(pair.key().name()) ? cause(pair) : null;
            if (pair.isOnRow() && names.include(pair.key().name())) {
                stored.accept(pair);
            } else if (cause != null && found.size() < Backlog.SIZE_MAX) {
                found.put(pair.account().keyRef(), message(pair, cause));
            }
        }
    }

    private static boolean isOld(Account account) {
        return account.ageMillis() >= TimeUnit.NANOSECONDS.toMillis(KnownKeys.YOUNG_NANOS);
    }

    /** Null if the row is due, so that a pass takes care of it. */
    private @Nullable String cause(Pair pair) {
        Document row = pair.row();
        if (row == null) {
            return "cannot be found. It was deleted or lost, or a filter hides it";
        } else if (row.number() != null) {
            return "has the number " + row.number();
        } else if (!row.isFinal()) {
            return "is no longer final";
        }
        return row.seriesOrEmpty().equals(pair.account().series())
                        && evidence.isOfTenant(pair.account().sequence(), row)
                ? null
                : "has another series now";
    }

    private String message(Pair pair, String cause) {
        Account account = pair.account();
        return "the number %s stays open, because %s %s %s. If no document was issued with it, run in Nextval: %s; See docs/incidents/held-documents.md"
                .formatted(
                        account.value(table.shape().storesText()),
                        table.name(),
                        pair.key().id(),
                        cause,
                        account.keyRef().voidStatement("no document has it"));
    }
}
