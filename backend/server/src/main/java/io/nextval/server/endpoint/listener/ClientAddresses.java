package io.nextval.server.endpoint.listener;

import io.netty.channel.Channel;
import io.nextval.server.security.auth.LoginConnection;
import io.nextval.server.security.tls.TlsPeer;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Determines the address of a channel's client. Stateless. */
public final class ClientAddresses {
    private static final int NETWORK_BYTES = 8;

    private ClientAddresses() {}

    /** The client's address without the port. */
    private static String host(SocketAddress client) {
        if (client instanceof InetSocketAddress remote) {
            InetAddress address = remote.getAddress();
            return address == null ? remote.getHostString() : address.getHostAddress();
        }
        return String.valueOf(client);
    }

    /**
     * Returns the key under which logins are counted: the client's address without the port, or the
     * first 64 bits of an IPv6 address, because one machine can own that whole prefix.
     */
    public static String network(SocketAddress client) {
        if (client instanceof InetSocketAddress remote
                && remote.getAddress() instanceof Inet6Address address) {
            byte[] bytes = address.getAddress();
            StringBuilder network = new StringBuilder();
            for (int i = 0; i < NETWORK_BYTES; i += 2) {
                int group = ((bytes[i] & 0xff) << 8) | (bytes[i + 1] & 0xff);
                network.append(Integer.toHexString(group)).append(':');
            }
            return network.append(":/").append(NETWORK_BYTES * 8).toString();
        }
        return host(client);
    }

    /** The client's address with the port. */
    private static String address(SocketAddress client) {
        String host = host(client);
        if (client instanceof InetSocketAddress remote) {
            String bracketed = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
            return bracketed + ":" + remote.getPort();
        }
        return host;
    }

    /** Describes the connection. Call it after any TLS handshake. */
    public static LoginConnection connection(Channel channel) {
        return new LoginConnection(
                network(channel.remoteAddress()),
                address(channel.remoteAddress()),
                TlsPeer.encrypted(channel),
                TlsPeer.channelBinding(channel),
                TlsPeer.commonName(channel),
                TlsPeer.isNode(channel));
    }
}
