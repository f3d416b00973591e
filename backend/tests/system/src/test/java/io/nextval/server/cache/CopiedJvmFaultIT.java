package io.nextval.server.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.ClientProcess;
import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Copies of a JVM that has drawn before. fork(2) stands in for SnapStart, CRaC or a cloned machine.
 */
@Timeout(180)
@Tag("thorough")
@EnabledOnOs(OS.LINUX)
class CopiedJvmFaultIT {
    private static final int COPIES = 4;
    private static final List<String> SEQUENCES = List.of("tokens", "invoices", "cached");

    @Test
    void eachCopyGetsOtherNumbers(@TempDir Path directory) throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        try (Node node =
                Node.start(
                        new NodeConfig(
                                "n1", directory.resolve("n1"), any, null, any, any, Map.of()))) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            String url = "jdbc:nextval://" + node.clientAddress() + "/public";
            Sql.execute(url, "CREATE SEQUENCE tokens");
            Sql.execute(url, "CREATE SEQUENCE invoices WITH ACCOUNTS");
            Sql.execute(url, "CREATE SEQUENCE cached CACHE 1000");
            List<String> drawn = new CopyOnWriteArrayList<>();

            // Without a compiler and a collector, the copy misses none of the JVM's threads.
            try (ClientProcess function =
                    new ClientProcess(
                            List.of(
                                    "-Xint",
                                    "-XX:-UseSerialGC",
                                    "-XX:+UnlockExperimentalVMOptions",
                                    "-XX:+UseEpsilonGC",
                                    "-Xlog:disable",
                                    "-XX:-UsePerfData",
                                    "-XX:+IgnoreUnrecognizedVMOptions",
                                    "--enable-native-access=ALL-UNNAMED"),
                            Function.class.getName(),
                            List.of(
                                    url,
                                    FaultyMachine.compile("copy-process", directory).toString()),
                            drawn::add)) {
                await().atMost(Duration.ofSeconds(40))
                        .until(() -> drawn.contains("done") || !function.alive());
                await().until(() -> drawn.contains("done"));
            }

            assertThat(drawn).hasSize((1 + COPIES) * SEQUENCES.size() + 1).doesNotHaveDuplicates();
            assertThat(drawn).as("without a gap").contains("tokens " + (1 + COPIES));
        }
    }

    /** Warms up, and is then started several times from its image. */
    static final class Function {
        private Function() {}

        private static native boolean copy();

        private static native void halt();

        public static void main(String[] arguments) throws SQLException {
            System.load(arguments[1]);
            Statement statement = DriverManager.getConnection(arguments[0]).createStatement();
            draw(statement, 0);
            while (Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getName().startsWith("nextval-"))) {
                LockSupport.parkNanos(
                        50_000_000); // a copy would wait for a pooled thread that it lacks
            }
            for (int i = 0; i < COPIES; i++) {
                if (copy()) {
                    draw(statement, i);
                    halt();
                }
            }
            System.out.println("done");
            halt();
        }

        private static void draw(Statement statement, int first) throws SQLException {
            for (int i = 0; i < SEQUENCES.size(); i++) {
                String name = SEQUENCES.get((first + i) % SEQUENCES.size());
                try (ResultSet row = statement.executeQuery("SELECT nextval('" + name + "')")) {
                    row.next();
                    System.out.println(name + " " + row.getLong(1));
                }
            }
        }
    }
}
