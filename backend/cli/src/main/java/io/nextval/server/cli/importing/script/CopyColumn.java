package io.nextval.server.cli.importing.script;

/** A column that takes its values from the rows after PostgreSQL's COPY. */
interface CopyColumn {
    /** Takes a value that is not null. The text is valid only during the call. */
    void take(CharSequence literal, Line line);
}
