package io.nextval.server.state.view;

/**
 * How much a group holds.
 *
 * @param clients programs that are registered
 * @param answers those that are kept for their tickets
 */
public record GroupSize(int sequences, int clients, int answers) {}
