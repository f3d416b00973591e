package io.nextval.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.testkit.ScramTalk;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** Which clients each setting of {@code auth} admits, and the errors that the others get. */
@Timeout(60)
final class AuthenticatorTest {
    private static final LoginUser ANNA = new LoginUser(7, "anna", Scram.verifier("secret"));
    private static final LoginUser BERT = new LoginUser(3, "bert", null);
    private static final LoginUser LATE = new LoginUser(9, "late", Scram.verifier("other"));
    private static final LoginConnection HERE = connection(null);

    private static LoginConnection connection(@Nullable String certificateName) {
        return new LoginConnection(
                "10.0.0.1", "10.0.0.1:5", certificateName != null, null, certificateName, false);
    }

    /** This node does not know the last one yet. */
    private static final class Fixed implements LoginUsers {
        private final List<LoginUser> known;
        private final List<LoginUser> now;

        Fixed() {
            this(List.of(ANNA, BERT, LATE));
        }

        Fixed(List<LoginUser> now) {
            this(List.of(ANNA, BERT), now);
        }

        Fixed(List<LoginUser> known, List<LoginUser> now) {
            this.known = known;
            this.now = now;
        }

        @Override
        public List<LoginUser> known() {
            return known;
        }

        @Override
        public CompletableFuture<List<LoginUser>> now() {
            return CompletableFuture.completedFuture(now);
        }

        @Override
        public boolean ready() {
            return true;
        }
    }

    private static final class Unknown implements LoginUsers {
        private final boolean ready;
        private final CompletableFuture<List<LoginUser>> now;

        Unknown(boolean ready) {
            this(ready, CompletableFuture.completedFuture(List.of()));
        }

        Unknown(boolean ready, CompletableFuture<List<LoginUser>> now) {
            this.ready = ready;
            this.now = now;
        }

        @Override
        public List<LoginUser> known() {
            return List.of();
        }

        @Override
        public CompletableFuture<List<LoginUser>> now() {
            return now;
        }

        @Override
        public boolean ready() {
            return ready;
        }
    }

    /** The catalog does not answer, and this node has the given copy. */
    private record CutOff(List<LoginUser> known) implements LoginUsers {
        @Override
        public CompletableFuture<List<LoginUser>> now() {
            return CompletableFuture.failedFuture(new TimeoutException());
        }

        @Override
        public boolean ready() {
            return true;
        }
    }

    private static Authenticator authenticator(Auth auth, LoginUsers users) {
        Path any = Path.of("any");
        TlsConfig tls = new TlsConfig(TlsConfig.Mode.OPTIONAL, any, any, any);
        return new Authenticator(new SecurityConfig(auth, "nextval", null, false, tls), users);
    }

    private static Authenticator scram() {
        return authenticator(Auth.SCRAM, new Fixed());
    }

    /** Logs in, and returns the authenticated user. */
    private static SessionUser login(Authenticator scram, String user, String password)
            throws LoginException {
        ScramTalk talk = ScramTalk.plain();
        Login login = scram.login(HERE, user);
        String challenge = login.choose("SCRAM-SHA-256", talk.first()).join();
        Login.Success success = login.prove(talk.proof(challenge, password), 0);
        assertThat(success.data()).isEqualTo(talk.expectedFinal(challenge, password));
        return success.sessionUser();
    }

    @Test
    void acceptsTheCorrectPassword() throws LoginException {
        assertThat(login(scram(), "anna", "secret")).isEqualTo(new SessionUser(7, "anna"));
    }

    @Test
    void admitsAUserMissingFromTheLocalCopy() throws LoginException {
        assertThat(login(scram(), "late", "other")).isEqualTo(new SessionUser(9, "late"));
    }

    @Test
    void reportsAllFailuresWithTheSameError() {
        for (String user : List.of("anna", "bert", "nobody")) {
            assertThatThrownBy(() -> login(scram(), user, "wrong"))
                    .isInstanceOfSatisfying(
                            LoginException.class,
                            e -> {
                                assertThat(e.sqlState()).isEqualTo("28P01");
                                assertThat(e.text())
                                        .isEqualTo(
                                                "password authentication failed for user \""
                                                        + user
                                                        + "\"");
                            });
        }
    }

