package io.nextval.server.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A control request distinguishes a node of the first release from a broken connection. */
@Timeout(60)
final class PeerClientRpcTest {
    private static final RaftPeerId PEER = RaftPeerId.valueOf("n2");
    private static final int HEADER_BYTES = 9;

    private final ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final PeerClientRpc rpc = new PeerClientRpc(new RaftProperties(), ServerTls.OFF);

    PeerClientRpcTest() throws IOException {
        String address = "127.0.0.1:" + port.getLocalPort();
        rpc.addRaftPeers(List.of(RaftPeer.newBuilder().setId(PEER).setAddress(address).build()));
    }

    @AfterEach
    void stop() throws IOException {
        rpc.close();
        port.close();
    }

    @Test
    void returnsTheAnswerOfANodeWhoseConnectionBrokeOnce() throws Exception {
        assertThat(askPeerThatDrops(1).get()).isEqualTo("groups 1");
    }

    @Test
    void returnsAnEmptyAnswerForANodeThatDropsEveryQuestion() throws Exception {
        assertThat(askPeerThatDrops(Integer.MAX_VALUE).get()).isEmpty();
    }

    @Test
    void failsForANodeThatIsDown() throws IOException {
        port.close();
        assertThatThrownBy(ask()::get).hasMessageContaining("cannot be reached");
    }

    private CompletableFuture<String> ask() {
        return rpc.questioned(PEER, "which leads do you take", 30_000);
    }

    private CompletableFuture<String> askPeerThatDrops(int questions) {
        Thread peer = new Thread(() -> serve(questions), "peer");
        peer.setDaemon(true);
        peer.start();
        return ask();
    }

    /** Closes the connection on this many control requests, and answers all other calls. */
    private void serve(int questions) {
        for (int dropped = 0; !port.isClosed(); dropped++) {
            try (Socket socket = port.accept()) {
                answer(socket, dropped < questions);
            } catch (IOException closed) {
                return;
            }
        }
    }

    private static void answer(Socket socket, boolean dropQuestion) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        in.readFully(new byte[PeerFrames.PREFACE.length]);
        while (true) {
            byte[] request = new byte[in.readInt() - HEADER_BYTES];
            int call = in.readUnsignedByte();
            long number = in.readLong();
            in.readFully(request);
            boolean question = call == PeerCall.QUESTION.number;
            if (question && dropQuestion) {
                return;
            }
            byte[] reply = StringValue.of(question ? "groups 1" : "peers").toByteArray();
            out.writeInt(HEADER_BYTES + reply.length);
            out.writeByte(call | PeerCall.REPLY);
            out.writeLong(number);
            out.write(reply);
        }
    }
}
