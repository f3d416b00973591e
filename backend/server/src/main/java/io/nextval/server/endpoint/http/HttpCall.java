package io.nextval.server.endpoint.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.nextval.server.endpoint.gateway.GatewayUser;

import java.util.List;
import java.util.Map;

/**
 * A call that was let in.
 *
 * @param method for example POST
 * @param path the parts of the path behind the API's own, decoded one by one: a name may have a
 *     slash in it
 * @param parameters those behind the {@code ?} and those of a form in the body, decoded
 * @param gatewayUser who asks
 */
public record HttpCall(
        String method,
        List<String> path,
        Map<String, List<String>> parameters,
        GatewayUser gatewayUser,
        HttpHeaders headers) {
    /** The header, empty if it is not there. */
    public String header(String name) {
        return String.join(",", headers.getAll(name));
    }
}
