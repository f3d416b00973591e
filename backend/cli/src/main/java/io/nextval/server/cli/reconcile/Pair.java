package io.nextval.server.cli.reconcile;

/**
 * A number that an application has stored, and its idempotency key.
 *
 * @param line where its row begins in the file
 */
public record Pair(String key, long number, long line) {}
