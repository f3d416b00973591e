package io.nextval.client.connection;

import io.nextval.client.ClientException;
import io.nextval.client.DriverVersion;
import io.nextval.client.WrongSetting;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.OpeningSocket;
import io.nextval.client.tls.Tls;
import io.nextval.wire.Authenticate;
import io.nextval.wire.Forwarding;
import io.nextval.wire.Frame;
import io.nextval.wire.Hello;
import io.nextval.wire.Welcome;
import io.nextval.wire.WireLimits;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

import javax.net.ssl.SSLException;

/** Opens a link: connects, starts TLS, sends Hello, logs in, and checks the Welcome. */
public final class Handshake {
    private static final String WRONG_PASSWORD = "28P01";

    /** The peer answered, but is not the expected Nextval server. */
    static final class Mismatch extends WrongSetting {
        private static final long serialVersionUID = 1L;

        Mismatch(String message) {
            super(message);
        }
    }

    /**
     * The node to which the node at an endpoint is asked to forward the connection.
     *
     * @param name the endpoint whose host the target's certificate must name
     */
    public record Target(String nodeId, Endpoint name) {}

    /**
     * The TLS handshake or the server's limit for a login has timed out; worth a second attempt.
     */
    static final class TooSlow extends IOException {
        private static final long serialVersionUID = 1L;

        TooSlow(String message) {
            super(message);
        }
    }

    private Handshake() {}

    /**
     * Opens a link to this address of the endpoint's host. If the server rejects one password of a
     * password file, a new connection tries the other.
     *
     * @param deadline when the whole handshake must be complete, as {@link System#nanoTime()}
     * @throws IOException with a message that can follow the endpoint's name in a sentence
     * @throws ClientException 28xxx if the server rejects the credentials, or requires some and
     *     none are set
     */
    public static Link open(
            Endpoint endpoint,
            InetAddress address,
            ClientSettings settings,
            ConnectAttempt attempt,
            long deadline)
            throws IOException, ClientException {
        return open(endpoint, address, null, settings, attempt, deadline);
    }

    /**
     * Opens a link to the target, through the node at this address. The link leads to that node
     * itself if the target is null, or if the node is the target.
     */
    public static Link open(
            Endpoint endpoint,
            InetAddress address,
            @Nullable Target target,
            ClientSettings settings,
            ConnectAttempt attempt,
            long deadline)
            throws IOException, ClientException {
        Iterator<Password> candidates = settings.password().candidates().iterator();
        while (true) {
            Password candidate = candidates.next();
            try {
                Link link =
                        openOnce(
                                endpoint,
                                address,
                                target,
                                settings.withPassword(candidate),
                                attempt,
                                deadline);
                settings.password().accepted(candidate);
                return link;
            } catch (ClientException e) {
                if (!e.sqlState().equals(WRONG_PASSWORD) || !candidates.hasNext()) {
                    throw e;
                }
            }
        }
    }

    private static Link openOnce(
            Endpoint endpoint,
            InetAddress address,
            @Nullable Target target,
            ClientSettings settings,
            ConnectAttempt attempt,
            long deadline)
            throws IOException, ClientException {
        OpeningSocket socket = attempt.newSocket();
        boolean opened = false;
        try {
            connect(socket, new InetSocketAddress(address, endpoint.port()), settings, deadline);
            Socket secured = secure(socket, endpoint, settings, deadline);
            Conversation talk = new Conversation(secured, deadline);
            Frame answer = logIn(settings, target, secured, talk);
            boolean forwarded = false;
            if (target != null && answer instanceof Forwarding) {
                forwarded = true;
                secured =
                        Tls.secure(
                                secured,
                                target.name().host(),
                                target.name().port(),
                                settings.tls(),
                                deadline);
                talk = new Conversation(secured, deadline);
                answer = logIn(settings, null, secured, talk);
            }
            Welcome welcome = checked(answer);
            if (target != null) {
                requireTarget(target, welcome);
            }
            socket.opened();
            int tickMillis = Math.max(5, Math.min(100, settings.answerTimeoutMillis() / 8));
            Link link =
                    new Link(
                            endpoint,
                            welcome,
                            forwarded,
                            secured,
                            socket,
                            talk.input(),
                            tickMillis);
            Checkpoints.LINKS.add(link);
            opened = true;
            return link;
        } finally {
            if (!opened) {
                socket.close();
            }
        }
    }

