package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;
import java.util.Set;

/**
 * Detects cross-site request forgery. A foreign page can make a browser send a request to this port
 * with the user's password or certificate. The browser then sets {@code Origin} and {@code
 * Sec-Fetch-Site}, which a page cannot change; other clients send neither header. Stateless.
 */
final class CsrfCheck {
    /** The {@code Sec-Fetch-Site} values of the port's own page and of direct user navigation. */
    private static final Set<String> OWN = Set.of("same-origin", "none");

    private CsrfCheck() {}

    /**
     * Returns true if the request comes from a foreign page.
     *
     * @param tls whether the request arrived over TLS
     * @param login whether a password or certificate is required; if not, a foreign page could
     *     obtain the port's origin by DNS rebinding
     */
    static boolean isCrossSite(HttpHeaders headers, boolean tls, boolean login) {
        String host = headers.get(HttpHeaderNames.HOST, "");
        List<String> origins = headers.getAll(HttpHeaderNames.ORIGIN);
        List<String> sites = headers.getAll("sec-fetch-site");
        if (!login
                && !(origins.isEmpty() && sites.isEmpty())
                && !HostHeader.isAddressOrLocalhost(host)) {
            return true;
        }
        String own = (tls ? "https://" : "http://") + host;
        return !OWN.containsAll(sites)
                || origins.stream().anyMatch(origin -> !origin.equalsIgnoreCase(own));
    }
}
