package io.nextval.server.cli.importing;

/** A column of a source whose values come from a sequence. */
record IdColumn(String schema, String table, String column) {}
