package io.nextval.sql.statement;

import io.nextval.sql.model.QualifiedName;

/**
 * {@code SHOW COUNTERS OF name [WITH ACCOUNTS] [FROM 'cursor']}: one page of a sequence's counters,
 * for a dump.
 *
 * @param cursor what the previous page returned; empty for the first page
 */
public record ShowCounters(QualifiedName name, boolean withAccounts, String cursor)
        implements Statement {}
