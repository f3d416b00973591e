package io.nextval.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.TlsConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Checking and caching of plaintext passwords. */
@Timeout(60)
final class PasswordLoginsTest {
    private static final LoginConnection HERE =
            new LoginConnection("10.0.0.1", "10.0.0.1:5", true, null, null, false);

    private volatile List<LoginUser> users =
            List.of(
                    new LoginUser(7, "anna", Scram.verifier("secret")),
                    new LoginUser(8, "bert", null));

    private volatile CompletableFuture<Void> answering = CompletableFuture.completedFuture(null);

    private final AtomicInteger lookups = new AtomicInteger();
    private final PasswordLogins logins =
            new PasswordLogins(
                    new Authenticator(
                            new SecurityConfig(Auth.SCRAM, "boss", null, false, TlsConfig.OFF),
                            new LoginUsers() {
                                @Override
                                public List<LoginUser> known() {
                                    return users;
                                }

                                @Override
                                public CompletableFuture<List<LoginUser>> now() {
                                    lookups.incrementAndGet();
                                    return answering.thenApply(done -> users);
                                }

                                @Override
                                public boolean ready() {
                                    return true;
                                }
                            }));

    @AfterEach
    void close() {
        logins.close();
    }

    @Test
    void acceptsAndCachesTheCorrectPassword() {
        assertThat(logins.remembered("anna", "secret")).isNull();
        assertThat(logins.check(HERE, "anna", "secret").join())
                .isEqualTo(new SessionUser(7, "anna"));
        assertThat(logins.remembered("anna", "secret")).isEqualTo(new SessionUser(7, "anna"));
        assertThat(logins.remembered("anna", "Secret")).isNull();
        assertThat(logins.remembered("bert", "secret")).isNull();
    }

    @Test
    void forgetsAChangedPasswordAndADroppedUser() {
        logins.check(HERE, "anna", "secret").join();
        List<LoginUser> before = users;
        users = List.of(new LoginUser(7, "anna", Scram.verifier("secret")));
        assertThat(logins.remembered("anna", "secret")).as("another salt").isNull();
        users = List.of();
        assertThat(logins.remembered("anna", "secret")).isNull();
        users = List.of(new LoginUser(9, "anna", before.get(0).verifier()));
        assertThat(logins.remembered("anna", "secret")).as("another anna").isNull();
    }

    @Test
    @Tag("thorough")
    void refusesAllOtherLoginsWithTheSameMessage() {
        for (String user : List.of("anna", "bert", "nobody")) {
            for (String password : List.of("", "wrong", "x".repeat(5_000), "\u0000\ud800")) {
                assertThatThrownBy(() -> logins.check(HERE, user, password).join())
                        .hasRootCauseInstanceOf(LoginException.class)
                        .hasRootCauseMessage(
                                "password authentication failed for user \"" + user + "\"");
            }
        }
    }

    @Test
    void checksIdenticalCredentialsOnceForABurst() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        answering = later;
        List<CompletableFuture<SessionUser>> burst = new ArrayList<>();
        for (int i = 0; i < 3 * ServerLimits.PASSWORDS_WAITING.asInt(); i++) {
            burst.add(logins.check(HERE, "anna", "secret"));
            burst.add(logins.check(from(i), "anna", "secret"));
        }
        CompletableFuture<SessionUser> wrong = logins.check(HERE, "anna", "Secret");
        CompletableFuture<SessionUser> other = logins.check(HERE, "annas", "ecret");
        later.complete(null);

        assertThat(burst).allSatisfy(login -> assertThat(login.join().userId()).isEqualTo(7));
        assertThat(List.of(wrong, other)).allSatisfy(this::assertWrong);
        assertThat(lookups).hasValue(3);
    }

    @Test
    @Tag("thorough")
    void limitsABurstOfOneWrongPassword() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        answering = later;
        List<CompletableFuture<SessionUser>> burst = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            burst.add(logins.check(HERE, "anna", "wrong"));
        }
        CompletableFuture<Void> held = new CompletableFuture<>();
        answering = held;
        later.complete(null);

        // The first one's place may have become free, if its delay has passed.
        int places = ServerLimits.PASSWORDS_PER_ADDRESS.asInt();
        List<CompletableFuture<SessionUser>> others = burst.subList(1, burst.size());
        await().until(
                        () ->
                                others.stream().filter(login -> !login.isDone()).count()
                                        < lookups.get());
        assertThat(lookups).hasValueBetween(places, places + 1);
        List<CompletableFuture<SessionUser>> checked =
                others.stream().filter(login -> !login.isDone()).toList();
        assertThat(others.stream().filter(CompletableFuture::isDone)).allSatisfy(this::assertBusy);
        held.complete(null);
        assertThat(checked).allSatisfy(this::assertWrong);
    }

    @Test
    void checksFewPasswordsAtOnce() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        answering = later;
        addUsers(ServerLimits.PASSWORDS_PER_ADDRESS.asInt());
        List<CompletableFuture<SessionUser>> waiting = new ArrayList<>();
        for (int i = 0; i < ServerLimits.PASSWORDS_PER_ADDRESS.asInt(); i++) {
            waiting.add(logins.check(HERE, "user" + i, "secret"));
        }
        assertBusy(logins.check(HERE, "anna", "secret"));
        LoginConnection elsewhere =
                new LoginConnection("10.0.0.2", "10.0.0.2:5", true, null, null, false);
        waiting.add(logins.check(elsewhere, "anna", "secret"));
        later.complete(null);
        assertThat(waiting).allSatisfy(login -> assertThat(login.join().userId()).isEqualTo(7));
        assertThat(logins.check(HERE, "anna", "secret").join().userId()).isEqualTo(7);
    }

    @Test
    @Tag("thorough")
    void refusesPasswordsBeyondThoseThatMayWait() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        answering = later;
        int places = ServerLimits.PASSWORDS_WAITING.asInt();
        addUsers(3 * places);
        List<CompletableFuture<SessionUser>> logged = new ArrayList<>();
        for (int i = 0; i < 3 * places; i++) {
            logged.add(logins.check(from(i), "user" + i, "secret"));
        }
        later.complete(null);
        long busy =
                logged.stream().filter(login -> login.handle((u, e) -> e != null).join()).count();
        assertThat(busy).isBetween(1L, 2L * places);
        logged.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .forEach(this::assertBusy);
    }

    /** Adds user0, user1 and so on, with anna's id and password. */
    private void addUsers(int count) {
        List<LoginUser> all = new ArrayList<>(users);
        for (int i = 0; i < count; i++) {
            all.add(new LoginUser(7, "user" + i, all.get(0).verifier()));
        }
        users = all;
    }

    private static LoginConnection from(int host) {
        return new LoginConnection(
                "10.0.1." + host, "10.0.1." + host + ":5", true, null, null, false);
    }

    private void assertWrong(CompletableFuture<SessionUser> login) {
        assertThatThrownBy(login::join).rootCause().hasMessageContaining("authentication failed");
    }

    private void assertBusy(CompletableFuture<SessionUser> login) {
        assertThatThrownBy(login::join)
                .hasRootCauseMessage("too many logins are being checked; try again soon");
    }
}
