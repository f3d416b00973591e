package io.nextval.server.endpoint.listener;

import io.nextval.client.settings.Password;
import io.nextval.server.config.Auth;
import io.nextval.server.instruments.AuditLog;
import io.nextval.server.instruments.Meters;
import io.nextval.server.instruments.RefusedLogins;
import io.nextval.server.security.auth.Authenticator;
import io.nextval.server.security.auth.Login;
import io.nextval.server.security.auth.LoginConnection;
import io.nextval.server.security.auth.LoginException;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs one login on the client port or the PostgreSQL port: identifies the client or conducts the
 * SCRAM exchange, delays the rejection of a wrong password, and writes the audit log. Each port's
 * handshake only decodes and encodes the messages. Confined to the connection's event loop.
 */
public final class LoginFlow {
    private final Services services;
    private final Client client;
    private final Protocol protocol;
    private final ScheduledExecutorService eventLoop;

    private State state = State.WAITING;
    private @Nullable Login scram;
    private boolean rejectionScheduled;
    private long rejectionNanos;

    private enum State {
        /** The client waits for a lookup of the users or for a delayed rejection. */
        WAITING,
        /** The server expects the client's mechanism and first message. */
        MECHANISM,
        /** The server expects the client's proof. */
        PROOF,
        DONE
    }

    /**
     * What all logins on one port share.
     *
     * @param auditPrefix precedes the authentication method in the audit log
     */
    public record Services(
            Authenticator authenticator,
            RefusedLogins refused,
            Meters meters,
            String auditPrefix) {}

    /** A connection, with the user and application names that its client claims. */
    public record Client(LoginConnection connection, String user, String application) {}

    /** Encodes the server's side of a login in a port's wire protocol. */
    public interface Protocol {
        void sendMechanisms(List<String> mechanisms);

        void sendChallenge(String serverFirst);

        void sendSignature(String serverFinal);

        /** Admits the client. The password is {@link Password#NONE} unless SCRAM was used. */
        void accept(SessionUser user, Password password);

        /** Sends the error and closes the connection. */
        void reject(String sqlState, String message);
    }

    public LoginFlow(
            Services services,
            Client client,
            Protocol protocol,
            ScheduledExecutorService eventLoop) {
        this.services = services;
        this.client = client;
        this.protocol = protocol;
        this.eventLoop = eventLoop;
    }

    /** Offers the SCRAM mechanisms, or identifies the client by its name or certificate. */
    public void start() {
        Authenticator authenticator = services.authenticator();
        if (authenticator.auth() != Auth.SCRAM) {
            await(
                    authenticator.identify(client.connection(), client.user()),
                    user -> accept(user, Password.NONE));
            return;
        }
        try {
            Login started = authenticator.login(client.connection(), client.user());
            scram = started;
            state = State.MECHANISM;
            protocol.sendMechanisms(started.mechanisms());
        } catch (LoginException e) {
            fail(e);
        }
    }

    public boolean expectsMechanism() {
        return state == State.MECHANISM;
    }

    public boolean expectsProof() {
        return state == State.PROOF;
    }

    /** Returns true if a SCRAM exchange has started and its password has not been rejected. */
    public boolean exchangeStarted() {
        return scram != null && !rejectionScheduled;
    }

    /** Handles the client's first SCRAM message. Requires {@link #expectsMechanism}. */
    public void receiveMechanism(String mechanism, String clientFirst) {
        await(
                Objects.requireNonNull(scram).choose(mechanism, clientFirst),
                serverFirst -> {
                    state = State.PROOF;
                    protocol.sendChallenge(serverFirst);
                });
    }

    /** Handles the client's final SCRAM message. Requires {@link #expectsProof}. */
    public void receiveProof(String clientFinal) {
        Login login = Objects.requireNonNull(scram);
        long now = System.nanoTime();
        try {
            Login.Success success = login.prove(clientFinal, now);
            protocol.sendSignature(success.data());
            accept(success.sessionUser(), success.password());
        } catch (LoginException e) {
            if (e.passwordMismatch()) {
                failLater(e, login.delayMillis(now), now);
            } else {
                fail(e);
            }
        }
    }

    /** Rejects the client with {@code message} and writes {@code reason} to the audit log. */
    public void fail(String sqlState, String message, String reason) {
        audit(client.user(), sqlState + " " + reason);
        reject(sqlState, message);
    }

    /** Does not audit a retryable failure: applications retry while they wait for the cluster. */
    private void fail(LoginException e) {
        if (e.undecided()) {
            reject(e.sqlState(), e.text());
        } else {
            fail(e.sqlState(), e.text(), e.reason());
        }
    }

    /**
     * Returns the time left until a delayed rejection. A closed connection must keep its {@link
     * Admission.Place} that long; otherwise a client could avoid the delay by disconnecting.
     */
    public long nanosUntilRejection(long nowNanos) {
        return rejectionScheduled ? Math.max(0, rejectionNanos - nowNanos) : 0;
    }

    /** Discards any pending step, because the connection is closing. */
    public void abandon() {
        state = State.DONE;
    }

    private void failLater(LoginException e, long delayMillis, long nowNanos) {
        state = State.WAITING;
        rejectionScheduled = true;
        rejectionNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        if (!e.undecided()) {
            services.meters().login(false);
        }
        writeAuditLine(client.user(), e.sqlState() + " " + e.reason());
        var unused =
                eventLoop.schedule(
                        () -> {
                            if (state != State.DONE) {
                                reject(e.sqlState(), e.text());
                            }
                        },
                        delayMillis,
                        TimeUnit.MILLISECONDS);
    }

    /** Continues with the result on the event loop, unless the connection closes first. */
    private <T> void await(CompletableFuture<T> future, Consumer<T> next) {
        state = State.WAITING;
        if (future.isDone() && !future.isCompletedExceptionally()) {
            next.accept(future.join());
            return;
        }
        var unused =
                future.whenCompleteAsync(
                        (result, problem) -> {
                            if (state == State.DONE) {
                                return;
                            }
                            if (problem == null) {
                                next.accept(result);
                            } else {
                                failed(problem);
                            }
                        },
                        eventLoop);
    }

    private void failed(Throwable problem) {
        Throwable cause = problem instanceof CompletionException ? problem.getCause() : problem;
        if (cause instanceof LoginException e) {
            fail(e);
        } else {
            fail(SqlState.INTERNAL_ERROR, "internal error: " + cause, "internal error");
        }
    }

    private void accept(SessionUser user, Password password) {
        state = State.DONE;
        if (user.loggedIn()) {
            audit(user.userName(), AuditLog.OK);
        }
        protocol.accept(user, password);
    }

    private void reject(String sqlState, String message) {
        state = State.DONE;
        protocol.reject(sqlState, message);
    }

    private void audit(String user, String outcome) {
        services.meters().login(outcome.equals(AuditLog.OK));
        writeAuditLine(user, outcome);
    }

    private void writeAuditLine(String user, String outcome) {
        LoginConnection from = client.connection();
        if (outcome.equals(AuditLog.OK) || services.refused().admit(from.network())) {
            String method = services.authenticator().auth().name().toLowerCase(Locale.ROOT);
            AuditLog.login(
                    user,
                    from.address(),
                    client.application(),
                    services.auditPrefix() + method + (from.tls() ? " over tls" : ""),
                    outcome);
        }
    }
}
