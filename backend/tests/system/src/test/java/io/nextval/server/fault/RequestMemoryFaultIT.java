package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.WireClient;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Clients whose requests, rather than their data, would fill a small heap. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class RequestMemoryFaultIT {
    private static final int PROTOCOL_3 = 196_608;

    @RegisterExtension final Clusters clusters = new Clusters();

    private final int postgresPort = FreePorts.next();
    private TestCluster cluster;

    @BeforeEach
    void startANode() throws SQLException {
        cluster =
                clusters.start(
                        1,
                        "-Xmx128m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "--postgres=127.0.0.1:" + postgresPort);
        Sql.execute(cluster.url(), "CREATE SEQUENCE s");
    }

    @AfterEach
    void theNodeStillServes() throws SQLException {
        assertThat(node().alive()).as("the node is alive").isTrue();
        assertThat(Sql.next(cluster.url(), "s")).isEqualTo(1);
    }

    private NodeProcess node() {
        return cluster.nodes().get(0);
    }

    @Test
    void manyConcurrentLongStatementsAreRefusedWith53000() throws IOException {
        String sql =
                "SELECT count(*) FROM pg_class WHERE 'ü€' <> '' AND oid IN (1"
                        + ",1".repeat(30_000)
                        + ")";
        Set<String> states = new TreeSet<>();
        try (WireClient client = WireClient.connect(node().address(), Duration.ofMinutes(2))) {
            for (int i = 0; i < 1_000; i++) {
                client.send(new Execute(-1, null, "public", sql, List.of()));
            }
            for (int i = 0; i < 1_000; i++) {
                if (client.receive().frame() instanceof Failure failure) {
                    states.add(failure.sqlState());
                }
            }
        }
        assertThat(states).contains("53000");
    }

    @Test
    void portalsThatAreNeverClosedAreRefusedAndGiveTheirMemoryBack() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), postgresPort)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] login = bytes("user\0anna\0\0");
            out.writeInt(8 + login.length);
            out.writeInt(PROTOCOL_3);
            out.write(login);
            assertThat(errorUntilReady(in)).isEmpty();
            query(out, in, "BEGIN"); // portals end with their transaction
            send(out, 'P', bytes("long\0SELECT length($1)\0\0\0"));
            String error = "";
            int portals = 0;
            while (error.isEmpty() && portals < 1_000) {
                error = bind(out, in, "p" + portals++);
            }
            assertThat(error).contains("53200");
            assertThat(portals).isGreaterThan(10);

            query(out, in, "ROLLBACK");
            assertThat(bind(out, in, "again")).isEmpty();
        }
    }

    @Test
    void largeResultsThatAreNeverFetchedAreRefused() throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:" + postgresPort + "/nextval?user=anna";
        String large = "SELECT repeat(column_name, 400) FROM information_schema.columns";
        List<Statement> open = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.setAutoCommit(false);
            try {
                while (true) {
                    Statement statement = connection.createStatement();
                    statement.setFetchSize(1);
                    assertThat(statement.executeQuery(large).next()).isTrue();
                    open.add(statement);
                }
            } catch (SQLException e) {
                assertThat(e.getSQLState()).as(e.toString()).isEqualTo("53200");
            }
            assertThat(open).isNotEmpty();
            connection.rollback();
            try (Statement statement = connection.createStatement()) {
                assertThat(statement.executeQuery(large).next()).isTrue();
            }
        }
    }

    private static void query(DataOutputStream out, DataInputStream in, String sql)
            throws IOException {
        send(out, 'Q', bytes(sql + "\0"));
        assertThat(errorUntilReady(in)).isEmpty();
    }

    /** Binds a portal with a parameter of 200 kB; returns the error, empty if there is none. */
    private static String bind(DataOutputStream out, DataInputStream in, String portal)
            throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream fields = new DataOutputStream(body);
        fields.write(bytes(portal + "\0long\0\0\0\0\1"));
        fields.writeInt(200_000);
        fields.write(bytes("x".repeat(200_000) + "\0\0"));
        send(out, 'B', body.toByteArray());
        send(out, 'S', new byte[0]);
        return errorUntilReady(in);
    }

    private static void send(DataOutputStream out, char type, byte[] body) throws IOException {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.write(type);
        new DataOutputStream(message).writeInt(4 + body.length);
        message.write(body);
        message.writeTo(out);
    }

    private static String errorUntilReady(DataInputStream in) throws IOException {
        String error = "";
        for (int type = 0; type != 'Z'; ) {
            type = in.readUnsignedByte();
            byte[] body = in.readNBytes(in.readInt() - 4);
            error = type == 'E' ? new String(body, StandardCharsets.UTF_8) : error;
        }
        return error;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
