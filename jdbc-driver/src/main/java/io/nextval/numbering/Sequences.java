package io.nextval.numbering;

import io.nextval.numbering.Ledger.Sequence;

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
                        "the Nextval sequence %s does not exist, keeps no accounts, or this user may not read them. Check its name and the schema in the URL. To create it, run %s. If it exists, run ALTER SEQUENCE %s WITH ACCOUNTS, and grant USAGE on it"
                                .formatted(name, table.createStatement(name), name.readable()),
                        "42P01");
            }
            checked.put(name, sequence);
        }
        return sequence;
    }

    /** The name with its schema; null if there is no such sequence with accounts. */
    @Nullable SequenceName find(SequenceName name) throws SQLException {
        Sequence sequence = describe(name);
        return sequence == null ? null : sequence.name();
    }

    @Nullable Sequence describe(SequenceName name) throws SQLException {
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

    void forget() {
        checked.clear();
    }
}
