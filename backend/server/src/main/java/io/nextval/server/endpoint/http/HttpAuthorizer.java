package io.nextval.server.endpoint.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AttributeKey;
import io.nextval.client.settings.Password;
import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.listener.ClientAddresses;
import io.nextval.server.instruments.AuditLog;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.LoginConnection;
import io.nextval.server.security.auth.LoginException;
import io.nextval.server.security.auth.PasswordLogins;
import io.nextval.server.security.auth.SessionUser;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Authenticates and authorizes all HTTP requests except health checks. Called on the port's event
 * loop.
 *
 * <p>On loopback, a request without a password may see every page. A foreign page in a local
 * browser could read the replies by DNS rebinding, so the Host header must be an IP address or
 * localhost. On any other address, the port requires the same login as the client port, over TLS.
 * If {@code insecure} leaves it without a login, it refuses the public names that are not its own.
 *
 * <p>API requests can change state, so they require that login on loopback too. A foreign page can
 * do harm without reading the reply, so cross-site requests that change state are rejected.
 */
final class HttpAuthorizer implements AutoCloseable {
    /** Sent by the page's script, so that a 401 does not open the browser's login dialog. */
    private static final String FROM_SCRIPT = "x-requested-with";

    private static final AttributeKey<Boolean> AUDITED =
            AttributeKey.valueOf(HttpAuthorizer.class, "audited");

    private static final AttributeKey<LoginConnection> CLIENT =
            AttributeKey.valueOf(HttpAuthorizer.class, "client");

    private final boolean loopback;
    private final SecurityConfig security;
    private final Authenticator authenticator;
    private final PasswordLogins passwords;
    private final RefusedLogins refused = new RefusedLogins();

    /**
     * @param loopback whether the port is bound to a loopback address
     */
    HttpAuthorizer(boolean loopback, SecurityConfig security, Authenticator authenticator) {
        this.loopback = loopback;
        this.security = security;
        this.authenticator = authenticator;
        this.passwords = new PasswordLogins(authenticator);
    }

    /**
     * Runs {@code handler} if the client may see a page; otherwise returns the rejection.
     *
     * @param confidential whether the page needs a login on a loopback address too
     */
    CompletableFuture<HttpReply> authorizePage(
            Channel channel,
            HttpRequest request,
            boolean confidential,
            Function<SessionUser, CompletableFuture<HttpReply>> handler) {
        HttpReply refusal = refusal(channel, request);
        if (refusal != null) {
            return refusal.now();
        }
        boolean open = (loopback && !confidential) || authenticator.auth() == Auth.TRUST;
        if (loopback) {
            request.headers().remove(FROM_SCRIPT); // the browser has not asked for a login yet
        }
        if (!request.headers().contains(HttpHeaderNames.AUTHORIZATION)) {
            return open ? handler.apply(SessionUser.nobody("")) : logIn(channel, request, handler);
        }
        // A password that is sent is checked, also where none is required. A right one does not
        // replace a client certificate.
        boolean certificate = !open && authenticator.auth() == Auth.CERT;
        return byPassword(
                client(channel),
                request.headers(),
                certificate ? user -> logIn(channel, request, handler) : handler);
    }

    /** Runs {@code handler} if the client may use the API; otherwise returns the rejection. */
    CompletableFuture<HttpReply> authorizeApi(
            Channel channel,
            HttpRequest request,
            Function<GatewayUser, CompletableFuture<HttpReply>> handler) {
        HttpReply refusal = refusal(channel, request);
        if (refusal != null) {
            return refusal.now();
        }
        boolean changes =
                !HttpMethod.GET.equals(request.method())
                        && !HttpMethod.HEAD.equals(request.method());
        LoginConnection from = client(channel);
        boolean login = authenticator.auth() != Auth.TRUST;
        if (changes && CsrfCheck.isCrossSite(request.headers(), from.tls(), login)) {
            return HttpReply.text(403, "cross-site requests are not allowed").now();
        }
        Credentials given = Credentials.read(request.headers().get(HttpHeaderNames.AUTHORIZATION));
        if (!login) {
            return authenticator
                    .identify(from, given == null ? "" : given.user())
                    .thenCompose(user -> handler.apply(new GatewayUser(user, Password.NONE)))
                    .exceptionally(problem -> refusal(from, "", problem, 403));
        }
        Password password =
                given == null || authenticator.auth() == Auth.CERT
                        ? Password.NONE
                        : Password.of(given.password());
        return logIn(channel, request, user -> handler.apply(new GatewayUser(user, password)));
    }

    /**
     * Describes the connection once for all its requests, unless the client is a node, which may
     * leave the cluster.
     */
    static LoginConnection client(Channel channel) {
        LoginConnection client = channel.attr(CLIENT).get();
        if (client == null) {
            client = ClientAddresses.connection(channel);
            channel.attr(CLIENT).set(client.node() ? null : client);
        }
        return client;
    }

