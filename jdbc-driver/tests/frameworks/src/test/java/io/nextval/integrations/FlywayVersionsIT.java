package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/** Flyway of several versions, with the driver on its class path and URLs as text. */
@Timeout(60)
final class FlywayVersionsIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("flyway_versions");

    private static Connection node;
    private static String cluster;

    @BeforeAll
    static void start() throws SQLException {
        node = DriverManager.getConnection("jdbc:nextval:mem:FlywayVersionsIT");
        try (Statement statement = node.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT client_address FROM nextval.nodes")) {
            row.next();
            cluster = row.getString(1);
        }
    }

    @AfterAll
    static void stop() throws SQLException {
        node.close();
    }

    static List<String> versions() throws IOException {
        try (Stream<Path> jars = Files.list(FlywayVersion.JARS)) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(name -> name.startsWith("flyway-core-"))
                    .map(name -> name.replaceAll("flyway-core-|\\.jar", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void migratesByAUrlAsText(String version) throws Exception {
        try (FlywayVersion flyway = new FlywayVersion(version)) {
            assertThat(migrated(flyway, POSTGRES.url())).containsExactly("orders");
            assertThat(migrated(flyway, POSTGRES.wrappedUrl(cluster, "orders"))).isEmpty();
            assertThatThrownBy(() -> flyway.migrate("jdbc:nextval://" + cluster))
                    .hasStackTraceContaining("jdbc:nextval:postgresql://HOST/DATABASE");
        }
    }

    /** The database's own sequences after all migrations. */
    private static List<String> migrated(FlywayVersion flyway, String url) throws SQLException {
        POSTGRES.execute("DROP SCHEMA public CASCADE", "CREATE SCHEMA public");
        assertThat(flyway.migrate(url)).isEqualTo(2);
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM customer_orders")).hasSize(3);
        try (Connection connection = POSTGRES.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT sequencename FROM pg_sequences")) {
            return rows.next() ? List.of(rows.getString(1)) : List.of();
        }
    }
}
