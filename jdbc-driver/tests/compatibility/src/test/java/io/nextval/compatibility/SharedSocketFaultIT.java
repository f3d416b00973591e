package io.nextval.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the sockets of a large pool, as the operating system reports them. */
@Timeout(180)
@EnabledOnOs(OS.LINUX)
@Tag("nightly")
final class SharedSocketFaultIT {
    private static final int CONNECTIONS = 200;
    private static final int SEQUENCES = 12;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String ESTABLISHED = "01";

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void twoHundredPooledConnectionsShareOneSocketPerNode() throws Exception {
        TestCluster cluster = clusters.start(3);
        // A node that leads nothing when the numbers are drawn is not asked for any.
        cluster.awaitLeadersWhereTheyBelong();
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(cluster.url());
        config.setMaximumPoolSize(CONNECTIONS);
        config.setConnectionTimeout(PATIENCE.toMillis());
        try (HikariDataSource pool = new HikariDataSource(config)) {
            List<Connection> borrowed = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                borrowed.add(pool.getConnection());
            }
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isEqualTo(CONNECTIONS);
            Map<Integer, String> byGroup = new TreeMap<>();
            for (int i = 0; i < SEQUENCES; i++) {
                Sql.execute(borrowed.get(i), "CREATE SEQUENCE s" + i);
                byGroup.put(cluster.groupOf("s" + i), "s" + i);
            }
            drawWithEveryConnection(borrowed, byGroup.values());

            Map<String, Long> sockets = new TreeMap<>();
            for (NodeProcess node : cluster.nodes()) {
                sockets.put(node.id(), established(node.address().clientPort()));
            }
            assertThat(sockets.values()).as("%s", sockets).allMatch(count -> count == 1);
            for (Connection connection : borrowed) {
                connection.close();
            }
        }
    }

    /** There is a sequence of each group, and the groups are led by all nodes. */
    private static void drawWithEveryConnection(
            List<Connection> connections, Collection<String> sequences) throws SQLException {
        for (int i = 0; i < connections.size(); i++) {
            for (String sequence : sequences) {
                assertThat(Sql.next(connections.get(i), sequence)).isEqualTo(i + 1L);
            }
        }
    }

    /** Established connections at the server's end: those with this local port. */
    private static long established(int port) throws IOException {
        String local = String.format(Locale.ROOT, ":%04X", port);
        List<String> lines = new ArrayList<>();
        for (String file : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            if (Files.exists(Path.of(file))) {
                lines.addAll(Files.readAllLines(Path.of(file)));
            }
        }
        return lines.stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields[1].endsWith(local) && fields[3].equals(ESTABLISHED))
                .count();
    }
}
