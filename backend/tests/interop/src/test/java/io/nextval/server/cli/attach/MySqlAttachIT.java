package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * {@code nextval attach} on the MySQL server in the system property {@code nextval.mysqld}. It has
 * a binary log, with which MySQL refuses some ways to add a default.
 */
@Tag("nightly")
final class MySqlAttachIT extends AbstractMySqlAttachIT {
    @Override
    AutoCloseable startServer(Path in) throws Exception {
        assumeTrue(
                System.getProperty("nextval.mysqld") != null,
                "no MySQL server in -Dnextval.mysqld");
        assertThat(mysqld(in, "--initialize-insecure").waitFor()).isZero();
        Process process = mysqld(in, "--port=" + port);
        AutoCloseable stop = () -> process.destroyForcibly().waitFor();
        try {
            await().atMost(Duration.ofSeconds(90))
                    .ignoreExceptions()
                    .until(() -> !Sql.rows(url("", "root"), "SELECT 1").isEmpty());
        } catch (RuntimeException e) {
            stop.close();
            throw new IllegalStateException(Files.readString(in.resolve("log")), e);
        }
        return stop;
    }

    private static Process mysqld(Path in, String option) throws IOException {
        return new ProcessBuilder(
                        System.getProperty("nextval.mysqld"),
                        "--no-defaults",
                        "--user=" + System.getProperty("user.name"),
                        "--datadir=" + in.resolve("data"),
                        "--socket=" + in.resolve("socket"),
                        "--bind-address=127.0.0.1",
                        "--loose-mysqlx=OFF",
                        "--performance-schema=OFF",
                        "--sync-binlog=0",
                        "--innodb-flush-log-at-trx-commit=0",
                        "--innodb-doublewrite=OFF",
                        option)
                .redirectErrorStream(true)
                .redirectOutput(in.resolve("log").toFile())
                .start();
    }

    @Override
    String url(String database, String user) {
        return "jdbc:mysql://127.0.0.1:"
                + port
                + "/"
                + database
                + "?sslMode=DISABLED&allowPublicKeyRetrieval=true&user="
                + user;
    }

    @Test
    void theWarningNamesThePrivilegeThatShowsTheGuard() throws Exception {
        Site site = site("hidden");
        site.apply(YEARLY);
        site.execute("CREATE USER clerk", "GRANT SELECT, UPDATE ON invoice TO clerk");
        Site clerk =
                new Site(site.name(), url("hidden", "clerk"), site.cluster(), site.directory());
        String[] dryRun = clerk.invoice("--dry-run", "--key-column=nextval_key");
        assertThat(clerk.run(0, "number", dryRun)).contains("TRIGGER privilege");
        site.execute("GRANT TRIGGER ON invoice TO clerk");
        assertThat(clerk.run(0, "number", dryRun)).doesNotContain("WARNING");
    }
}
