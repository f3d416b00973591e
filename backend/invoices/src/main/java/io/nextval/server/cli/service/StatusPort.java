package io.nextval.server.cli.service;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.endpoint.http.HttpPort;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.LoginUser;
import io.nextval.server.security.auth.LoginUsers;
import io.nextval.server.security.tls.ServerTls;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Serves the health checks and the metrics of a service. It requires no login, so it shows names
 * and counts, but no row or error message.
 */
public final class StatusPort implements AutoCloseable {
    private static final SecurityConfig WITHOUT_LOGIN =
            new SecurityConfig(
                            SecurityConfig.TRUST.auth(),
                            SecurityConfig.SUPERUSER,
                            null,
                            true,
                            TlsConfig.OFF)
                    .withHttpHosts("*");

    private final HttpPort port;

    private static final class NoUsers implements LoginUsers {
        @Override
        public List<LoginUser> known() {
            return List.of();
        }

        @Override
        public CompletableFuture<List<LoginUser>> now() {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public boolean ready() {
            return true;
        }
    }

    /**
     * @param problem why the service is not ready; empty if it is
     * @param metrics the text of a {@link MetricPage}
     */
    public StatusPort(HostPort address, Supplier<String> problem, Supplier<String> metrics) {
        port =
                new HttpPort(
                        address,
                        WITHOUT_LOGIN,
                        new Authenticator(WITHOUT_LOGIN, new NoUsers()),
                        ServerTls.OFF,
                        () -> CompletableFuture.completedFuture(problem.get()));
        port.addPage(
                "/metrics",
                request ->
                        HttpReply.ok("text/plain; version=0.0.4; charset=utf-8", metrics.get())
                                .now());
        port.addPage(
                "/",
                request ->
                        HttpReply.text(200, "see /health/live, /health/ready and /metrics").now());
    }

    public HostPort address() {
        return port.address();
    }

    @Override
    public void close() {
        port.close();
    }
}
