package io.nextval.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import io.nextval.client.ClientException;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.fuzz.FuzzSeeds;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Whatever a server replies to Hello, the driver either connects or fails with a message. It never
 * accepts a server that requested a login but did not prove that it has the user's verifier.
 */
@Timeout(30)
class HandshakeFuzzTest {
    private static final String PASSWORD = "secret";
    private static final ClientSettings SETTINGS =
            new ClientSettings(
                    List.of(new Endpoint("localhost", 1)),
                    null,
                    "anna",
                    Password.of(PASSWORD),
                    "",
                    TlsSettings.UNSET,
                    ChannelBindingMode.PREFER,
                    1_000,
                    1_000,
                    1_000,
                    true);

    @FuzzTest
    void anyServerIsTheRightOneOrRefused(byte[] input) throws IOException {
        String script = new String(input, StandardCharsets.ISO_8859_1);
        try (ScriptedSocket socket = new ScriptedSocket(script.lines().toList(), PASSWORD)) {
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            Conversation talk = new Conversation(socket, deadline);
            try {
                Welcome welcome = Handshake.introduce(SETTINGS, socket, talk);
                assertThat(welcome.version())
                        .isBetween(WireLimits.VERSION_MIN, WireLimits.VERSION_MAX);
                assertThat(socket.proved()).as("proved").isEqualTo(socket.asked());
            } catch (ClientException e) {
                assertThat(e.sqlState()).matches("28[0-9A-Z]{3}");
            } catch (IOException e) {
                assertThat(e).message().isNotBlank().doesNotContain(PASSWORD);
            }
        }
    }

    @Test
    @Tag("thorough")
    void damagedServersAreTheRightOneOrRefused() throws Exception {
        FuzzSeeds.damaged(
                FuzzSeeds.files(getClass(), "anyServerIsTheRightOneOrRefused"),
                500,
                this::anyServerIsTheRightOneOrRefused);
    }
}
