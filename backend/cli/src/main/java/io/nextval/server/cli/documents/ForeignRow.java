package io.nextval.server.cli.documents;

/**
 * A row of a {@link DescribedTable} whose text the sequence gives to no number.
 *
 * @param where the row, as messages name it
 * @param day see {@code Days}; {@code Days.NONE} if it has no date
 * @param rowKey see {@link Document#rowKey}
 * @param lacksKey whether its table has a key column, and the row has nothing in it
 */
public record ForeignRow(
        String where,
        String series,
        int day,
        String code,
        String id,
        String rowKey,
        boolean lacksKey) {}
