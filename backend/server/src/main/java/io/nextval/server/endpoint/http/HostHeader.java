package io.nextval.server.endpoint.http;

import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

/** Reads the header Host: what a browser calls this port by, with or without its number. */
final class HostHeader {
    private HostHeader() {}

    /** True for an IP address and for localhost, which nobody else can let point here. */
    static boolean names(@Nullable String header) {
        if (header == null || !plausible(header)) {
            return false;
        }
        String host = header.replaceFirst(":[0-9]*$", "");
        return host.equalsIgnoreCase("localhost")
                || NetUtil.isValidIpV4Address(host)
                || (host.startsWith("[")
                        && host.endsWith("]")
                        && NetUtil.isValidIpV6Address(host.substring(1, host.length() - 1)));
    }

    /** True if the header has nothing but what stands in the host and port of an address. */
    static boolean plausible(@Nullable String header) {
        return header != null
                && header.matches("[A-Za-z0-9._-]+(:[0-9]{1,5})?|\\[[0-9A-Fa-f:.]+](:[0-9]{1,5})?");
    }
}
