package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.nextval.server.security.auth.SessionUser;

import java.util.Map;

/**
 * A request that was let in.
 *
 * @param path without the parameters
 * @param parameters those behind the {@code ?}, decoded; of several of a name the first
 * @param user who asks; {@link SessionUser#loggedIn} is false where nobody has to log in, and then
 *     all may be shown
 */
public record HttpQuestion(
        String path, Map<String, String> parameters, SessionUser user, HttpHeaders headers) {
    /** The header, empty if it is not there; of several of a name the first. */
    public String header(String name) {
        return headers.get(name, "");
    }

    /** The parameter, empty if it is not there. */
    public String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** As if this node itself had asked. */
    public static HttpQuestion own(Map<String, String> parameters) {
        return new HttpQuestion("", parameters, SessionUser.nobody(""), EmptyHttpHeaders.INSTANCE);
    }
}
