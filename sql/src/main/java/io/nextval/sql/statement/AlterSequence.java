package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;

import org.jspecify.annotations.Nullable;

/**
 * {@code ALTER SEQUENCE [IF EXISTS] name options [RESTART [WITH n]]}.
 *
 * @param name the sequence to change
 * @param ifExists whether a missing sequence is ignored
 * @param options the options to change; all others stay
 * @param restart RESTART, or null if it was not specified
 */
public record AlterSequence(
        QualifiedName name, boolean ifExists, SequenceOptions options, @Nullable Restart restart)
        implements Statement {

    /**
     * RESTART [WITH n].
     *
     * @param value the next number, or null for RESTART alone: the sequence's start
     */
    public record Restart(@Nullable Long value) {}
}
