package io.nextval.server.cli.importing.source;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Lists the sequences and auto-increment columns in one vendor's system catalog. Never writes. */
interface SourceCatalog {
    /** The schema's name as the source spells it; null if it does not exist. */
    @Nullable String schema(SourceReader reader, String name) throws SQLException;

    /** Adds to the reader's findings all sequences and numbered columns of a schema. */
    void read(SourceReader reader, String schema) throws SQLException;
}
