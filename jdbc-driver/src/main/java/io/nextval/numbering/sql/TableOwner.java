package io.nextval.numbering.sql;

import io.nextval.numbering.Document;
import io.nextval.numbering.SequenceName;

import java.sql.SQLException;
import java.util.List;

/** What the application's framework adds to a table. Thread-safe. Called without a connection. */
public interface TableOwner {
    /** See {@link io.nextval.numbering.DocumentTable#createStatement}. */
    String createStatement(SequenceName sequence);

    /** See {@link io.nextval.numbering.DocumentTable#prepare}. */
    default void prepare(SequenceName sequence) throws SQLException {}

    /** See {@link io.nextval.numbering.DocumentTable#requireSeries}. */
    default void requireSeries(String series) throws SQLException {}

    /** See {@link io.nextval.numbering.DocumentTable#tenants}. */
    default List<Object> tenants() {
        return List.of();
    }

    /** Returns these due rows in their order, each perhaps as a draft or with a problem. */
    default List<Document> review(List<Document> due) {
        return due;
    }

    /** Called after these rows have, or may have, committed their numbers. */
    default void changed(List<Document> rows) {}
}
