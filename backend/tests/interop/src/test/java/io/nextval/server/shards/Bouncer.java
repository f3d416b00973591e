package io.nextval.server.shards;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * PgBouncer in transaction mode before one server. It takes the server's connections in turns, so
 * that a client's next transaction is in another session.
 */
final class Bouncer implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

    private final int port = FreePorts.next();
    private final Process process;

    Bouncer(Database database, Path directory) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "pgbouncer is not installed");
        Path settings =
                Files.writeString(
                        directory.resolve("pgbouncer-" + port + ".ini"),
                        """
                        [databases]
                        * = host=127.0.0.1 port=%d user=app
                        [pgbouncer]
                        listen_addr = 127.0.0.1
                        listen_port = %d
                        unix_socket_dir =
                        auth_type = any
                        pool_mode = transaction
                        server_round_robin = 1
                        ignore_startup_parameters = extra_float_digits
                        """
                                .formatted(database.port(), port));
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), settings.toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--user=nobody");
        }
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("pgbouncer-" + port + ".log").toFile())
                        .start();
        await("the start of PgBouncer")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> !Sql.rows(Database.url(port) + "?user=app", "SELECT 1").isEmpty());
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
