package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

/**
 * {@code FOR DATABASE 'label' USE SEQUENCE name [FROM n | AFTER n]}: records that an application of
 * the database draws from the sequence, and moves it there if that takes nothing from others.
 *
 * @param database as in {@link ForDatabase}
 * @param value where the sequence should continue, or null to leave it where it is
 * @param called whether the value counts as handed out (AFTER)
 */
public record UseSequence(String database, QualifiedName name, @Nullable Long value, boolean called)
        implements Statement {}
