package io.nextval.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(60)
class PeerInquiryTest {
    @Test
    void asksAPeerWhoseAddressBecomesKnownAfterItsName(@TempDir Path directory) throws IOException {
        NodeIdentity identity =
                NodeIdentity.create("n1", UUID.randomUUID(), UUID.randomUUID(), 1, Map.of(), false);
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PeerPort port = PeerPort.bind(new HostPort("127.0.0.1", 0));
                PeerInquiry inquiry =
                        new PeerInquiry(
                                List.of(),
                                new LateAddress(new HostPort("127.0.0.1", peer.getLocalPort())),
                                new ForeignPeers(identity, directory, reason -> {}),
                                new OldPeers(3, failure -> {}),
                                port,
                                ServerTls.OFF)) {
            inquiry.admit();

            inquiry.include("n2");

            peer.setSoTimeout(20_000);
            try (Socket asking = peer.accept()) {
                assertThat(asking.getInputStream().read()).isNotNegative();
            }
        }
    }

    /** Has no address at the first lookup. */
    private static final class LateAddress implements PeerInquiry.Peers {
        private final HostPort address;
        private final AtomicInteger lookups = new AtomicInteger();

        LateAddress(HostPort address) {
            this.address = address;
        }

        @Override
        public String question(String peer) {
            return "any";
        }

        @Override
        public List<HostPort> addresses(String peer) {
            return lookups.getAndIncrement() == 0 ? List.of() : List.of(address);
        }

        @Override
        public boolean accepts(String peer, HostPort at, String answer) {
            return true;
        }
    }
}
