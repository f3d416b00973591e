package io.nextval.server.cli.importing.source;

/**
 * An AUTO_INCREMENT column whose counter ALTER TABLE moves without a copy of the table, and whose
 * server keeps that counter through a restart. The names are not quoted.
 */
public record MovableCounter(String schema, String table, String column) {}
