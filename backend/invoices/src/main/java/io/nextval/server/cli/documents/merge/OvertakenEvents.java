package io.nextval.server.cli.documents.merge;

import io.nextval.numbering.Document;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.text.PlainText;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Finds the waiting events of one table that lose their place in a restore. The number that such an
 * event had drawn is lost with the cluster, so it draws one beyond the margin, although a later
 * event of its table has stored a lower one. One thread.
 */
final class OvertakenEvents {
    private static final int NAMED_MAX = 100;

    private final KeyedRows keyedRows;
    private final List<String> ids = new ArrayList<>();
    private long waiting;

    /** How many of the waiting events precede the latest numbered one. */
    private long overtaken;

    private OvertakenEvents(KeyedRows keyedRows) {
        this.keyedRows = keyedRows;
    }

    /** Reads the table again, and returns the operator's action; null if there is none. */
    static @Nullable String action(DescribedTable table, KeyedRows keyedRows) throws IOException {
        OvertakenEvents events = new OvertakenEvents(keyedRows);
        table.readInOrder(events::add);
        if (events.overtaken == 0) {
            return null;
        }
        return String.format(
                Locale.ROOT,
                "check that the readers can process events out of their order; see docs/incidents/restore.md#an-event-log. Waiting events of %s that will get greater numbers, although they precede a numbered one: %,d (%s%s)",
                table.name(),
                events.overtaken,
                String.join(
                        ", ", events.ids.subList(0, (int) Math.min(NAMED_MAX, events.overtaken))),
                events.overtaken > NAMED_MAX ? " and more" : "");
    }

    private void add(Document row) {
        if (row.number() != null) {
            overtaken = waiting;
        } else if (!keyedRows.hasAccount(NumberedDocument.rowKeyOf(row.key()))
                && waiting++ < NAMED_MAX) {
            ids.add("id=" + PlainText.oneLine(row.id().toString()));
        }
    }
}
