package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Forwarding with TLS and logins. The nodes advertise a name that only they can resolve. */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
class SecuredForwardingFaultIT {
    private static final String NAMES = "DNS:localhost,IP:127.0.0.1";
    private static final String PATIENT = "?connectTimeout=20000&retryTimeout=30000";

    /** What the user ann gets through three nodes: she may use one of the two sequences. */
    private static final List<String> OF_ANN = List.of("1", "42501", "2", "42501", "3", "42501");

    @RegisterExtension final Clusters clusters = new Clusters();
    @TempDir Path directory;

    /** Draws from both sequences through each URL, and prints the values or the SQLSTATEs. */
    static final class Application {
        private Application() {}

        public static void main(String[] urls) {
            for (String url : urls) {
                for (String sequence : List.of("orders", "salaries")) {
                    try {
                        System.out.println(Sql.next(url, sequence));
                    } catch (SQLException e) {
                        System.out.println(e.getSQLState());
                        System.err.println(e.getMessage());
                    }
                }
            }
        }
    }

    /** Runs the statements that follow the URL, and waits for the cluster's first user. */
    static final class Administrator {
        private Administrator() {}

        public static void main(String[] arguments) throws SQLException {
            await("a first login")
                    .atMost(Duration.ofSeconds(80))
                    .ignoreExceptions()
                    .untilAsserted(() -> Sql.execute(arguments[0], "SELECT 1"));
            for (int i = 1; i < arguments.length; i++) {
                Sql.execute(arguments[0], arguments[i]);
            }
        }
    }

    @Test
    void keepsThePasswordLoginAndThePrivilegesOfTheClient() throws IOException {
        TestAuthority authority = new TestAuthority(directory, "ca");
        Path password = Files.writeString(directory.resolve("password"), "secret");
        TestCluster cluster =
                start(
                        authority,
                        NAMES + ",DNS:inside.test",
                        "--auth=scram",
                        "--superuser_password_file=" + password);
        String tls = "&tls=verify-full&channelBinding=require&tlsRootCert=" + authority.cert();
        prepare(cluster, tls + "&user=nextval&password=secret");

        assertThat(throughEachNode(cluster, tls + "&user=ann&password=horse")).isEqualTo(OF_ANN);

        String plain = "&tls=disable&user=ann&password=horse&applicationName=unencrypted";
        assertThat(throughEachNode(cluster, plain)).contains("4", "5", "6");
        assertThat(cluster.nodes().stream().flatMap(node -> node.log().lines()))
                .as("the logins that a node has encrypted for a client without TLS")
                .anyMatch(line -> line.contains("unencrypted") && line.contains("over tls"));
    }

    /** The certificate names the host of the URL, and not the advertised one. */
    @Test
    void keepsTheCertificateLoginAndThePrivilegesOfTheClient() throws IOException {
        TestAuthority authority = new TestAuthority(directory, "ca");
        TestCluster cluster = start(authority, NAMES, "--auth=cert");
        prepare(cluster, certificateOf("nextval", authority));

        assertThat(throughEachNode(cluster, certificateOf("ann", authority))).isEqualTo(OF_ANN);
    }

    private static String certificateOf(String user, TestAuthority authority) {
        Issued own = authority.issue(user, "");
        return "&tlsRootCert="
                + authority.cert()
                + "&tlsCert="
                + own.cert()
                + "&tlsKey="
                + own.key();
    }

    private TestCluster start(TestAuthority authority, String names, String... login)
            throws IOException {
        List<String> settings = new ArrayList<>(List.of(login));
        settings.addAll(TlsFaultIT.arguments(authority.issue("node", names), authority.cert()));
        settings.add("--advertise=inside.test");
        settings.add(hosts("inside", "localhost inside.test"));
        TestCluster cluster = clusters.prepare(3, settings.toArray(String[]::new));
        cluster.nodes().forEach(NodeProcess::start);
        return cluster;
    }

    private void prepare(TestCluster cluster, String properties) throws IOException {
        List<String> output =
                run(
                        hosts("administrator", "localhost inside.test"),
                        Administrator.class,
                        List.of(
                                cluster.url() + PATIENT + properties,
                                "CREATE SEQUENCE orders",
                                "CREATE SEQUENCE salaries",
                                "CREATE USER ann PASSWORD 'horse'",
                                "GRANT USAGE ON SEQUENCE orders TO ann"));
        assertThat(output).isEmpty();
    }

    private List<String> throughEachNode(TestCluster cluster, String properties)
            throws IOException {
        List<String> urls =
                cluster.nodes().stream()
                        .map(node -> cluster.url(List.of(node)) + PATIENT + properties)
                        .toList();
        return run(hosts("outside", "localhost"), Application.class, urls);
    }

    private static List<String> run(String hosts, Class<?> main, List<String> arguments) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (ClientProcess process =
                new ClientProcess(List.of(hosts), main.getName(), arguments, lines::add)) {
            assertThat(process.end()).isZero();
        }
        return lines;
    }

    /** Returns the option that makes a JVM resolve only these names. */
    private String hosts(String file, String names) throws IOException {
        return "-Djdk.net.hosts.file="
                + Files.writeString(directory.resolve(file), "127.0.0.1 " + names + "\n");
    }
}