    /** Returns the rejection that applies to every user, or null if there is none. */
    private @Nullable HttpReply refusal(Channel channel, HttpRequest request) {
        if (loopback) {
            return HostHeader.isAddressOrLocalhost(request.headers().get(HttpHeaderNames.HOST))
                    ? null
                    : HttpReply.text(
                            403,
                            "the Host header must be an IP address or localhost, to prevent DNS"
                                    + " rebinding");
        } else if (security.insecure()) {
            String host = request.headers().get(HttpHeaderNames.HOST);
            return authenticator.auth() != Auth.TRUST
                            || HostHeader.isPrivateOrOwn(host, security.httpHosts())
                    ? null
                    : HttpReply.text(
                            403,
                            "the Host header is a public DNS name that this node does not know, as in"
                                    + " DNS rebinding; if the name is yours, add it to the setting http_hosts");
        } else if (authenticator.auth() == Auth.TRUST) {
            return HttpReply.text(
                    403,
                    "only health checks are served without authentication; set"
                            + " auth=scram, or http=127.0.0.1:7652 for local access");
        }
        return client(channel).tls() ? null : withoutTls(request);
    }

    private CompletableFuture<HttpReply> logIn(
            Channel channel,
            HttpRequest request,
            Function<SessionUser, CompletableFuture<HttpReply>> handler) {
        LoginConnection from = client(channel);
        return authenticator.auth() == Auth.CERT
                ? byCertificate(channel, from, handler)
                : byPassword(from, request.headers(), handler);
    }

    private HttpReply withoutTls(HttpRequest request) {
        String host = request.headers().get(HttpHeaderNames.HOST);
        if (security.tls().cert() == null) {
            return HttpReply.text(
                    403,
                    "only health checks are served without TLS; set tls_cert and"
                            + " tls_key, or http=127.0.0.1:7652 for local access");
        } else if (request.uri().equals("/") && HostHeader.isWellFormed(host)) {
            return HttpReply.text(307, "TLS is required; use https://" + host + "/")
                    .with("Location", "https://" + host + "/");
        }
        return HttpReply.text(403, "only health checks are served without TLS; use https://");
    }

    private CompletableFuture<HttpReply> byCertificate(
            Channel channel,
            LoginConnection from,
            Function<SessionUser, CompletableFuture<HttpReply>> handler) {
        return authenticator
                .identify(from, "")
                .thenCompose(
                        user -> {
                            if (channel.attr(AUDITED).getAndSet(true) == null) {
                                audit(from, user.userName(), AuditLog.OK);
                            }
                            return handler.apply(user);
                        })
                .exceptionally(problem -> refusal(from, "", problem, 403));
    }

    private CompletableFuture<HttpReply> byPassword(
            LoginConnection from,
            HttpHeaders headers,
            Function<SessionUser, CompletableFuture<HttpReply>> handler) {
        boolean script = headers.contains(FROM_SCRIPT);
        Credentials given = Credentials.read(headers.get(HttpHeaderNames.AUTHORIZATION));
        if (given == null || headers.getAll(HttpHeaderNames.AUTHORIZATION).size() > 1) {
            return challenge("a user name and a password are required", script).now();
        }
        SessionUser remembered = passwords.remembered(given.user(), given.password());
        if (remembered != null) {
            return handler.apply(remembered);
        }
        return passwords
                .check(from, given.user(), given.password())
                .thenCompose(
                        user -> {
                            audit(from, user.userName(), AuditLog.OK);
                            return handler.apply(user);
                        })
                .exceptionally(
                        problem -> {
                            HttpReply answer = refusal(from, given.user(), problem, 401);
                            return answer.status() == 401
                                    ? challenge("wrong user or password", script)
                                    : answer;
                        });
    }

    private static HttpReply challenge(String why, boolean script) {
        HttpReply answer = HttpReply.text(401, why);
        return script
                ? answer
                : answer.with("WWW-Authenticate", "Basic realm=\"Nextval\", charset=\"UTF-8\"");
    }

    private HttpReply refusal(LoginConnection from, String user, Throwable problem, int status) {
        Throwable cause = problem instanceof CompletionException ? problem.getCause() : problem;
        if (cause instanceof LoginException login) {
            if (!login.undecided() || login.passwordMismatch()) {
                audit(from, user, login.sqlState() + " " + login.reason());
            }
            return HttpReply.text(login.undecided() ? 503 : status, login.text());
        }
        throw new CompletionException(cause);
    }

    private void audit(LoginConnection from, String user, String outcome) {
        if (outcome.equals(AuditLog.OK) || refused.admit(from.network())) {
            AuditLog.login(
                    user, from.address(), "", from.tls() ? "http over tls" : "http", outcome);
        }
    }

    @Override
    public void close() {
        passwords.close();
    }
}
