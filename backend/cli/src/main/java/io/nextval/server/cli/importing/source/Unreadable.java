package io.nextval.server.cli.importing.source;

/**
 * A sequence whose position could not be read.
 *
 * @param reason the cause, with the remedy if one is known
 */
public record Unreadable(String source, String name, String reason) implements Finding {}
