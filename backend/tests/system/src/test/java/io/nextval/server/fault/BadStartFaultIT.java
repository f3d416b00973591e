package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Clusters.Refusal;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeAddress;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Servers that must refuse to start, with the right exit code and a message that says what to
 * change. One refusal of each kind runs as a process, and the others run in this JVM.
 */
@Timeout(120)
@Tag("thorough")
class BadStartFaultIT {
    private static final int BAD_USAGE = 2;
    private static final int CAN_NOT_BIND = 4;

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void refusesAClientPortInUse() throws IOException {
        NodeAddress node = newNode("n1");
        try (ServerSocket taken = take(node.clientPort())) {
            assertExits(node, node.arguments(), CAN_NOT_BIND, "127.0.0.1:" + taken.getLocalPort());
        }
    }

    @Test
    void refusesARaftPortInUse() throws IOException {
        NodeAddress node = newNode("n1");
        assertRefusedPort(node, node.raftPort());
    }

    @Test
    void refusesAnHttpPortInUse() throws IOException {
        NodeAddress node = newNode("n1");
        assertRefusedPort(node, node.httpPort());
    }

    @Test
    void refusesAnUnknownOption() {
        NodeAddress node = newNode("n1");
        assertExits(node, with(node, "--quorum", "7"), BAD_USAGE, "--quorum");
    }

    @Test
    void refusesAMalformedAddress() {
        NodeAddress node = newNode("n1");
        assertExits(node, with(node, "--listen", "127.0.0.1:70000"), BAD_USAGE, "70000");
    }

    @Test
    void refusesPeersWithoutItself() {
        NodeAddress node = newNode("n1");
        List<NodeAddress> others = List.of(newNode("n2"), newNode("n3"), newNode("n4"));
        assertRefused(node.arguments(others), BAD_USAGE, "n1");
    }

    @Test
    void refusesPeersThatGiveItAnotherRaftAddress() {
        NodeAddress node = newNode("n1");
        String peers = "n1=127.0.0.1:" + FreePorts.next() + ",n2=127.0.0.1:" + FreePorts.next();
        assertRefused(with(node, "--peers", peers), BAD_USAGE, node.raft());
    }

    @Test
    void refusesAPeerThatIsListedTwice() {
        NodeAddress node = newNode("n1");
        String peers = "n1=" + node.raft() + ",n1=" + node.raft();
        assertRefused(with(node, "--peers", peers), BAD_USAGE, "n1");
    }

    @Test
    void refusesToServeRemoteClientsWithoutAuthentication() {
        NodeAddress node = newNode("n1");
        List<String> open = with(node, "--listen", "0.0.0.0:" + node.clientPort());
        assertRefused(open, BAD_USAGE, "--insecure true if this is intended");
    }

    @Test
    void refusesToJoinOthersWithoutTls() {
        NodeAddress node = newNode("n1");
        List<String> open = with(node, "--raft", "0.0.0.0:" + node.raftPort());
        open.addAll(List.of("--peers", "n1=0.0.0.0:" + node.raftPort() + ",n2=192.0.2.1:7651"));
        assertRefused(open, BAD_USAGE, "--tls_ca");
    }

    @Test
    void aSingleNodeRefusesToAcceptUnauthenticatedPeers() {
        NodeAddress node = newNode("n1");
        List<String> open = with(node, "--raft", "0.0.0.0:" + node.raftPort());
        open.addAll(List.of("--auth", "scram"));
        assertRefused(open, BAD_USAGE, "--raft 127.0.0.1:" + node.raftPort());
    }

    @Test
    void refusesAMissingCertificate() {
        NodeAddress node = newNode("n1");
        List<String> arguments = with(node, "--tls_cert", "absent.pem");
        arguments.addAll(List.of("--tls_key", "absent.key"));
        assertRefused(arguments, BAD_USAGE, "absent.pem");
    }

    @Test
    void refusesAMissingPasswordFile() {
        NodeAddress node = newNode("n1");
        List<String> arguments = with(node, "--auth", "scram");
        arguments.addAll(List.of("--superuser_password_file", "absent.txt"));
        assertRefused(arguments, BAD_USAGE, "absent.txt");
    }

    private static void assertRefusedPort(NodeAddress node, int port) throws IOException {
        try (ServerSocket taken = take(port)) {
            assertRefused(node.arguments(), CAN_NOT_BIND, "127.0.0.1:" + taken.getLocalPort());
        }
    }

    private static ServerSocket take(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    private static void assertRefused(List<String> arguments, int exitCode, String named) {
        Refusal refusal = StartInJvm.refusal(arguments);
        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(exitCode);
        assertThat(refusal.errors()).contains(named);
    }

    private void assertExits(NodeAddress node, List<String> arguments, int exitCode, String named) {
        Refusal refusal = clusters.launchInVain(node, arguments);
        assertThat(refusal.exitCode()).as(refusal.errors()).isEqualTo(exitCode);
        assertThat(refusal.errors()).contains(named).doesNotContain("\tat ");
    }

    private NodeAddress newNode(String id) {
        return NodeAddress.create(id, clusters.newDirectory());
    }

    private static List<String> with(NodeAddress node, String option, String value) {
        List<String> arguments = new ArrayList<>(node.arguments());
        int place = arguments.indexOf(option);
        if (place >= 0) {
            arguments.set(place + 1, value);
        } else {
            arguments.addAll(List.of(option, value));
        }
        return arguments;
    }
}
