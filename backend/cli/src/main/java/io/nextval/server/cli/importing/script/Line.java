package io.nextval.server.cli.importing.script;

/**
 * A line of a file, for messages.
 *
 * @param number from 1
 */
record Line(String file, long number) {}
