package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;

/** A connection that outlives the proxy would let one test's client disturb the next test. */
@Timeout(60)
class PortForwarderTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int ROUNDS = 200;
    private static final int PATIENCE_MILLIS = 10_000;

    @Test
    void endsAConnectionThatArrivesAsItCloses() throws IOException {
        try (ServerSocket target = new ServerSocket(0, ROUNDS, LOOPBACK)) {
            for (int round = 0; round < ROUNDS; round++) {
                PortForwarder forwarder = new PortForwarder(target.getLocalPort());
                try (Socket client = new Socket(LOOPBACK, forwarder.port())) {
                    forwarder.close();
                    assertThat(ends(client)).as("the connection ends in round %d", round).isTrue();
                }
            }
        }
    }

    private static boolean ends(Socket client) throws IOException {
        client.setSoTimeout(PATIENCE_MILLIS);
        try {
            client.getOutputStream().write(1);
            return client.getInputStream().read() < 0;
        } catch (SocketTimeoutException stillOpen) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }
}
