package io.nextval.server.state.view;

/**
 * The privileges of one user on an object.
 *
 * @param userId the user, or {@link io.nextval.server.command.value.Privileges#PUBLIC}
 * @param privileges bits of {@link io.nextval.server.command.value.Privileges}; none only for an
 *     owner from whom all were revoked
 */
public record Grant(long userId, int privileges) {}
