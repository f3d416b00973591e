package io.nextval.server.cli.importing.script.lexer;

/**
 * A line of a file, for messages.
 *
 * @param number from 1
 */
public record Line(String file, long number) {}
