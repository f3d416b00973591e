package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;

/**
 * {@code CREATE SEQUENCE [IF NOT EXISTS] name options}.
 *
 * @param name the sequence to create
 * @param ifNotExists whether an existing sequence of that name is left alone without an error
 * @param options the specified options; {@link SequenceOptions#resolve} adds the defaults
 */
public record CreateSequence(QualifiedName name, boolean ifNotExists, SequenceOptions options)
        implements Statement {}
