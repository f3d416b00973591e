package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;
import java.util.Set;

/**
 * Tells the requests that a browser sends for somebody else's page, which may have a form or a
 * script that sends to here, with the user's password or certificate. It sets these headers by
 * itself, and no page can change them. Programs have none of them. Stateless.
 */
final class CsrfCheck {
    /** The port's own page, and what a person did beside all pages. */
    private static final Set<String> OWN = Set.of("same-origin", "none");

    private CsrfCheck() {}

    /**
     * True if this request comes from another page than the port's own.
     *
     * @param tls whether it came over TLS
     * @param login whether a password or a certificate is wanted; else a page could have the port's
     *     origin by a name that it lets point here
     */
    static boolean sent(HttpHeaders headers, boolean tls, boolean login) {
        String host = headers.get(HttpHeaderNames.HOST, "");
        List<String> origins = headers.getAll(HttpHeaderNames.ORIGIN);
        List<String> sites = headers.getAll("sec-fetch-site");
        if (!login && !(origins.isEmpty() && sites.isEmpty()) && !HostHeader.names(host)) {
            return true;
        }
        String own = (tls ? "https://" : "http://") + host;
        return !OWN.containsAll(sites)
                || origins.stream().anyMatch(origin -> !origin.equalsIgnoreCase(own));
    }
}
