package io.nextval.client.settings;

import java.net.InetAddress;

/** Where a node listens for clients; the host is a name or an address, IPv6 without brackets. */
public record Endpoint(String host, int port) {
    /** The port of a node when the URL names none. */
    public static final int DEFAULT_PORT = 7650;

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }

    /** Describes one address of the host, such as {@code numbers.example:7650 (10.0.0.7)}. */
    public String describe(InetAddress address) {
        return isLiteral(address) ? toString() : this + " (" + address.getHostAddress() + ")";
    }

    /** Returns whether the host is this address itself, and not a name that has resolved to it. */
    public boolean isLiteral(InetAddress address) {
        return host.indexOf(':') >= 0 || host.equals(address.getHostAddress());
    }
}
