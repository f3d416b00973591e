package io.nextval.jdbc.connection;

import io.nextval.client.reserve.ReserveSettings;

import java.util.List;

/**
 * What a connection needs of its URL and properties.
 *
 * @param url without its parameters, which may hold a password
 * @param path the schemas of names without one, in the order in which they are searched
 * @param networkTimeoutMillis how long an answer may take; 0 for no limit
 * @param retryTimeoutNanos how long a statement is tried
 * @param setsFailFast whether the user has set {@code failFastAfter}, even to 0
 */
public record ConnectionSettings(
        String url,
        List<String> path,
        String user,
        String applicationName,
        int networkTimeoutMillis,
        long retryTimeoutNanos,
        boolean setsFailFast,
        ReserveSettings reserve) {}
