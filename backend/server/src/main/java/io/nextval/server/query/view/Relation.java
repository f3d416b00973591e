package io.nextval.server.query.view;

import io.nextval.sql.model.QualifiedName;

import java.util.List;

/** A relation that a query can read: a system view or a sequence. */
public sealed interface Relation {

    List<ViewColumn> columns();

    /** A system view. */
    record View(CatalogView view) implements Relation {
        @Override
        public List<ViewColumn> columns() {
            return view.columns();
        }
    }

    /**
     * A sequence as a table of one row. Its existence is checked after the fetch.
     *
     * @param name with its schema
     */
    record SequenceTable(QualifiedName name) implements Relation {
        @Override
        public List<ViewColumn> columns() {
            return CatalogView.SEQUENCE_COLUMNS;
        }
    }
}
