package io.nextval.server.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** An import changes nothing while its source could reach the values of the cluster unnoticed. */
@Timeout(120)
final class LiveSourceIT {
    private final String source = "jdbc:h2:mem:" + UUID.randomUUID();
    private final String cluster = "jdbc:nextval:mem:" + UUID.randomUUID();
    private final List<Connection> open = new ArrayList<>();

    @TempDir private Path directory = Path.of("");

    @BeforeEach
    void start() throws SQLException {
        create(source, "CREATE SEQUENCE orders START WITH 42");
        open.add(DriverManager.getConnection(cluster));
    }

    @AfterEach
    void stop() throws SQLException {
        for (Connection connection : open) {
            connection.close();
        }
    }

    private void create(String url, String sql) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        open.add(connection);
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void assertRefused(ImportRun run, String... remedies) throws SQLException {
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
        assertThat(run.err()).contains("nothing was written").contains(remedies);
        assertThat(io.nextval.testkit.Sql.rows(cluster, "SELECT name FROM nextval.sequences"))
                .isEmpty();
    }

    @Test
    void aDatabaseNeedsCapsOrMustBeStopped() throws Exception {
        assertRefused(ImportRun.of(source, cluster), "--caps", "--margin 0");
        assertRefused(ImportRun.of(source, cluster, "--margin=100000"), "--caps", "--margin 0");

        ImportRun dry = ImportRun.of(source, cluster, "--dry-run");
        assertThat(dry.exitCode()).isZero();
        assertThat(dry.err()).contains("would stop", "--caps");

        assertThat(ImportRun.of(source, cluster, "--margin=0").exitCode()).isZero();
        assertThat(io.nextval.testkit.Sql.next(cluster, "orders")).isEqualTo(42);
    }

    @Test
    void namesTheCapsThatItCannotWriteAndCanBeRepeatedWithoutThem() {
        ImportRun run = ImportRun.of(source, cluster, "--caps=" + directory.resolve("caps.sql"));

        assertThat(run.line("orders")).endsWith("| 1042 | created");
        assertThat(run.err()).contains("orders: cap it yourself, with MAXVALUE 1040 NO CYCLE");
        assertThat(run.exitCode()).isEqualTo(1);

        ImportRun again = ImportRun.of(source, cluster);
        assertThat(again.line("orders")).endsWith("left alone");
        assertThat(again.exitCode()).isZero();
    }

    @Test
    void aFileOrAnotherClusterNeedsAMargin() throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("dump.sql"),
                        "CREATE SEQUENCE orders; SELECT setval('orders', 41);");
        String other = "jdbc:nextval:mem:" + UUID.randomUUID();
        create(other, "CREATE SEQUENCE orders");

        assertRefused(ImportRun.of(file.toString(), cluster), "--margin");
        assertRefused(ImportRun.of(other, cluster), "--margin");
    }

    @Test
    void aScriptWithoutAPositionNeedsTheWordOfItsUser() throws Exception {
        String script =
                Files.writeString(directory.resolve("schema.sql"), "CREATE SEQUENCE orders;")
                        .toString();

        ImportRun guess = ImportRun.of(script, cluster, "--margin=0");
        assertThat(guess.line("orders")).contains("failed", "--assume-unused");
        assertThat(guess.exitCode()).isEqualTo(1);

        assertThat(ImportRun.of(script, cluster, "--margin=0", "--assume-unused").exitCode())
                .isZero();
        assertThat(io.nextval.testkit.Sql.next(cluster, "orders")).isEqualTo(1);
    }
}
