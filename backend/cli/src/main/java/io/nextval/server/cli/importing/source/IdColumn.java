package io.nextval.server.cli.importing.source;

/** A column of a source whose values come from a sequence. */
public record IdColumn(String schema, String table, String column) {}