    @Test
    void givesTheOperatorTheExactReason() {
        assertThatThrownBy(() -> login(scram(), "anna", "wrong"))
                .isInstanceOfSatisfying(
                        LoginException.class,
                        e -> assertThat(e.reason()).isEqualTo("wrong password"));
        assertThatThrownBy(() -> login(scram(), "nobody", "wrong"))
                .isInstanceOfSatisfying(
                        LoginException.class,
                        e -> assertThat(e.reason()).isEqualTo("no such user, or no password"));
    }

    private static String salt(Authenticator scram, String user) throws LoginException {
        ScramTalk talk = ScramTalk.plain();
        return talk.salt(scram.login(HERE, user).choose("SCRAM-SHA-256", talk.first()).join());
    }

    /** Otherwise two attempts, or attempts at two nodes, would reveal which users exist. */
    @Test
    void challengesAnUnknownUserWithTheSameSaltEverywhere() throws LoginException {
        assertThat(salt(scram(), "nobody")).isEqualTo(salt(scram(), "nobody"));
        assertThat(salt(scram(), "nobody")).isNotEqualTo(salt(scram(), "somebody"));
        assertThat(salt(scram(), "bert")).isEqualTo(salt(scram(), "bert"));
        assertThat(salt(scram(), "anna")).isEqualTo(salt(scram(), "anna"));
    }

    private static int iterations(LoginUsers users, String user) throws LoginException {
        ScramTalk talk = ScramTalk.plain();
        Login login = authenticator(Auth.SCRAM, users).login(HERE, user);
        return talk.iterations(login.choose("SCRAM-SHA-256", talk.first()).join());
    }

