package io.nextval.server.config;

/**
 * The address advertised to clients, if it differs from the listen address.
 *
 * @param host a host name or an address, without brackets
 * @param port 1 to 65535; 0 for the port that the node listens on
 */
public record Advertised(String host, int port) {
    /**
     * Reads {@code HOST}, which may be an IPv6 address without brackets, or {@code HOST:PORT}.
     *
     * @throws IllegalArgumentException with a message for the operator
     */
    static Advertised parse(String text) {
        int colon = text.indexOf(':');
        boolean hostAlone =
                colon < 0 || (!text.startsWith("[") && text.indexOf(':', colon + 1) > 0);
        if (hostAlone) {
            return new Advertised(HostPort.checkedHost(text), 0);
        }
        HostPort address = HostPort.parse(text);
        if (address.port() == 0) {
            throw new IllegalArgumentException("clients cannot connect to port 0");
        }
        return new Advertised(address.host(), address.port());
    }

    /** Returns the form that {@link #parse} reads. */
    @Override
    public String toString() {
        return port == 0 ? host : new HostPort(host, port).toString();
    }
}
