package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.nextval.client.settings.Password;
import io.nextval.server.security.auth.SessionUser;

import java.util.List;
import java.util.Map;

/**
 * A decoded HTTP request that the port has allowed. Pages and the API have different rules (see
 * {@link HttpAuthorizer}), so a page's handler must not run statements for the user.
 *
 * @param method for example POST; always GET or HEAD for a page
 * @param path the segments after {@code /v1}, decoded one by one because a name may contain a
 *     slash; empty for a page
 * @param parameters the decoded parameters of the query string and of a form body
 * @param user the client's identity; if {@link SessionUser#loggedIn} is false, no login is required
 *     and the client may see everything
 * @param password the password that the API forwards to the cluster under {@code auth=scram};
 *     otherwise, and for a page, {@link Password#NONE}
 */
public record AuthorizedRequest(
        String method,
        List<String> path,
        Map<String, List<String>> parameters,
        SessionUser user,
        Password password,
        HttpHeaders headers) {

    /** Returns a page request that originates in this node and may see everything. */
    public static AuthorizedRequest internal(Map<String, List<String>> parameters) {
        return new AuthorizedRequest(
                "GET",
                List.of(),
                parameters,
                SessionUser.nobody(""),
                Password.NONE,
                EmptyHttpHeaders.INSTANCE);
    }

    /** Returns the header's values joined by commas, or an empty string if it is absent. */
    public String header(String name) {
        return String.join(",", headers.getAll(name));
    }

    /** Returns the parameter's first value, or an empty string if it is absent. */
    public String parameter(String name) {
        List<String> values = parameters.get(name);
        return values == null ? "" : values.get(0);
    }
}
