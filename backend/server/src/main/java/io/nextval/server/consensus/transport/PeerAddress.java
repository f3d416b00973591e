package io.nextval.server.consensus.transport;

import java.net.InetSocketAddress;

/** Parses addresses in Ratis' format: {@code host:port}, with an IPv6 host in brackets. */
public final class PeerAddress {
    private PeerAddress() {}

    /** Returns an unresolved address, so that each new connection resolves the host name again. */
    public static InetSocketAddress of(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("not host:port: " + text);
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        return InetSocketAddress.createUnresolved(
                host, Integer.parseInt(text.substring(colon + 1)));
    }
}
