package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A PostgreSQL server with the database {@code shop}. Its owner {@code app} is no superuser. One
 * thread at a time may start and stop it.
 */
final class Database implements AutoCloseable {
    private final Path programs;
    private final Path parent;
    private final Path directory;
    private final int port = FreePorts.next();
    private @Nullable Process server;

    private Database(Path programs, Path parent) throws IOException {
        this.programs = programs;
        this.parent = parent;
        this.directory = Files.createTempDirectory(parent, "postgres");
        Files.setPosixFilePermissions(parent, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** Starts an empty database, with its files in a new directory of the parent. */
    static Database create(Path programs, Path parent) throws Exception {
        Database database = new Database(programs, parent);
        database.run("initdb -N -A trust -U postgres -E UTF8 --no-locale --wal-segsize=1 data");
        database.start();
        Sql.execute(database.superuser(), "CREATE ROLE app LOGIN CREATEDB");
        Sql.execute(database.superuser(), "CREATE DATABASE shop OWNER app");
        return database;
    }

    static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/shop";
    }

    /** The URL with the owner's login. */
    String url() {
        return url(port) + "?user=app";
    }

    int port() {
        return port;
    }

    private String superuser() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
    }

    /** Copies the files of the running server. The copy is not started. */
    Database copyFiles() throws Exception {
        Database copy = new Database(programs, parent);
        copy.run("pg_basebackup -N -c fast -U postgres -h 127.0.0.1 -D data -p " + port);
        return copy;
    }

    /** Loads the output of {@code pg_dump}, with these options, into a new server. */
    Database copyDump(String options) throws Exception {
        Database copy = create(programs, parent);
        copy.run("pg_dump -U app -h 127.0.0.1 -f dump.sql -d shop -p " + port + " " + options);
        copy.run("psql -U app -h 127.0.0.1 -v ON_ERROR_STOP=1 -f dump.sql -d shop -p " + copy.port);
        return copy;
    }

    /** Starts a copy of files as a standby that receives nothing more, and promotes it. */
    void promote() throws Exception {
        Files.createFile(directory.resolve("data/standby.signal"));
        start();
        assertThat(Sql.rows(superuser(), "SELECT pg_promote()")).containsExactly("t");
    }

    void start() throws IOException {
        server = launch("postgres -D data -h 127.0.0.1 -k . -c fsync=off -p " + port, "server.log");
        await("the start of " + directory)
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> !Sql.rows(superuser(), "SELECT 1").isEmpty());
    }

    /** Stops the server without a checkpoint, so that its next start replays the log. */
    void crash() throws IOException {
        if (server != null) {
            new ProcessBuilder("kill", "-QUIT", Long.toString(server.pid()))
                    .start()
                    .onExit()
                    .join();
            server.onExit().join();
            server = null;
        }
    }

    /** What the server has logged since its last start. */
    String log() throws IOException {
        return Files.readString(directory.resolve("server.log"));
    }

    private void run(String command) throws IOException, InterruptedException {
        if (launch(command, "tool.log").waitFor() != 0) {
            close();
            throw new IOException(command + ": " + Files.readString(directory.resolve("tool.log")));
        }
    }

    /** The command's arguments have no spaces. PostgreSQL refuses to run as root. */
    private Process launch(String command, String log) throws IOException {
        List<String> words = new ArrayList<>(List.of(command.strip().split(" ", -1)));
        words.set(0, programs.resolve(words.get(0)).toString());
        if (System.getProperty("user.name").equals("root")) {
            words.addAll(
                    0, List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        return new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(log).toFile())
                .start();
    }

    @Override
    public void close() throws IOException {
        crash();
    }
}
