package io.nextval.server.state.view;

/**
 * How much a group holds.
 *
 * @param clients client sessions
 * @param answers answers that are recorded for retries
 */
public record GroupSize(int sequences, int clients, int answers) {}
