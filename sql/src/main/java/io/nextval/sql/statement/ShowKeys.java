package io.nextval.sql.statement;

/**
 * {@code SHOW KEYS PART n}: some of the keys of all sequences, for a dump.
 *
 * @param part counts from 0; the server decides how many parts there are
 */
public record ShowKeys(long part) implements Statement {}
