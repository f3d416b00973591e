package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.examples.harness.Run;
import io.nextval.testkit.FreePorts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A PostgreSQL server with the data directory {@code directory/name}. */
final class Server {
    /** PostgreSQL refuses to run as root. */
    private static final String AS_OWNER =
            System.getProperty("user.name").equals("root")
                    ? "setpriv --reuid postgres --regid postgres --clear-groups "
                    : "";

    private final Path programs;
    private final Path directory;
    private final String name;
    private final int port = FreePorts.next();

    Server(Path programs, Path directory, String name) {
        this.programs = programs;
        this.directory = directory;
        this.name = name;
    }

    int port() {
        return port;
    }

    String name() {
        return name;
    }

    Database database(String database) {
        return new Database(this, database, "postgres");
    }

    /** Runs a shell command as the owner of the data, with this server as libpq's default. */
    Run attempt(String command) throws IOException, InterruptedException {
        return Run.of(
                AS_OWNER + "sh -ec 'PATH=$PROGRAMS:$PATH; eval \"$COMMAND\"'",
                directory,
                Map.of(
                        "COMMAND",
                        command,
                        "PROGRAMS",
                        programs.toString(),
                        "HOME",
                        directory.toString(),
                        "PGDATA",
                        name,
                        "PGHOST",
                        "127.0.0.1",
                        "PGPORT",
                        Integer.toString(port),
                        "PGUSER",
                        "postgres"));
    }

    /** Returns the output of a command that must succeed. */
    String run(String command) throws IOException, InterruptedException {
        Run run = attempt(command);
        assertThat(run.exitCode()).as("%s%n%s%s", command, run.output(), run.errors()).isZero();
        return run.output();
    }

    void start(String options) throws IOException, InterruptedException {
        run(
                "pg_ctl -w -l $PGDATA.log -o \"-h $PGHOST -p $PGPORT -k '' %s\" start || { cat $PGDATA.log; false; }"
                        .formatted(options));
    }

    void stop(String mode) throws IOException, InterruptedException {
        if (Files.exists(directory.resolve(name).resolve("postmaster.pid"))) {
            run("pg_ctl -w -m " + mode + " stop");
        }
    }

    /**
     * Kills the WAL writer, and waits for the recovery. The postmaster survives, so its start time
     * stays the same.
     */
    void crash(long writer) throws IOException, InterruptedException {
        run("kill -KILL " + writer);
        awaitTrue(
                "SELECT count(*) = 1 FROM pg_stat_activity WHERE backend_type = 'walwriter' AND pid <> "
                        + writer);
    }

    void awaitTrue(String query) {
        await(query)
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> database("postgres").text(query).equals("t"));
    }
}
