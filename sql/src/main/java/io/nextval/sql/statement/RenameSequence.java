package io.nextval.sql.statement;

import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;

/**
 * {@code ALTER SEQUENCE [IF EXISTS] name RENAME TO new_name}, or {@code … SET SCHEMA new_schema}.
 *
 * @param ifExists whether a missing sequence gives a notice instead of an error
 * @param setsSchema whether {@code to} is the new schema, instead of the new name
 */
public record RenameSequence(QualifiedName name, boolean ifExists, boolean setsSchema, String to)
        implements Statement {

    /** The name after the statement. It is unqualified if it stays in the session's schema. */
    public QualifiedName newName() {
        return setsSchema
                ? new QualifiedName(to, name.name())
                : new QualifiedName(name.schema(), to);
    }

    /** The SQL after the sequence's name. */
    public String clause() {
        return (setsSchema ? "SET SCHEMA " : "RENAME TO ") + Identifier.quoteIfNeeded(to);
    }
}
