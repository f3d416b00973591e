package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.ledger.Ledger.Sequence;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Looks up the sequences of one table, and remembers them until the next search. Thread-safe. */
final class Sequences {
    private final DocumentTable table;
    private final Ledger ledger;
    private final Map<SequenceName, Sequence> checked = new ConcurrentHashMap<>();

    Sequences(DocumentTable table, Ledger ledger) {
        this.table = table;
        this.ledger = ledger;
    }

    /** The name as the application gives it. A row's own tenant selects its sequence. */
    SequenceName nameOf(Document row) {
        return table.sequence().withTenant(String.valueOf(row.tenant()));
    }

    /** A sequence from which the table may draw; otherwise an error of class 42. */
    Sequence forDrawing(SequenceName name) throws SQLException {
        Sequence sequence = checked.get(name);
        if (sequence == null) {
            table.prepare(name);
            sequence = ledger.describe(name);
            if (sequence == null) {
                throw new SQLException(
                        "the Nextval sequence %s does not exist, keeps no accounts, or this user may not read them. Check its name and the schema in the URL. nextval attach creates it, and continues the numbers that the table has. For a table without numbers, you can run %s. If it exists, run ALTER SEQUENCE %s WITH ACCOUNTS, and grant USAGE on it"
                                .formatted(name, table.createStatement(name), name.readable()),
                        "42P01");
            }
            if (!table.sequence().hasTenant()) {
                table.useZone(sequence.zone());
            }
            checked.put(name, sequence);
        }
        return sequence;
    }

    /** The name with its schema; null if there is no such sequence with accounts. */
    private @Nullable SequenceName find(SequenceName name) throws SQLException {
        Sequence sequence = describe(name);
        return sequence == null ? null : sequence.name();
    }

    private @Nullable Sequence describe(SequenceName name) throws SQLException {
        Sequence sequence = checked.get(name);
        return sequence != null ? sequence : ledger.describe(name);
    }

    /** All that may have open numbers of the table. */
    Collection<SequenceName> all() throws SQLException {
        if (!table.sequence().hasTenant()) {
            return List.of(forDrawing(table.sequence()).name());
        } else if (table.tenants().isEmpty()) {
            return ledger.ofTenants(table.sequence());
        }
        List<SequenceName> found = new ArrayList<>();
        for (Object tenant : table.tenants()) {
            SequenceName name = find(table.sequence().withTenant(tenant.toString()));
            if (name != null) {
                found.add(name);
            }
        }
        return found;
    }

    /** Gives the table its sequence's time zone, if it cannot read its dates without that. */
    void prepareReads() throws SQLException {
        if (table.needsZone()) {
            table.useZone(forDrawing(table.sequence()).zone());
        }
    }

    /** Whether the table's rows may draw from this sequence, as far as its name tells. */
    boolean drawsFrom(SequenceName sequence) {
        SequenceName own = table.sequence();
        return own.name().equals(sequence.name())
                && (own.schema().isEmpty() || own.schema().equals(sequence.schema()));
    }

    /** Whether a row's number is a usual placeholder, which its sequence cannot have issued. */
    boolean isBlank(Document row) throws SQLException {
        String number = requireNonNull(row.number()).strip();
        if (!number.equals("0")) {
            return Document.BLANKS.contains(number);
        }
        Sequence sequence = describe(nameOf(row));
        return sequence != null && !sequence.reachesZero();
    }

    void forget() {
        checked.clear();
    }
}
