package io.nextval.client.tls;

import io.nextval.authority.TestAuthority;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManager;

/** A JDK TLS server on a loopback port. The test specifies how it handles each connection. */
final class TestServer implements Closeable {
    private final ServerSocket listener;
    private final Conversation conversation;

    /** Handles one connection on its own thread. The connection is closed afterwards. */
    interface Conversation {
        /** Echoes all input. */
        Conversation ECHO =
                socket -> {
                    InputStream in = socket.getInputStream();
                    byte[] bytes = new byte[8_192];
                    for (int n = in.read(bytes); n >= 0; n = in.read(bytes)) {
                        socket.getOutputStream().write(bytes, 0, n);
                    }
                };

        void run(Socket socket) throws IOException;
    }

    /** Without TLS. */
    TestServer(Conversation conversation) throws IOException {
        this(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), conversation);
    }

    /** With one TLS version. Requires a client certificate if {@code ca} is given. */
    TestServer(
            TestAuthority.Issued own, @Nullable Path ca, String protocol, Conversation conversation)
            throws IOException, GeneralSecurityException {
        this(listen(own, ca, protocol), conversation);
    }

    private TestServer(ServerSocket listener, Conversation conversation) {
        this.listener = listener;
        this.conversation = conversation;
        start(this::accept);
    }

    private static ServerSocket listen(TestAuthority.Issued own, @Nullable Path ca, String protocol)
            throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        TrustManager[] trust = {};
        if (ca != null) {
            trust = new TrustManager[] {Trust.in(PemFile.certificates("ca", ca))};
        }
        context.init(
                new KeyManager[] {
                    Credentials.read("cert", own.cert(), "key", own.key()).keyManager()
                },
                trust,
                null);
        SSLServerSocket socket =
                (SSLServerSocket)
                        context.getServerSocketFactory()
                                .createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        socket.setNeedClientAuth(ca != null);
        socket.setEnabledProtocols(List.of(protocol).toArray(new String[0]));
        return socket;
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Connects without TLS. */
    OpeningSocket connect() throws IOException {
        OpeningSocket socket = new OpeningSocket();
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port()));
        return socket;
    }

    /** Connects and secures the connection as the driver does. */
    Socket connect(String host, TlsSettings settings) throws IOException {
        Socket socket = connect();
        try {
            return secure(socket, host, settings);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    Socket secure(Socket connected, String host, TlsSettings settings) throws IOException {
        return Tls.secure(connected, host, port(), settings, System.nanoTime() + 20_000_000_000L);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                start(() -> serve(socket));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            conversation.run(socket);
        } catch (IOException e) {
            // the client went away
        }
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "test-server");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