    /** Otherwise a verifier imported from another database would reveal that its user exists. */
    @Test
    void challengesUnknownUsersWithTheIterationsOfRealUsers() throws LoginException {
        LoginUser imported = new LoginUser(8, "imported", ScramTalk.verifier("x", 5_000));
        LoginUsers mixed = new Fixed(List.of(ANNA, BERT, imported));
        Set<Integer> seen = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            int iterations = iterations(mixed, "stranger" + i);
            assertThat(iterations(mixed, "stranger" + i)).isEqualTo(iterations);
            seen.add(iterations);
        }
        assertThat(seen).containsExactlyInAnyOrder(4_096, 5_000);
        assertThat(iterations(mixed, "imported")).isEqualTo(5_000);
        assertThat(iterations(new Fixed(List.of(imported)), "stranger")).isEqualTo(5_000);
        assertThat(iterations(new Fixed(List.of(BERT)), "stranger")).isEqualTo(4_096);
    }

    @Test
    void delaysTheReplyAfterFailedLogins() throws LoginException {
        Authenticator scram = scram();
        assertThat(scram.login(HERE, "anna").delayMillis(1)).isZero();
        assertThatThrownBy(() -> login(scram, "anna", "wrong")).hasMessageContaining("failed");
        assertThat(scram.login(HERE, "anna").delayMillis(1)).isEqualTo(100);
        assertThat(login(scram, "anna", "secret").userName()).isEqualTo("anna");
        assertThat(scram.login(HERE, "anna").delayMillis(1)).isZero();
    }

    @Test
    void offersChannelBindingWhereThereIsTls() throws LoginException {
        LoginConnection tls = new LoginConnection("h", "h:1", true, new byte[] {1}, null, false);
        assertThat(scram().login(tls, "anna").mechanisms())
                .containsExactly("SCRAM-SHA-256-PLUS", "SCRAM-SHA-256");
        Login plain = scram().login(HERE, "anna");
        assertThat(plain.mechanisms()).containsExactly("SCRAM-SHA-256");
        assertThat(plain.choose("SCRAM-SHA-256-PLUS", "p=tls-server-end-point,,n=*,r=a"))
                .isCompletedExceptionally();
    }

    @Test
    void refusesLoginsBeforeThereAreUsers() throws LoginException {
        Authenticator starting = authenticator(Auth.SCRAM, new Unknown(false));
        assertThatThrownBy(() -> starting.login(HERE, "anna"))
                .isInstanceOfSatisfying(
                        LoginException.class, e -> assertThat(e.sqlState()).isEqualTo("57P03"));
        Login early = authenticator(Auth.SCRAM, new Unknown(true)).login(HERE, "anna");
        assertThatThrownBy(() -> early.choose("SCRAM-SHA-256", ScramTalk.plain().first()).join())
                .hasRootCauseInstanceOf(LoginException.class)
                .hasMessageContaining("no users yet");
    }

    @Test
    void neitherRejectsNorCountsAPasswordThatOnlyTheLocalCopyContradicts() throws LoginException {
        Authenticator scram = authenticator(Auth.SCRAM, new CutOff(List.of(ANNA)));
        for (String user : List.of("anna", "late")) {
            Login login = scram.login(HERE, user);
            ScramTalk talk = ScramTalk.plain();
            String proof = talk.proof(login.choose("SCRAM-SHA-256", talk.first()).join(), "other");
            assertThatThrownBy(() -> login.prove(proof, 0))
                    .isInstanceOfSatisfying(
                            LoginException.class, e -> assertThat(e.sqlState()).isEqualTo("57P03"));
            assertThat(login.delayMillis(0)).as("guessing stays slow").isEqualTo(1_500);
        }
        assertThat(scram.failedLogins().size()).isZero();
        assertThat(login(scram, "anna", "secret")).isEqualTo(new SessionUser(7, "anna"));
    }

    @Test
    void rejectsNoCertificateBasedOnlyOnTheLocalCopy() {
        Authenticator cert = authenticator(Auth.CERT, new CutOff(List.of(BERT)));
        assertThat(cert.identify(connection("bert"), "").join().userId()).isEqualTo(3);
        for (Authenticator unsure :
                List.of(
                        cert,
                        authenticator(Auth.CERT, new CutOff(List.of())),
                        authenticator(Auth.CERT, new Unknown(true)))) {
            assertThatThrownBy(() -> unsure.identify(connection("anna"), "").join())
                    .cause()
                    .isInstanceOfSatisfying(
                            LoginException.class, e -> assertThat(e.sqlState()).isEqualTo("57P03"));
        }
    }

    @Test
    void requiresAUserName() {
        assertThatThrownBy(() -> scram().login(HERE, ""))
                .isInstanceOfSatisfying(
                        LoginException.class, e -> assertThat(e.sqlState()).isEqualTo("28000"));
    }

    @Test
    void acceptsTheClaimedNameUnderTrust() {
        Authenticator trust = authenticator(Auth.TRUST, new Fixed());
        assertThat(trust.identify(HERE, "anna").join()).isEqualTo(new SessionUser(7, "anna"));
        assertThat(trust.identify(HERE, "late").join()).isEqualTo(new SessionUser(9, "late"));
        assertThat(trust.identify(HERE, "zoe").join()).isEqualTo(SessionUser.nobody("zoe"));
        assertThat(trust.identify(HERE, "").join()).isEqualTo(SessionUser.nobody(""));
    }

    /** An anonymous connection has all privileges for its whole lifetime. */
    @Test
    void doesNotTreatAUserAsAnonymousUnderTrustWhileTheNodeStarts() {
        Authenticator behind = authenticator(Auth.TRUST, new Fixed(List.of(), List.of(ANNA)));
        assertThat(behind.identify(HERE, "anna").join()).isEqualTo(new SessionUser(7, "anna"));
        Authenticator starting = authenticator(Auth.TRUST, new Unknown(false));
        assertThat(starting.identify(HERE, "").join()).isEqualTo(SessionUser.nobody(""));
        assertStarting(starting);
        CompletableFuture<List<LoginUser>> late =
                CompletableFuture.failedFuture(new TimeoutException());
        assertStarting(authenticator(Auth.TRUST, new Unknown(true, late)));
    }

    private static void assertStarting(Authenticator trust) {
        assertThatThrownBy(() -> trust.identify(HERE, "anna").join())
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        LoginException.class, e -> assertThat(e.sqlState()).isEqualTo("57P03"));
    }

    @Test
    void takesTheNameInTheCertificate() {
        Authenticator cert = authenticator(Auth.CERT, new Fixed());
        assertThat(cert.identify(connection("anna"), "").join())
                .isEqualTo(new SessionUser(7, "anna"));
        assertThat(cert.identify(connection("anna"), "anna").join().userId()).isEqualTo(7);
        assertRefused(cert, connection(null), "anna", "requires a client certificate");
        assertRefused(cert, connection("anna"), "bert", "belongs to \"anna\", not to \"bert\"");
        assertRefused(cert, connection("zoe"), "", "role \"zoe\" does not exist");
    }

    private static void assertRefused(
            Authenticator cert, LoginConnection connection, String user, String words) {
        assertThatThrownBy(() -> cert.identify(connection, user).join())
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        LoginException.class, e -> assertThat(e.sqlState()).isEqualTo("28000"))
                .hasMessageContaining(words);
    }
}
