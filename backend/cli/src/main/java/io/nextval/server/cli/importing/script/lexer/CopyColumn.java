package io.nextval.server.cli.importing.script.lexer;

/** A column that takes its values from the rows after PostgreSQL's COPY. */
public interface CopyColumn {
    /** Takes a value that is not null. The text is valid only during the call. */
    void take(CharSequence literal, Line line);
}
