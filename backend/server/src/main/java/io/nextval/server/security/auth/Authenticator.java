package io.nextval.server.security.auth;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates clients according to the setting {@code auth}. One per node; thread-safe and
 * non-blocking.
 *
 * <p>An unknown user is challenged with a mock verifier, as in PostgreSQL. Its salt must be the
 * same at every attempt and on every node, or two attempts would reveal which users exist. So the
 * salt is derived from the name and a secret that all nodes share: the keys of the oldest user with
 * a password. The iteration count is that of a real user, chosen by the name, so the counts of
 * unknown and real users have about the same distribution.
 */
public final class Authenticator {
    private static final ScramMechanism SHA_256 = ScramMechanism.SCRAM_SHA_256;
    private static final int SALT_BYTES = 16;

    private final Auth auth;
    private final LoginUsers users;
    private final FailedLogins failedLogins = new FailedLogins();
    private final byte[] ownSecret = new byte[32];

    public Authenticator(SecurityConfig config, LoginUsers users) {
        this.auth = config.auth();
        this.users = users;
        new SecureRandom().nextBytes(ownSecret);
    }

    /** The authentication method. */
    public Auth auth() {
        return auth;
    }

    /**
     * Identifies a client that needs no password, by its name or by its certificate. The future
     * fails with a {@link LoginException}.
     */
    public CompletableFuture<SessionUser> identify(LoginConnection connection, String user) {
        return auth == Auth.CERT ? certified(connection, user) : trusted(user);
    }

    /**
     * Identifies a client by the name that it gives. An anonymous connection has all privileges for
     * its lifetime, so a client becomes anonymous only if it is certain that no user has the name.
     */
    private CompletableFuture<SessionUser> trusted(String user) {
        if (user.isEmpty()) {
            return CompletableFuture.completedFuture(SessionUser.nobody(user));
        }
        if (!users.ready()) {
            return CompletableFuture.failedFuture(LoginException.catchingUp());
        }
        LoginUser known = find(users.known(), user);
        if (known != null) {
            return CompletableFuture.completedFuture(sessionUser(known, user));
        }
        return users.now()
                .thenApply(now -> admitted(sessionUser(find(now, user), user)))
                .exceptionallyCompose(
                        unanswered -> CompletableFuture.failedFuture(LoginException.unsure(user)));
    }

    private SessionUser admitted(SessionUser user) {
        users.loginSucceeded();
        return user;
    }

    private static SessionUser sessionUser(@Nullable LoginUser loginUser, String user) {
        return loginUser == null
                ? SessionUser.nobody(user)
                : new SessionUser(loginUser.id(), loginUser.name());
    }

    private CompletableFuture<SessionUser> certified(LoginConnection connection, String user) {
        boolean speaksForOthers = connection.node() && !user.isEmpty();
        String name = speaksForOthers ? user : connection.certificateName();
        if (name == null) {
            return refused(
                    LoginException.refused(
                            "this server requires a client certificate; connect over TLS with the"
                                    + " user's certificate and key",
                            "this server wants a client certificate: connect with TLS, and with"
                                    + " the certificate and the key of the user"));
        }
        if (!user.isEmpty() && !user.equals(name)) {
            return refused(
                    LoginException.refused(
                            "the certificate belongs to \"" + name + "\", not to \"" + user + "\"",
                            "the certificate is that of \""
                                    + name
                                    + "\" and not of \""
                                    + user
                                    + "\""));
        }
        if (!users.ready()) {
            return CompletableFuture.failedFuture(LoginException.catchingUp());
        }
        return users.nowOrKnown().thenCompose(lookup -> certified(lookup, name));
    }

    private CompletableFuture<SessionUser> certified(LoginUsers.Lookup lookup, String name) {
        LoginUser loginUser = find(lookup.users(), name);
        if (loginUser != null) {
            return CompletableFuture.completedFuture(admitted(sessionUser(loginUser, name)));
        } else if (lookup.users().isEmpty()) {
            return refused(LoginException.noUsers());
        }
        return refused(
                lookup.current()
                        ? LoginException.refused("role \"" + name + "\" does not exist")
                        : LoginException.unsure(name));
    }

    private static CompletableFuture<SessionUser> refused(LoginException why) {
        return CompletableFuture.failedFuture(why);
    }

    /**
     * Begins a login with a password.
     *
     * @throws LoginException if logins are not possible, either at all or with this name
     */
    public Login login(LoginConnection connection, String user) throws LoginException {
        if (user.isEmpty()) {
            throw LoginException.refused(
                    "this server requires a user name and a password",
                    "this server wants a user and a password");
        }
        if (!users.ready()) {
            throw LoginException.catchingUp();
        }
        return new Login(this, connection, user);
    }

    LoginUsers users() {
        return users;
    }

    FailedLogins failedLogins() {
        return failedLogins;
    }

    static @Nullable LoginUser find(List<LoginUser> users, String user) {
        for (LoginUser loginUser : users) {
            if (loginUser.name().equals(user)) {
                return loginUser;
            }
        }
        return null;
    }

    /** Returns a verifier that no password matches; it is always the same for a name. */
    Verifier mock(List<LoginUser> among, String user) {
        byte[] secret = secret(among);
        byte[] salt = ScramFunctions.hmac(SHA_256, secret, bytes("mock salt " + user));
        byte[] key = ScramFunctions.hmac(SHA_256, ownSecret, bytes("mock key " + user));
        int iterations = iterations(among, ByteBuffer.wrap(salt).getLong(SALT_BYTES));
        return new Verifier(iterations, Arrays.copyOf(salt, SALT_BYTES), key, key);
    }

    /**
     * Returns the iteration count of the user who ranks highest for this name (rendezvous hashing).
     * Adding or dropping a user changes the result for only a few names.
     */
    private static int iterations(List<LoginUser> among, long name) {
        String chosen = null;
        long highest = Long.MIN_VALUE;
        for (LoginUser loginUser : among) {
            long rank = mixed(name ^ loginUser.id());
            if (loginUser.verifier() != null && rank >= highest) {
                chosen = loginUser.verifier();
                highest = rank;
            }
        }
        Verifier verifier = chosen == null ? null : Verifier.parse(chosen);
        return verifier == null ? Scram.ITERATIONS : verifier.iterations();
    }

    /** Mixes all bits, like the finalizer of MurmurHash3. */
    private static long mixed(long value) {
        long half = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
        long whole = (half ^ (half >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return whole ^ (whole >>> 33);
    }

    private byte[] secret(List<LoginUser> among) {
        Verifier oldest = null;
        long id = Long.MAX_VALUE;
        for (LoginUser loginUser : among) {
            String text = loginUser.verifier();
            Verifier verifier = text == null || loginUser.id() > id ? null : Verifier.parse(text);
            if (verifier != null) {
                oldest = verifier;
                id = loginUser.id();
            }
        }
        return oldest == null
                ? ownSecret
                : ScramFunctions.hmac(SHA_256, oldest.serverKey(), bytes("Nextval mock"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
