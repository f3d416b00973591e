package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;

/** A node, and a database server that a subclass provides. Each test makes its own sites. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class AttachFixture {
    static final String WHEN = "--when=status <> 'draft'";
    static final String LENIENT = "--no-strict-guard";
    static final String INSERT =
            "INSERT INTO invoice (id, tenant, status, issued_on, code) VALUES ";

    private Path directory;
    private Node node;
    private AutoCloseable server;

    /** Starts the server, and returns what stops it. */
    abstract AutoCloseable startServer(Path in) throws Exception;

    /** Creates a database, and returns its URL. */
    abstract String createDatabase(String name) throws SQLException;

    @BeforeAll
    final void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        server = startServer(temporary);
        node =
                Node.start(
                        new NodeConfig(
                                "n1",
                                temporary.resolve("n1"),
                                free(),
                                null,
                                free(),
                                free(),
                                Map.of()));
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
    }

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }

    @AfterAll
    final void stop() throws Exception {
        for (AutoCloseable started : Arrays.asList(node, server)) {
            if (started != null) {
                started.close();
            }
        }
    }

    final Site empty(String name) throws SQLException {
        return new Site(
                name,
                createDatabase(name),
                "jdbc:nextval://" + node.clientAddress() + "/public",
                directory);
    }

    final Site site(String name) throws SQLException {
        return site(name, "code varchar(40)");
    }

    final Site site(String name, String columns) throws SQLException {
        Site site = empty(name);
        site.execute(table("invoice", columns));
        return site;
    }

    static String table(String name, String columns) {
        return "CREATE TABLE %s (id bigint PRIMARY KEY, tenant varchar(20), status varchar(20), issued_on date, %s)"
                .formatted(name, columns);
    }

    static void assertRefused(Site site, String sql, String message) {
        assertThatThrownBy(() -> site.execute(sql)).as(sql).hasMessageContaining(message);
    }

    static void assertDuplicate(Site site, String sql) {
        assertThatThrownBy(() -> site.execute(sql))
                .as(sql)
                .hasMessageMatching("(?is).*(unique|duplicate).*");
    }

    /** Another database with the table {@code invoice}, for the same sequence. */
    final Site sibling(Site first) throws SQLException, IOException {
        String name = first.name() + "_b";
        Site site =
                new Site(
                        first.name(),
                        createDatabase(name),
                        first.cluster(),
                        Files.createDirectory(directory.resolve(name)));
        site.execute(table("invoice", "code varchar(40)"));
        return site;
    }

    /** Neither the table {@code invoice} nor the cluster has anything of the command. */
    static void assertUnchanged(Site site) throws SQLException {
        assertRefused(site, "SELECT nextval_key FROM invoice", "nextval_key");
        assertThat(
                        Sql.rows(
                                site.cluster(),
                                "SELECT sequence_name FROM information_schema.sequences WHERE sequence_schema = '"
                                        + site.name()
                                        + "'"))
                .isEmpty();
    }
}