    private static void connect(
            Socket socket, InetSocketAddress to, ClientSettings settings, long deadline)
            throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(settings.tcpKeepAlive());
        int most = Math.min(settings.connectTimeoutMillis(), settings.loginTimeoutMillis());
        try {
            socket.connect(to, Math.min(most, Conversation.millisLeft(deadline)));
        } catch (SocketTimeoutException e) {
            throw new IOException("did not accept a connection within " + most + " ms", e);
        }
    }

    private static Socket secure(
            OpeningSocket socket, Endpoint endpoint, ClientSettings settings, long deadline)
            throws IOException {
        try {
            return Tls.secure(socket, endpoint.host(), endpoint.port(), settings.tls(), deadline);
        } catch (SocketTimeoutException e) {
            throw new TooSlow(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            byte[] plain = socket.plainAnswer();
            throw plain.length == 0 ? e : Refusals.ofTls(plain);
        }
    }

    /** Sends Hello on a connected and secured socket, and logs in if the server requires it. */
    static Welcome introduce(ClientSettings settings, Socket secured, Conversation talk)
            throws IOException, ClientException {
        return checked(logIn(settings, null, secured, talk));
    }

    /** Returns the frame with which the server ends the login. */
    private static Frame logIn(
            ClientSettings settings, @Nullable Target target, Socket secured, Conversation talk)
            throws IOException, ClientException {
        try {
            Login login = new Login(settings, secured, talk);
            talk.send(hello(settings, target));
            Frame answer = talk.receive();
            if (answer instanceof Authenticate offer) {
                login.run(offer);
                return talk.receive();
            } else if (answer instanceof Welcome || answer instanceof Forwarding) {
                login.none();
            }
            return answer;
        } catch (SSLException e) {
            throw Tls.explained(e, settings.tls());
        }
    }

    private static void requireTarget(Target target, Welcome welcome) throws IOException {
        if (!welcome.nodeId().equals(target.nodeId())) {
            throw new IOException(
                    "reaches node "
                            + welcome.nodeId()
                            + " at the address that "
                            + target.nodeId()
                            + " advertises; check the setting advertise of "
                            + target.nodeId());
        }
    }

    private static Welcome checked(Frame answer) throws Mismatch {
        if (!(answer instanceof Welcome welcome)) {
            throw new Mismatch("is not a Nextval server: it answered Hello with " + answer);
        }
        if (welcome.version() < WireLimits.VERSION_MIN
                || welcome.version() > WireLimits.VERSION_MAX) {
            throw new Mismatch(
                    "uses protocol version "
                            + welcome.version()
                            + ", but this driver supports versions "
                            + WireLimits.VERSION_MIN
                            + " to "
                            + WireLimits.VERSION_MAX);
        }
        return welcome;
    }

    private static Hello hello(ClientSettings settings, @Nullable Target target) {
        Map<String, String> properties = new HashMap<>();
        if (!settings.user().isEmpty()) {
            properties.put("user", settings.user());
        }
        if (!settings.applicationName().isEmpty()) {
            properties.put("applicationName", settings.applicationName());
        }
        if (settings.gateway()) {
            properties.put("gateway", "true");
        }
        if (target != null) {
            properties.put(Hello.FORWARD_TO, target.nodeId());
        }
        properties.put(Hello.MARK_REFUSALS, "true");
        return new Hello(
                WireLimits.VERSION_MIN,
                WireLimits.VERSION_MAX,
                "nextval-jdbc/" + DriverVersion.TEXT,
                properties);
    }
}
