package io.nextval.server.cli.status;

import static io.nextval.server.cli.status.StatusForecastIT.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.PortForwarder;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Without a quorum, each login with a password waits two seconds for the catalog. */
@Timeout(300)
@Tag("thorough")
class StatusWithoutQuorumIT {
    private static final String LOGIN = "/public?user=nextval&password=secret";

    @Test
    void diagnosesALostQuorumAlthoughTheClientIsSlow(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        SecurityConfig scram =
                new SecurityConfig(Auth.SCRAM, "nextval", password, false, TlsConfig.OFF);
        try (ThreeNodes nodes = new ThreeNodes(directory, config -> config.with(scram));
                PortForwarder slow =
                        new PortForwarder(
                                () -> connectLate(nodes.node(1).clientAddress().port()))) {
            String url = nodes.url(1) + LOGIN;
            Sql.execute(url, "SELECT 1");
            nodes.node(2).close();
            nodes.node(3).close();
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () ->
                                    Sql.rows(url, "SELECT problem FROM nextval.problems")
                                            .contains("the catalog has no leader"));

            assertThat(run("status", "jdbc:nextval://127.0.0.1:" + slow.port() + LOGIN))
                    .contains("the catalog has no leader", "node n2 does not answer")
                    .containsOnlyOnce("check that the node is running")
                    .doesNotContain("cannot connect", "not reachable from here")
                    .endsWith("exit code 1");
        }
    }

    /** Adds the delay of a new JVM on a busy machine. */
    private static Socket connectLate(int port) throws IOException {
        LockSupport.parkNanos(Duration.ofMillis(1_500).toNanos());
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }
}
