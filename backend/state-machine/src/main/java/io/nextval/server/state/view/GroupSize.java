package io.nextval.server.state.view;

/**
 * The object counts of a group.
 *
 * @param clients client sessions
 * @param answers answers that are recorded for retries
 */
public record GroupSize(int sequences, int clients, int answers) {}
