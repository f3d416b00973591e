package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

/**
 * {@code ALTER SEQUENCE name ADD ACCOUNTS 'packed'}: accounts, as a dump has them.
 *
 * @param packed what {@code nextval dump} wrote
 */
public record AddAccounts(QualifiedName name, String packed) implements Statement {}
