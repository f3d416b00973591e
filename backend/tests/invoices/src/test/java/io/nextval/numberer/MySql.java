package io.nextval.numberer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A MySQL server, from the program in the system property {@code nextval.mysqld}. */
final class MySql implements AutoCloseable {
    private final Process process;
    private final int port = PostgresServer.freePort();

    MySql(Path directory) throws IOException, InterruptedException, SQLException {
        String program = System.getProperty("nextval.mysqld");
        assumeTrue(program != null, "no MySQL server in -Dnextval.mysqld");
        List<String> command =
                List.of(
                        program,
                        "--no-defaults",
                        "--user=" + System.getProperty("user.name"),
                        "--datadir=" + directory.resolve("data"),
                        "--skip-log-bin",
                        "--performance-schema=OFF",
                        "--innodb-flush-log-at-trx-commit=0",
                        "--innodb-doublewrite=OFF");
        Path log = directory.resolve("log");
        assertThat(start(log, command, "--initialize-insecure").waitFor())
                .as(() -> text(log))
                .isZero();
        process =
                start(
                        log,
                        command,
                        "--bind-address=127.0.0.1",
                        "--port=" + port,
                        "--socket=" + directory.resolve("socket"),
                        "--mysqlx=OFF");
        await().atMost(Duration.ofSeconds(60))
                .failFast(() -> assertThat(process.isAlive()).as(() -> text(log)).isTrue())
                .ignoreExceptions()
                .until(() -> !Sql.rows(url(""), "SELECT 1").isEmpty());
        Sql.execute(url(""), "CREATE DATABASE shop");
    }

    private static Process start(Path log, List<String> command, String... more)
            throws IOException {
        return new ProcessBuilder(Stream.concat(command.stream(), Stream.of(more)).toList())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private static String text(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    String url(String database) {
        return "jdbc:mysql://127.0.0.1:"
                + port
                + "/"
                + database
                + "?user=root&sslMode=DISABLED&allowPublicKeyRetrieval=true";
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
