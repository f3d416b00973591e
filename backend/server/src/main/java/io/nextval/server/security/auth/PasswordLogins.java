package io.nextval.server.security.auth;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.nextval.server.config.Auth;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.threads.Background;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Checks plaintext passwords, which browsers send with each request. Thread-safe and non-blocking.
 * Hashing, which a driver does itself, costs the server milliseconds here, so it runs on a separate
 * thread, with a limit per address.
 *
 * <p>A correct password is therefore cached for a few minutes, as a hash of the password and its
 * verifier under a random key that never leaves this process. The entry stops matching when the
 * verifier changes or the user is dropped.
 *
 * <p>A burst of callers arrives before that entry exists. Those with the same credentials wait for
 * the first one's comparison, outside the limits, and then look into the cache. If the password was
 * wrong, each of them is limited, counted and delayed as if it had come alone.
 */
public final class PasswordLogins implements AutoCloseable {
    private static final ScramMechanism SHA_256 = ScramMechanism.SCRAM_SHA_256;
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final int REMEMBERED_MAX = 1_000;
    private static final int WAITING_MAX = ServerLimits.PASSWORDS_WAITING.asInt();
    private static final int OF_ADDRESS_MAX = ServerLimits.PASSWORDS_PER_ADDRESS.asInt();

    private final Authenticator authenticator;
    private final byte[] secret = new byte[32];
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    10,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(WAITING_MAX),
                    new DefaultThreadFactory("password-check", true));

    /** The expiry time of each cached password, by hash. */
    private final Map<String, Long> remembered =
            new LinkedHashMap<>() {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
                    return size() > REMEMBERED_MAX;
                }
            };

    /** The count, per address, of checks that are running or whose rejection is being delayed. */
    private final Map<String, Integer> underWay = new HashMap<>();

    /** The comparisons in progress, by a hash of their credentials. They never fail. */
    private final Map<String, CompletableFuture<Void>> comparing = new ConcurrentHashMap<>();

    public PasswordLogins(Authenticator authenticator) {
        this.authenticator = authenticator;
        new SecureRandom().nextBytes(secret);
        thread.allowCoreThreadTimeOut(true);
    }

    /** Returns the user if this password is cached and still valid; otherwise null. */
    public @Nullable SessionUser remembered(String user, String password) {
        LoginUser loginUser = Authenticator.find(authenticator.users().known(), user);
        String verifier = loginUser == null ? null : loginUser.verifier();
        if (loginUser == null || verifier == null) {
            return null;
        }
        String hash = hash(loginUser.id(), verifier, password);
        synchronized (remembered) {
            Long end = remembered.get(hash);
            if (end == null || end - System.nanoTime() < 0) {
                remembered.remove(hash);
                return null;
            }
        }
        return new SessionUser(loginUser.id(), loginUser.name());
    }

    private String hash(long userId, String verifier, String password) {
        return hash(userId + "\0" + verifier + '\0' + password);
    }

    private String hash(String text) {
        byte[] hash = ScramFunctions.hmac(SHA_256, secret, text.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(hash);
    }

    /**
     * Checks a password. The future fails with a {@link LoginException}, after a delay that grows
     * with earlier failures, as at the client port.
     */
    public CompletableFuture<SessionUser> check(
            LoginConnection connection, String user, String password) {
        if (!authenticator.users().ready()) {
            return CompletableFuture.failedFuture(LoginException.catchingUp());
        }
        String network = connection.network();
        String credentials = hash(user.length() + ":" + user + password);
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> first = comparing.putIfAbsent(credentials, own);
        if (first != null) {
            return first.thenCompose(compared -> checkAfterOther(network, user, password));
        }
        Runnable compared =
                () -> {
                    comparing.remove(credentials, own);
                    own.complete(null);
                };
        return checkAlone(network, user, password, compared)
                .whenComplete((done, problem) -> compared.run());
    }

    private CompletableFuture<SessionUser> checkAfterOther(
            String network, String user, String password) {
        SessionUser known = remembered(user, password);
        return known == null
                ? checkAlone(network, user, password, () -> {})
                : CompletableFuture.completedFuture(known);
    }

    /**
     * @param compared runs after the comparison, if there is one, and before any delay
     */
    private CompletableFuture<SessionUser> checkAlone(
            String network, String user, String password, Runnable compared) {
        if (!enter(network)) {
            return CompletableFuture.failedFuture(busy());
        }
        CompletableFuture<SessionUser> told =
                authenticator
                        .users()
                        .nowOrKnown()
                        .thenCompose(lookup -> queue(lookup, network, user, password, compared));
        return told.whenComplete((done, problem) -> leave(network));
    }

    private static LoginException busy() {
        return LoginException.starting("too many logins are being checked; try again soon");
    }

    private synchronized boolean enter(String network) {
        int now = underWay.getOrDefault(network, 0);
        if (now < OF_ADDRESS_MAX) {
            underWay.put(network, now + 1);
        }
        return now < OF_ADDRESS_MAX;
    }

    private synchronized void leave(String network) {
        underWay.computeIfPresent(network, (same, now) -> now == 1 ? null : now - 1);
    }

    private CompletableFuture<SessionUser> queue(
            LoginUsers.Lookup lookup,
            String network,
            String user,
            String password,
            Runnable compared) {
        if (lookup.users().isEmpty() && authenticator.auth() != Auth.TRUST) {
            return CompletableFuture.failedFuture(LoginException.noUsers());
        }
        CompletableFuture<SessionUser> result = new CompletableFuture<>();
        try {
            thread.execute(
                    () -> {
                        compare(lookup, network, user, password, result);
                        compared.run();
                    });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(busy());
        }
        return result;
    }

    private void compare(
            LoginUsers.Lookup lookup,
            String network,
            String user,
            String password,
            CompletableFuture<SessionUser> result) {
        try {
            SessionUser found = compare(lookup.users(), user, password);
            if (found == null && !lookup.current()) {
                failLater(
                        result,
                        LoginException.unconfirmed(user),
                        FailedLogins.UNCONFIRMED_DELAY_MILLIS);
            } else if (found == null) {
                refuseLater(result, network, user);
            } else {
                authenticator.failedLogins().succeeded(network, user);
                authenticator.users().loginSucceeded();
                result.complete(found);
            }
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    private void refuseLater(CompletableFuture<SessionUser> result, String network, String user) {
        long now = System.nanoTime();
        authenticator.failedLogins().failed(network, user, now);
        long delay = authenticator.failedLogins().delayMillis(network, user, now);
        failLater(result, LoginException.wrong(user, "wrong password, or no such user"), delay);
    }

    private static void failLater(
            CompletableFuture<SessionUser> result, LoginException failure, long delayMillis) {
        Background.after(delayMillis, TimeUnit.MILLISECONDS)
                .execute(() -> result.completeExceptionally(failure));
    }

    /** Takes the same time for an unknown user. */
    private @Nullable SessionUser compare(List<LoginUser> users, String user, String password) {
        LoginUser loginUser = Authenticator.find(users, user);
        Verifier mock = authenticator.mock(users, user);
        String text = loginUser == null ? null : loginUser.verifier();
        Verifier real = text == null ? null : Verifier.parse(text);
        boolean right = fits(real == null ? mock : real, password);
        if (!right || loginUser == null || text == null || real == null) {
            return null;
        }
        synchronized (remembered) {
            remembered.put(
                    hash(loginUser.id(), text, password), System.nanoTime() + REMEMBERED_NANOS);
        }
        return new SessionUser(loginUser.id(), loginUser.name());
    }

    private static boolean fits(Verifier verifier, String password) {
        if (password.isEmpty() || password.length() > ServerLimits.PASSWORD_CHARS.value()) {
            return false;
        }
        byte[] salted =
                ScramFunctions.saltedPassword(
                        SHA_256,
                        StringPreparation.POSTGRESQL_PREPARATION,
                        password.toCharArray(),
                        verifier.salt(),
                        verifier.iterations());
        byte[] key = ScramFunctions.storedKey(SHA_256, ScramFunctions.clientKey(SHA_256, salted));
        return MessageDigest.isEqual(key, verifier.storedKey());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
