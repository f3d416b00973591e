package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

/**
 * {@code ALTER SEQUENCE [IF EXISTS] name OWNER TO user}.
 *
 * @param name the sequence to give away
 * @param ifExists whether a missing sequence is passed over without an error
 * @param owner the new owner
 */
public record AlterSequenceOwner(QualifiedName name, boolean ifExists, UserReference owner)
        implements Statement {}
