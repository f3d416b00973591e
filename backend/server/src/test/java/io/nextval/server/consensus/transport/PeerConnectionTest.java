package io.nextval.server.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.nextval.server.security.tls.ServerTls;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A connection to a peer that is a plain socket: replies, errors, timeouts and disconnects. */
@Timeout(60)
final class PeerConnectionTest {
    private static final AppendEntriesReplyProto MESSAGE =
            AppendEntriesReplyProto.newBuilder().setTerm(3).build();
    private static final long SECONDS_60 = 60_000;

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ServerSocket peer;
    private final PeerConnection connection;

    PeerConnectionTest() throws IOException {
        peer = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        connection =
                new PeerConnection(
                        "n2",
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(), peer.getLocalPort()),
                        ServerTls.OFF,
                        loops.next().next());
    }

    @AfterEach
    void stop() throws IOException {
        connection.close();
        peer.close();
        assertThat(loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly(10_000))
                .isTrue();
    }

    @Test
    void repliesReachTheirCallsInAnyOrder() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> first = ask();
        CompletableFuture<AppendEntriesReplyProto> second = ask();
        try (Socket socket = accept()) {
            long a = readCall(socket);
            long b = readCall(socket);
            reply(socket, b, 22);
            reply(socket, a, 11);
            assertThat(List.of(first.get().getTerm(), second.get().getTerm()))
                    .containsExactlyInAnyOrder(11L, 22L);
            assertThat(b).isEqualTo(a + 1);
        }
    }

    @Test
    void anErrorReplyFailsItsCallAndLeavesTheConnectionOpen() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> refused = ask();
        try (Socket socket = accept()) {
            long call = readCall(socket);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(9 + 3);
            out.writeByte(PeerCall.ERROR);
            out.writeLong(call);
            out.writeBytes("no!");
            assertThatThrownBy(refused::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasMessageContaining("no!");
            CompletableFuture<AppendEntriesReplyProto> next = ask();
            reply(socket, readCall(socket), 5);
            assertThat(next.get().getTerm()).isEqualTo(5);
        }
    }

    @Test
    void aBrokenConnectionFailsPendingCallsAndIsReopened() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> lost = ask();
        try (Socket socket = accept()) {
            readCall(socket);
        }
        assertThatThrownBy(lost::get).hasMessageContaining("was closed");
        CompletableFuture<AppendEntriesReplyProto> next = ask();
        try (Socket socket = accept()) {
            reply(socket, readCall(socket), 9);
            assertThat(next.get().getTerm()).isEqualTo(9);
        }
    }

    @Test
    void aTimeoutClosesTheConnection() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> unanswered = ask();
        try (Socket socket = accept()) {
            readCall(socket);
            assertThatThrownBy(() -> ask(50))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("no answer");
            assertThatThrownBy(unanswered::get).hasMessageContaining("was closed");
        }
    }

    @Test
    void backsOffAfterAFailedConnectionAttempt() throws Exception {
        peer.close();
        assertThatThrownBy(() -> ask(SECONDS_60)).hasMessageContaining("cannot be reached");
        assertThat(connection.worthTrying()).isFalse();
    }

    @Test
    void aReplyWithoutAPendingCallIsDropped() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> answered = ask();
        try (Socket socket = accept()) {
            long call = readCall(socket);
            reply(socket, call + 1_000, 1);
            reply(socket, call, 2);
            assertThat(answered.get().getTerm()).isEqualTo(2);
        }
    }

    /** Nodes of earlier releases answer whatever reaches them. */
    @Test
    void aReplyOfAnotherNodeDoesNotCountAndClosesTheConnection() throws Exception {
        CompletableFuture<AppendEntriesReplyProto> misdirected = ask();
        try (Socket socket = accept()) {
            reply(socket, readCall(socket), 1, "n7");
            assertThatThrownBy(misdirected::get)
                    .hasMessageContaining("node n7 answers at the address of node n2");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(connection.wrongNode()).extracting(WrongNode::found).isEqualTo("n7");

        await().until(connection::worthTrying);
        CompletableFuture<AppendEntriesReplyProto> next = ask();
        try (Socket socket = accept()) {
            reply(socket, readCall(socket), 2);
            assertThat(next.get().getTerm()).isEqualTo(2);
        }
        assertThat(connection.wrongNode()).isNull();
    }

    private CompletableFuture<AppendEntriesReplyProto> ask() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return ask(SECONDS_60);
                    } catch (IOException e) {
                        throw new java.io.UncheckedIOException(e);
                    }
                },
                runnable -> new Thread(runnable, "asker").start());
    }

    private AppendEntriesReplyProto ask(long millis) throws IOException {
        return connection.ask(
                PeerCall.APPEND_ENTRIES, MESSAGE, AppendEntriesReplyProto.parser(), millis);
    }

    private Socket accept() throws IOException {
        Socket socket = peer.accept();
        byte[] preface = new byte[PeerFrames.PREFACE.length];
        new DataInputStream(socket.getInputStream()).readFully(preface);
        assertThat(preface).isEqualTo(PeerFrames.PREFACE);
        return socket;
    }

    private static long readCall(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        assertThat(in.readUnsignedByte()).isEqualTo(PeerCall.APPEND_ENTRIES.number);
        long call = in.readLong();
        byte[] message = new byte[length - 9];
        in.readFully(message);
        assertThat(AppendEntriesReplyProto.parseFrom(message)).isEqualTo(MESSAGE);
        return call;
    }

    private static void reply(Socket socket, long call, long term) throws IOException {
        reply(socket, call, term, "n2");
    }

    private static void reply(Socket socket, long call, long term, String sender)
            throws IOException {
        byte[] message =
                AppendEntriesReplyProto.newBuilder()
                        .setServerReply(
                                RaftRpcReplyProto.newBuilder()
                                        .setReplyId(ByteString.copyFromUtf8(sender)))
                        .setTerm(term)
                        .build()
                        .toByteArray();
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(9 + message.length);
        out.writeByte(PeerCall.APPEND_ENTRIES.number | PeerCall.REPLY);
        out.writeLong(call);
        out.write(message);
    }
}
