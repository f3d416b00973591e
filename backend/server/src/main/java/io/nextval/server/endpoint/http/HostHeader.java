package io.nextval.server.endpoint.http;

import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the Host header, with or without a port number. Stateless. */
final class HostHeader {
    private static final Pattern WELL_FORMED =
            Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?");
    private static final Pattern PRIVATE =
            Pattern.compile("(?i)[^.]+|.+\\.(internal|local|localhost|svc)\\.?");
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");

    private HostHeader() {}

    /** Returns true for an IP address or localhost, neither of which DNS rebinding can abuse. */
    static boolean isAddressOrLocalhost(@Nullable String header) {
        Matcher parts = WELL_FORMED.matcher(header == null ? "" : header);
        if (!parts.matches()) {
            return false;
        }
        String host = parts.group(1);
        return host.equalsIgnoreCase("localhost")
                || NetUtil.isValidIpV4Address(host)
                || (host.startsWith("[")
                        && host.endsWith("]")
                        && NetUtil.isValidIpV6Address(host.substring(1, host.length() - 1)));
    }

    /**
     * Returns true unless the header is a name that a stranger could have in the public DNS. Names
     * without a dot, and those in the reserved domains, exist only in the user's own network.
     *
     * @param own public names that belong to the user; {@code *} stands for all
     */
    static boolean isPrivateOrOwn(@Nullable String header, List<String> own) {
        if (header == null || own.contains("*") || isAddressOrLocalhost(header)) {
            return true; // a browser always sends the header
        }
        String host = PORT.matcher(header).replaceFirst("");
        return PRIVATE.matcher(host).matches() || own.stream().anyMatch(host::equalsIgnoreCase);
    }

    /** Returns true if the header is a syntactically valid host with an optional port. */
    static boolean isWellFormed(@Nullable String header) {
        return header != null && WELL_FORMED.matcher(header).matches();
    }
}
