package io.nextval.numbering.numberer;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;

import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.logging.Level;

/**
 * Compares the open numbers of a table's sequences with its rows. It finds the stored numbers that
 * no instance has announced, and reports those that were drawn for a row of this table, which will
 * not get them. It voids nothing: a row that a query does not return may still exist. {@link
 * #search} is for one thread at a time.
 */
final class OpenNumbers {
    private final Numberer.Parts parts;
    private final DocumentTable table;
    private final KeyColumn keys;
    private volatile Map<NumberRef, String> missing = Map.of();
    private volatile boolean hasSeenAny;

    OpenNumbers(Numberer.Parts parts, KeyColumn keys) {
        this.parts = parts;
        this.table = parts.table();
        this.keys = keys;
    }

    /** A message for each open number of the table that its row will not get. Thread-safe. */
    Collection<String> missing() {
        return missing.values();
    }

    /** Whether the last search has listed any open number, of whichever table. Thread-safe. */
    boolean hasSeenAny() {
        return hasSeenAny;
    }

    /** Whether a number was drawn longer ago than a numbering takes. */
    static boolean isOld(Account account) {
        return account.ageMillis() >= TimeUnit.NANOSECONDS.toMillis(Draw.YOUNG_NANOS);
    }

    /** Passes on each wanted open number that its row has. The others are reported once old. */
    void search(Predicate<Account> wanted, BiConsumer<Account, Document> stored)
            throws SQLException {
        Findings findings = new Findings(stored);
        SQLException failure = null;
        for (SequenceName sequence : parts.sequences().all()) {
            try {
                parts.ledger()
                        .open(
                                sequence,
                                page -> {
                                    if (!page.isEmpty()) {
                                        findings.hasAny = true;
                                        hasSeenAny = true; // the comparison may hang
                                    }
                                    keys.compare(
                                            sequence,
                                            page.stream().filter(wanted).toList(),
                                            findings);
                                });
            } catch (SQLException e) {
                failure = e; // the other tenants' sequences may work
            }
        }
        findings.messages.forEach(
                (number, message) -> {
                    if (!missing.containsKey(number)) {
                        parts.log().write(Level.WARNING, message);
                    }
                });
        missing = findings.messages;
        hasSeenAny = findings.hasAny;
        if (failure != null) {
            throw failure;
        }
    }

    /** Takes what one search has found out about each open number. */
    final class Findings {
        private final BiConsumer<Account, Document> stored;
        private final Map<NumberRef, String> messages = new LinkedHashMap<>();
        private boolean hasAny;

        private Findings(BiConsumer<Account, Document> stored) {
            this.stored = stored;
        }

        boolean isOn(Account account, Document row) {
            return account.isOn(row, table);
        }

        /** The row has the number. */
        void stored(Account account, Document row) {
            stored.accept(account, row);
        }

        /** The number was drawn for this row, which lacks it. */
        void unstored(Account account, Document row) {
            String cause =
                    row.number() != null
                            ? "has the number " + row.number()
                            : !row.isFinal()
                                    ? "is no longer final"
                                    : account.isOfCounterOf(row, table)
                                            ? null // a pass takes care of it
                                            : "has another series now";
            if (cause != null) {
                report(account, table.name() + ' ' + row.id() + ' ' + cause);
            }
        }

        private void report(Account account, String cause) {
            if (isOld(account) && messages.size() < Backlog.SIZE_MAX) {
                messages.put(
                        account.keyRef(),
                        "the number %s stays open, because %s. If no document was issued with it, run in Nextval: %s; See docs/incidents/held-documents.md"
                                .formatted(
                                        account.value(table.shape().storesText()),
                                        cause,
                                        account.keyRef().voidStatement("no document has it")));
            }
        }
    }
}
