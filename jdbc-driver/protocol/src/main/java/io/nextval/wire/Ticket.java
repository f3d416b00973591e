package io.nextval.wire;

/**
 * A request id. A retry carries the same client session ({@code registration}) and call number, and
 * gets the same response. Call numbers start at 1 in each client session. The client has
 * acknowledged all calls below {@code answeredBelow}, so the group may discard their responses.
 */
public record Ticket(long registration, long call, long answeredBelow) {}
