package io.nextval.server.endpoint.http.api;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpHandler;
import io.nextval.server.endpoint.http.HttpPort;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.ProblemDetails;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Routes the API requests under {@code /v1/sequences}. The HTTP port calls it on its event loop;
 * each request but a {@link Call} then waits for the cluster on a gateway thread.
 */
public final class SequenceApi implements HttpHandler {
    /**
     * The longest wait for a gateway thread. Together with a login and a statement, it must stay
     * below the port's timeout for a reply.
     */
    private static final long WAIT_MILLIS = 5_000;

    /**
     * The application name in the audit log. It is fixed, because each name would need its own
     * sockets.
     */
    private static final String APPLICATION = "http";

    private static final String SEQUENCES = "sequences";

    private final Gateway gateway;

    private SequenceApi(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Registers the API and its OpenAPI description with the port. */
    public static void serve(HttpPort http, Gateway gateway) {
        http.setApi(new SequenceApi(gateway));
        HttpReply description = description();
        http.addPage("/openapi.yaml", request -> description.now());
    }

    private static HttpReply description() {
        try (InputStream in = SequenceApi.class.getResourceAsStream("openapi.yaml")) {
            return HttpReply.ok("application/yaml", Objects.requireNonNull(in).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The blocking part of a request. */
    @FunctionalInterface
    private interface Operation {
        HttpReply on(Connection connection) throws SQLException;
    }

    @Override
    public CompletableFuture<HttpReply> handle(AuthorizedRequest request) {
        Map<String, Operation> operations = operations(request);
        if (operations.isEmpty()) {
            return ProblemDetails.of(404, "unknown API path", "", "/openapi.yaml lists all paths")
                    .now();
        }
        Operation operation =
                operations.get(request.method().equals("HEAD") ? "GET" : request.method());
        if (operation == null) {
            String allowed = String.join(", ", operations.keySet());
            return ProblemDetails.of(405, "this path accepts only " + allowed, "", "")
                    .with("Allow", allowed)
                    .now();
        }
        boolean calls = request.path().size() == 3 && Call.PATHS.contains(request.path().get(2));
        CompletableFuture<HttpReply> begun =
                calls ? CallOperation.withoutThread(gateway, request) : null;
        return (begun != null ? begun : gateway.run(WAIT_MILLIS, () -> execute(request, operation)))
                .exceptionally(problem -> ApiErrors.answer(problem, request));
    }

    /** Returns the operations for the request's path, by HTTP method. */
    private static Map<String, Operation> operations(AuthorizedRequest request) {
        List<String> path = request.path();
        Parameters parameters = new Parameters(request.parameters());
        if (!path.get(0).equals(SEQUENCES)) {
            return Map.of();
        }
        return switch (path.size()) {
            case 1 -> Map.of("GET", connection -> SequenceQueries.list(connection, parameters));
            case 2 ->
                    Map.of(
                            "GET",
                            connection -> SequenceQueries.get(connection, path.get(1), parameters),
                            "PUT",
                            connection -> CreateOperation.run(connection, path.get(1), parameters));
            case 3 -> calls(path.get(1), path.get(2), request);
            default -> Map.of();
        };
    }

    private static Map<String, Operation> calls(
            String name, String call, AuthorizedRequest request) {
        if (Call.PATHS.contains(call)) {
            return Map.of("POST", connection -> CallOperation.run(connection, request));
        }
        return switch (call) {
            case "number_of" ->
                    Map.of("GET", connection -> CodeOperation.numberOf(connection, name, request));
            case "peekcode" ->
                    Map.of("GET", connection -> CodeOperation.peek(connection, name, request));
            default -> Map.of();
        };
    }

    private HttpReply execute(AuthorizedRequest request, Operation operation) throws SQLException {
        long millis = ServerLimits.HTTP_CALL_MILLIS.value();
        GatewayUser user = new GatewayUser(request.user(), request.password());
        try (Connection connection = gateway.open(user, APPLICATION, millis)) {
            return operation.on(connection);
        }
    }
}
