package io.nextval.server.security.auth;

import io.nextval.client.settings.Password;
import io.nextval.wire.Authenticate;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One password login, from the offer of mechanisms to the authenticated user. Used by one thread at
 * a time; its futures may complete on any thread.
 */
public final class Login {
    private final Authenticator authenticator;
    private final LoginConnection connection;
    private final String user;
    private @Nullable ScramServer exchange;
    private @Nullable LoginUser loginUser;

    /** Whether the challenge was made from this node's local copy of the users. */
    private boolean unconfirmed;

    Login(Authenticator authenticator, LoginConnection connection, String user) {
        this.authenticator = authenticator;
        this.connection = connection;
        this.user = user;
    }

    /**
     * A login that succeeded.
     *
     * @param sessionUser the authenticated user
     * @param data the server's last message
     * @param password credentials with which this node can log in as the user elsewhere, as long as
     *     the password is unchanged
     */
    public record Success(SessionUser sessionUser, String data, Password password) {}

    /** Returns the SASL mechanisms to offer, the strongest first. */
    public List<String> mechanisms() {
        return connection.binding() == null
                ? List.of(Authenticate.SCRAM_SHA_256)
                : List.of(Authenticate.SCRAM_SHA_256_PLUS, Authenticate.SCRAM_SHA_256);
    }

    /** Returns the delay before a client that has just failed gets the error. */
    public long delayMillis(long nowNanos) {
        return unconfirmed
                ? FailedLogins.UNCONFIRMED_DELAY_MILLIS
                : authenticator.failedLogins().delayMillis(connection.network(), user, nowNanos);
    }

    /**
     * Handles the client's mechanism and first message. The future is the server's challenge; it
     * fails with a {@link LoginException}. A user that does not exist is challenged like any other.
     */
    public CompletableFuture<String> choose(String mechanism, String data) {
        ScramServer started;
        try {
            if (!mechanisms().contains(mechanism)) {
                throw LoginException.malformed("the mechanism was not offered");
            }
            boolean bound = mechanism.equals(Authenticate.SCRAM_SHA_256_PLUS);
            started = ScramServer.start(data, bound, connection.binding());
        } catch (LoginException e) {
            return CompletableFuture.failedFuture(e);
        }
        return authenticator.users().nowOrKnown().thenCompose(lookup -> challenge(started, lookup));
    }

    private CompletableFuture<String> challenge(ScramServer started, LoginUsers.Lookup lookup) {
        List<LoginUser> users = lookup.users();
        if (users.isEmpty()) {
            return CompletableFuture.failedFuture(LoginException.noUsers());
        }
        unconfirmed = !lookup.current();
        LoginUser found = Authenticator.find(users, user);
        // Always compute the mock, so that timing does not reveal whether the user exists.
        Verifier mock = authenticator.mock(users, user);
        String text = found == null ? null : found.verifier();
        Verifier real = text == null ? null : Verifier.parse(text);
        loginUser = real == null ? null : found;
        exchange = started;
        return CompletableFuture.completedFuture(started.challenge(real == null ? mock : real));
    }

    /**
     * Verifies the client's proof.
     *
     * @throws LoginException if it is wrong or malformed
     */
    public Success prove(String data, long nowNanos) throws LoginException {
        ScramServer running = exchange;
        if (running == null) {
            throw LoginException.malformed("the login is out of order");
        }
        exchange = null;
        String last = running.prove(data);
        LoginUser known = loginUser;
        if (last == null || known == null) {
            if (unconfirmed) {
                throw LoginException.unconfirmed(user);
            }
            authenticator.failedLogins().failed(connection.network(), user, nowNanos);
            throw LoginException.wrong(
                    user, known == null ? "no such user, or no password" : "wrong password");
        }
        authenticator.failedLogins().succeeded(connection.network(), user);
        authenticator.users().loginSucceeded();
        return new Success(new SessionUser(known.id(), known.name()), last, running.password());
    }
}
