package io.nextval.server.endpoint.gateway;

import io.nextval.client.ClientException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Retry;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the gateway's clients, of which each user has one for each form of its password.
 * Thread-safe.
 *
 * <p>A user can get further clients by changing its password, so it may have no more than remain
 * free.
 */
final class UserQuota {
    private final Map<Long, Integer> clientsPerUser = new HashMap<>();
    private int clients;

    /**
     * Counts a new client, and returns what to run when it is closed.
     *
     * @throws ClientException 53300 if the limit leaves no place for this user
     */
    synchronized Runnable take(long userId, int limit) throws ClientException {
        int own = clientsPerUser.getOrDefault(userId, 0);
        if (own >= limit - clients) {
            throw new ClientException(
                    SqlState.TOO_MANY_CONNECTIONS,
                    Retry.SAFE,
                    "the PostgreSQL and HTTP ports of this node serve "
                            + clients
                            + " users, and its limit is "
                            + limit
                            + (own > 0 ? "; this user counts " + own + " times already" : "")
                            + "; close the connections of idle users, use another node or the"
                            + " JDBC driver, or give the node a larger heap");
        }
        clients++;
        clientsPerUser.merge(userId, 1, Integer::sum);
        return () -> release(userId);
    }

    private synchronized void release(long userId) {
        clients--;
        clientsPerUser.computeIfPresent(userId, (id, count) -> count == 1 ? null : count - 1);
    }
}
