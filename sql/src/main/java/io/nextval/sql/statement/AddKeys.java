package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

/**
 * {@code ALTER SEQUENCE name ADD KEYS 'packed'}: keys with their numbers, as a dump has them.
 *
 * @param packed what {@link ShowKeys} gave
 */
public record AddKeys(QualifiedName name, String packed) implements Statement {}
