package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Leftovers;
import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A real PgBouncer in front of the PostgreSQL server. A test without the program is skipped. */
public final class PgBouncer implements AutoCloseable {
    private final int port = FreePorts.next();
    private final Process process;

    PgBouncer(Servers servers, String mode, int poolSize) throws IOException {
        this(servers.directory(), servers.postgresPort(), mode, poolSize);
    }

    public PgBouncer(Path directory, int postgresPort, String mode, int poolSize)
            throws IOException {
        Optional<Path> program =
                Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":", -1))
                        .map(each -> Path.of(each, "pgbouncer"))
                        .filter(Files::isExecutable)
                        .findFirst();
        assumeThat(program).as("PgBouncer is installed").isPresent();
        Path config = directory.resolve("pgbouncer-" + port + ".ini");
        Path log = directory.resolve("pgbouncer-" + port + ".log");
        Files.writeString(
                config,
                """
                [databases]
                * = host=127.0.0.1 port=%d user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = %s
                default_pool_size = %d
                server_round_robin = 1
                ignore_startup_parameters = extra_float_digits
                """
                        .formatted(postgresPort, port, mode, poolSize));
        List<String> command = new ArrayList<>(List.of(program.orElseThrow().toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("-u", "nobody")); // it refuses to run as root
        }
        command.add(config.toString());
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        Leftovers.watch(process);
        await().atMost(Duration.ofSeconds(Timeouts.seconds(30)))
                .untilAsserted(() -> assertThat(log).content().contains("process up"));
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
