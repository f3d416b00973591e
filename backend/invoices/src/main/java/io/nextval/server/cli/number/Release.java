package io.nextval.server.cli.number;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.server.cli.number.RehearsedTable.HeldRow;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Carries out an operator's decision about held rows of one table. It applies one of the remedies
 * that the row's message offers, and leaves announcing and settling to the numbering, which may be
 * an application with a listener.
 */
public record Release(Resources resources, InvoiceTable table, Streams streams) {

    /** What a held row is, compared with the document that its key's number was drawn for. */
    public enum Decision {
        /** It is that document, and gets its number back. */
        SAME,
        /** It is another document, and gets a new number. */
        NEW
    }

    /** Releases the rows, or none of them if one is not held. */
    public void run(List<String> ids, Decision decision, Duration patience)
            throws SQLException, InterruptedException {
        Rehearsal rehearsal =
                Rehearsal.of(table, resources, new Forecast(resources.cluster()), patience);
        Set<HeldRow> rows = new LinkedHashSet<>();
        for (String id : ids) {
            rows.add(releasable(rehearsal, id, decision));
        }
        for (HeldRow held : rows) {
            streams.report(
                    decision == Decision.SAME
                            ? storeEarlier(
                                    rehearsal.rows(), Objects.requireNonNull(held.hold().earlier()))
                            : replaceKey(rehearsal.rows(), held.row()));
        }
    }

    private HeldRow releasable(Rehearsal rehearsal, String id, Decision decision)
            throws SQLException {
        Object typed = rehearsal.rows().id(id);
        HeldRow held = typed == null ? null : rehearsal.held().get(typed);
        if (held == null) {
            throw refusal(
                    id,
                    rehearsal.mayMissHolds(resources.cluster())
                            ? Rehearsal.MISSED_HOLDS
                            : "it is not held; --held lists the rows that are");
        } else if (decision == Decision.SAME
                ? held.hold().earlier() == null
                : !held.hold().endsWithNewKey()) {
            throw refusal(id, held.hold().reason());
        } else if (decision == Decision.NEW
                && new NewKeys(rehearsal.rows().description()).areIds()) {
            throw refusal(
                    id,
                    "its key is its id, to which other rows may refer. Store the document under a new id with the application, and delete this row");
        }
        return held;
    }

    private StartupException refusal(String id, String reason) {
        return new StartupException(
                StartupException.EXIT_FAILURE,
                "nothing was released, because of %s %s: %s".formatted(table.name(), id, reason));
    }

    private String storeEarlier(SqlTable rows, Document earlier) throws SQLException {
        if (!rows.repair(earlier)) {
            throw unchanged(earlier);
        }
        return "%s %s has its number %s again."
                .formatted(table.name(), earlier.id(), earlier.number());
    }

    private StartupException unchanged(Document row) {
        return new StartupException(
                StartupException.EXIT_FAILURE,
                "%s %s was not changed; check the row, and list the held rows again with --held"
                        .formatted(table.name(), row.id()));
    }

    private String replaceKey(SqlTable rows, Document row) throws SQLException {
        UUID key = UUID.randomUUID();
        NewKeys keys = new NewKeys(rows.description());
        if (!resources.pool(table).lend(connection -> keys.replace(connection, row, key))) {
            throw unchanged(row);
        }
        return "%s %s has the new key %s in place of %s. The next search of the numbering gives it a new number; if no numbering runs, run nextval number --once."
                .formatted(table.name(), row.id(), key, row.key());
    }
}
