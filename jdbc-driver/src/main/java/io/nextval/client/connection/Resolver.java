package io.nextval.client.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;

/** Resolves the addresses of a host. Thread-safe. */
public interface Resolver {
    /**
     * Returns the host's current addresses, at least one.
     *
     * @throws IOException with a message for the user, if the host has no address or the lookup
     *     times out
     */
    List<InetAddress> addresses(String host, long deadlineNanos) throws IOException;
}
