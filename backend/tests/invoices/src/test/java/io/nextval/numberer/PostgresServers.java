package io.nextval.numberer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;

import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Debian's PostgreSQL and Pgpool-II, with their data in one directory. */
final class PostgresServers implements AutoCloseable {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final Path PGPOOL = Path.of("/usr/sbin/pgpool");

    private final Path directory;
    private final Path programs;
    private final Map<String, Process> running = new LinkedHashMap<>();

    PostgresServers(Path directory) throws IOException {
        assumeTrue(
                Files.isExecutable(PGPOOL) && Files.isDirectory(VERSIONS),
                "postgresql and pgpool2 are not installed");
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            this.programs =
                    versions.map(version -> version.resolve("bin"))
                            .filter(bin -> Files.exists(bin.resolve("pg_upgrade")))
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
        }
        this.directory = directory;
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
    }

    /** Runs one of PostgreSQL's programs to its end. Its arguments have no spaces. */
    void run(String command) throws IOException, InterruptedException {
        assertThat(launch("tool", programs + "/" + command).waitFor())
                .as(Files.readString(directory.resolve("tool.log")))
                .isZero();
    }

    void create(String name) throws IOException, InterruptedException {
        run("initdb -N -A trust -U postgres " + name);
    }

    void start(String name, int port, String options) throws IOException {
        serve(
                name,
                port,
                programs
                        + "/postgres -D "
                        + name
                        + " -h 127.0.0.1 -k . -c fsync=off -p "
                        + port
                        + options);
    }

    void startStandby(String name, int primary, int port, String options)
            throws IOException, InterruptedException {
        run("pg_basebackup -N -R -c fast -U postgres -h 127.0.0.1 -p " + primary + " -D " + name);
        start(name, port, options);
    }

    void upgrade(String from, String to) throws IOException, InterruptedException {
        create(to);
        run(
                "pg_upgrade -N -U postgres -b %1$s -B %1$s -d %2$s -D %3$s -p %4$d -P %4$d"
                        .formatted(programs, from, to, PostgresServer.freePort()));
    }

    /** It sends each plain SELECT to the standby. */
    void startPgpool(int port, int primary, int standby) throws IOException {
        Files.writeString(directory.resolve("pcp.conf"), "");
        Files.writeString(
                directory.resolve("pgpool.conf"),
                """
                backend_clustering_mode = 'streaming_replication'
                listen_addresses = '127.0.0.1'
                port = %d
                pcp_listen_addresses = '127.0.0.1'
                pcp_port = %d
                backend_hostname0 = '127.0.0.1'
                backend_port0 = %d
                backend_weight0 = 0
                backend_hostname1 = '127.0.0.1'
                backend_port1 = %d
                backend_weight1 = 1
                num_init_children = 12
                sr_check_user = 'postgres'
                socket_dir = '%5$s'
                pcp_socket_dir = '%5$s'
                logdir = '%5$s'
                pid_file_name = '%5$s/pgpool.pid'
                """
                        .formatted(port, PostgresServer.freePort(), primary, standby, directory));
        serve(
                "pgpool",
                port,
                PGPOOL + " -n -f " + directory + "/pgpool.conf -F " + directory + "/pcp.conf");
    }

    private void serve(String name, int port, String command) throws IOException {
        running.put(name, launch(name, command));
        await(name)
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> !Sql.rows(url(port), "SELECT 1").isEmpty());
    }

    /** PostgreSQL refuses to run as root. */
    private Process launch(String name, String command) throws IOException {
        String user =
                System.getProperty("user.name").equals("root")
                        ? "setpriv --reuid postgres --regid postgres --clear-groups "
                        : "";
        return new ProcessBuilder((user + command).split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
    }

    /** SIGINT is a fast shutdown for both programs. */
    void stop(String name) {
        Process process = requireNonNull(running.remove(name));
        try {
            new ProcessBuilder("kill", "-INT", Long.toString(process.pid()))
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process.onExit().join();
    }

    @Override
    public void close() {
        List<String> names = new ArrayList<>(running.keySet());
        Collections.reverse(names);
        names.forEach(this::stop);
    }
}
