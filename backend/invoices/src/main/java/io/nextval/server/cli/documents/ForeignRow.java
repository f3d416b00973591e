package io.nextval.server.cli.documents;

/**
 * A row of a {@code DescribedTable} that no counter can place, because the sequence gives its text
 * to no number, or because it lacks its date or its series.
 *
 * @param where the row, as messages name it
 * @param day see {@code Days}; {@code Days.NONE} if it has no date
 * @param rowKey see {@link NumberedDocument#rowKey}
 * @param lacksKey whether its table has a key column, and the row has nothing in it
 * @param table see {@link NumberedDocument#table}; {@link #inTable} sets it after the row is read
 */
public record ForeignRow(
        String where,
        String series,
        int day,
        String code,
        String id,
        String rowKey,
        boolean lacksKey,
        int table) {

    public ForeignRow inTable(int position) {
        return new ForeignRow(where, series, day, code, id, rowKey, lacksKey, position);
    }
}
