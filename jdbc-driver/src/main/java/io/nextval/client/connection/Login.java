package io.nextval.client.connection;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.ServerFirstMessage;
import com.ongres.scram.common.StringPreparation;
import com.ongres.scram.common.exception.ScramException;
import com.ongres.scram.common.exception.ScramInvalidServerSignatureException;
import com.ongres.scram.common.exception.ScramRuntimeException;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.ChannelBinding;
import io.nextval.client.tls.Tls;
import io.nextval.wire.Authenticate;
import io.nextval.wire.Retry;
import io.nextval.wire.SaslContinue;
import io.nextval.wire.SaslFinal;
import io.nextval.wire.SaslInitial;
import io.nextval.wire.SaslResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Logs in with SCRAM-SHA-256 (RFC 5802, RFC 7677), with channel binding if the connection uses TLS.
 * The client proves that it knows the password without sending it, and the server must prove that
 * it has the user's verifier. A server that cannot is rejected as an impostor, but other hosts may
 * still be tried.
 */
final class Login {
    private final ClientSettings settings;
    private final Conversation talk;
    private final byte @Nullable [] binding;

    Login(ClientSettings settings, Socket socket, Conversation talk) {
        this.settings = settings;
        this.talk = talk;
        this.binding =
                settings.channelBinding() == ChannelBindingMode.DISABLE
                        ? null
                        : Tls.channelBinding(socket);
    }

    /** Runs the login that the server has requested. If it succeeds, the next frame is Welcome. */
    void run(Authenticate offer) throws IOException, ClientException {
        List<String> mechanisms = usable(offer);
        if (settings.user().isEmpty()) {
            throw new ClientException(
                    "28000",
                    Retry.NEVER,
                    "the server requires authentication; set the properties user and"
                            + " password");
        }
        if (settings.password().isEmpty()) {
            throw new ClientException(
                    "28P01",
                    Retry.NEVER,
                    "the server requires a password for user \""
                            + settings.user()
                            + "\"; set the property password or passwordFile");
        }
        char[] password = settings.password().chars();
        try {
            exchange(scram(mechanisms, password));
        } catch (ScramInvalidServerSignatureException e) {
            throw new Handshake.Mismatch(
                    "is not the server it claims to be: its SCRAM signature for user \""
                            + settings.user()
                            + "\" is invalid");
        } catch (ScramException
                | ScramRuntimeException
                | IllegalArgumentException
                | AssertionError e) {
            // With assertions enabled, the library asserts what a server has sent.
            throw new Handshake.Mismatch("sent a malformed SCRAM message");
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    /** Handles a server that requests no login, which rules out channel binding. */
    void none() throws Handshake.Mismatch {
        if (settings.channelBinding() == ChannelBindingMode.REQUIRE) {
            throw new Handshake.Mismatch(
                    "does not request authentication, so channel binding is"
                            + " impossible, but channelBinding=require is set");
        }
    }

    private void exchange(ScramClient scram) throws IOException, ClientException, ScramException {
        talk.send(
                new SaslInitial(
                        scram.getScramMechanism().getName(),
                        scram.clientFirstMessage().toString()));
        if (!(talk.receive() instanceof SaslContinue challenge)) {
            throw outOfOrder();
        }
        check(scram.serverFirstMessage(challenge.data()));
        talk.send(new SaslResponse(scram.clientFinalMessage().toString()));
        if (!(talk.receive() instanceof SaslFinal proof)) {
            throw outOfOrder();
        }
        scram.serverFinalMessage(proof.data());
    }

    private static void check(ServerFirstMessage challenge) throws Handshake.Mismatch {
        int iterations = challenge.getIterationCount();
        if (iterations < ClientLimits.SCRAM_ITERATIONS_MIN
                || iterations > ClientLimits.SCRAM_ITERATIONS_MAX) {
            throw new Handshake.Mismatch(
                    "requests "
                            + iterations
                            + " SCRAM iterations; the allowed range is "
                            + ClientLimits.SCRAM_ITERATIONS_MIN
                            + " to "
                            + ClientLimits.SCRAM_ITERATIONS_MAX);
        }
    }

    private ScramClient scram(List<String> mechanisms, char[] password) {
        // The server uses the user name in Hello, but the library requires a non-empty one.
        ScramClient.PasswordBuildStage builder =
                ScramClient.builder().advertisedMechanisms(mechanisms).username("*");
        Password.Keys keys = settings.password().keys();
        return (keys == null
                        ? builder.password(password)
                        : builder.clientAndServerKey(keys.client(), keys.server()))
                .stringPreparation(StringPreparation.POSTGRESQL_PREPARATION)
                .channelBinding(binding == null ? null : ChannelBinding.TYPE, binding)
                .build();
    }

    private List<String> usable(Authenticate offer) throws Handshake.Mismatch {
        List<String> usable = new ArrayList<>();
        boolean bound = binding != null;
        boolean canBind = offer.mechanisms().contains(Authenticate.SCRAM_SHA_256_PLUS);
        if (bound && canBind) {
            usable.add(Authenticate.SCRAM_SHA_256_PLUS);
        } else if (settings.channelBinding() == ChannelBindingMode.REQUIRE) {
            throw new Handshake.Mismatch(
                    (bound
                                    ? "does not offer SCRAM with channel binding"
                                    : "is reached over a connection that does"
                                            + " not support channel binding")
                            + ", but channelBinding=require is set");
        }
        if (offer.mechanisms().contains(Authenticate.SCRAM_SHA_256)) {
            usable.add(Authenticate.SCRAM_SHA_256);
        }
        if (usable.isEmpty()) {
            throw new Handshake.Mismatch(
                    "offers no authentication mechanism that this driver supports: "
                            + offer.mechanisms());
        }
        return usable;
    }

    private static Handshake.Mismatch outOfOrder() {
        return new Handshake.Mismatch(
                "is not a Nextval server: it sent an unexpected message during"
                        + " authentication");
    }
}
