package io.nextval.server.cli.documents.source;

import io.nextval.server.cli.documents.ForeignRow;
import io.nextval.server.cli.documents.NumberedDocument;

/**
 * Passes on the documents of a source whose key column has the ids of rows, not idempotency keys.
 *
 * @param table see {@link NumberedDocument#table}
 */
record RowIds(int table, Documents.Sink to) implements Documents.Sink {
    @Override
    public void document(NumberedDocument document) {
        to.document(document.withKeyAsId(table));
    }

    @Override
    public boolean foreignCode(String where, String series, int day, String code, String id) {
        return to.foreignCode(where, series, day, code, id);
    }

    @Override
    public boolean foreignRow(ForeignRow row) {
        return to.foreignRow(row.inTable(table));
    }
}
