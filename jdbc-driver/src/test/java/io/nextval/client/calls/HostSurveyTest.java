package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.ClientException;
import io.nextval.client.settings.Endpoint;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A host name with several addresses. Only Linux serves all of 127.0.0.0/8. */
@Timeout(90)
@EnabledOnOs(OS.LINUX)
class HostSurveyTest {
    private final ScriptedCluster one = new ScriptedCluster(2);
    private final ScriptedCluster other = new ScriptedCluster(1);
    private final ScriptedNames names = new ScriptedNames();
    private final Endpoint host = new Endpoint("numbers.test", one.node(0).port());

    @AfterEach
    void close() {
        one.close();
        other.close();
    }

    private void listen(ScriptedNode node, String address) throws IOException {
        node.moveTo(InetAddress.getByName(address), host.port());
    }

    private void connect() throws ClientException {
        Client client =
                new Client(
                        one.settings(ScriptedCluster.NEVER_MILLIS).withEndpoints(List.of(host)),
                        names,
                        TimeUnit.MINUTES.toNanos(1));
        try {
            client.connect(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        } finally {
            client.close();
        }
    }

    @Test
    void refusesANameWhoseLastAddressLeadsToAnotherCluster() throws IOException {
        listen(one.node(1), "127.0.0.2");
        listen(other.node(0), "127.0.0.3");
        names.set("numbers.test", "127.0.0.1", "127.0.0.2", "127.0.0.3");

        // A host that answers late does not count.
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(
                        () ->
                                assertThatThrownBy(this::connect)
                                        .hasMessageContainingAll(
                                                "different clusters",
                                                host + " (127.0.0.1)",
                                                host + " (127.0.0.3)"));
    }

    @Test
    void acceptsANameWhoseAddressesLeadToOneCluster() throws Exception {
        listen(one.node(1), "127.0.0.2");
        names.set("numbers.test", "127.0.0.1", "127.0.0.2");

        connect();

        assertThat(one.node(0).acceptedConnections()).isOne();
    }
}
