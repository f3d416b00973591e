package io.nextval.server.endpoint.http;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** User and password, as a browser sends them with each request (RFC 7617). */
record Credentials(String user, String password) {
    private static final String BASIC = "Basic ";

    /** Parses an Authorization header; returns null unless it has valid Basic credentials. */
    static @Nullable Credentials read(@Nullable String header) {
        if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(header.substring(BASIC.length()).trim());
            String both = new String(bytes, StandardCharsets.UTF_8);
            int colon = both.indexOf(':');
            return colon < 1
                    ? null
                    : new Credentials(both.substring(0, colon), both.substring(colon + 1));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "Credentials[" + user + "]";
    }
}
