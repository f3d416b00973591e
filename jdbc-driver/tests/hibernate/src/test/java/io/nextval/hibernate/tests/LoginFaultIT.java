package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.Sql;

import org.hibernate.JDBCException;
import org.hibernate.SessionFactory;
import org.hibernate.exception.JDBCConnectionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

/** A cluster with logins: {@code nextval.user} and {@code nextval.password}. */
@Timeout(180)
@Tag("one-version")
final class LoginFaultIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @RegisterExtension final Clusters clusters = new Clusters();

    @Test
    void logsInWithThePropertiesAndReportsAWrongPassword() throws Exception {
        String url = startWithLogins();
        DataSource database = Postgres.database("login");
        Map<String, Object> settings =
                Map.of(
                        Orm.ENTITIES,
                        database,
                        Orm.URL,
                        url,
                        "nextval.user",
                        "root",
                        "nextval.password",
                        "right",
                        Orm.DDL,
                        "create");
        try (SessionFactory factory = Orm.build(settings, Invoice.class)) {
            Invoice invoice = new Invoice("somebody");
            factory.inTransaction(session -> session.persist(invoice));
            assertThat(invoice.id()).isEqualTo(1);
        }
        Map<String, Object> wrong =
                Map.of(
                        Orm.ENTITIES,
                        database,
                        Orm.URL,
                        url + "?retryTimeout=2000",
                        "nextval.user",
                        "root",
                        "nextval.password",
                        "guessed");
        try (SessionFactory factory = Orm.build(wrong, Invoice.class)) {
            assertThatExceptionOfType(JDBCConnectionException.class)
                    .isThrownBy(
                            () ->
                                    factory.inTransaction(
                                            session -> session.persist(new Invoice("nobody"))))
                    .withMessageNotContaining("guessed")
                    .satisfies(e -> assertThat(e.getSQLState()).isEqualTo("28P01"));
        }
    }

    @Test
    void recordsAndReplacesAnOptimizerWithThePrivilegeUsageAlone() throws Exception {
        String url = startWithLogins();
        String root = url + "?user=root&password=right";
        Sql.execute(root, "CREATE SEQUENCE local_seq INCREMENT BY 50");
        Sql.execute(root, "CREATE USER app PASSWORD 'secret'");
        String app = url + "?user=app&password=secret";
        assertThat(Sql.failure(app, "ALTER SEQUENCE local_seq ADD OPTIMIZER 'none'").getSQLState())
                .isEqualTo("42501");
        Sql.execute(root, "GRANT USAGE ON SEQUENCE local_seq TO app");

        Map<String, Object> settings = new HashMap<>(Map.of("hibernate.connection.url", app));
        generateAnId(settings);
        settings.put("hibernate.id.optimizer.pooled.preferred", "pooled-lo");
        assertThatExceptionOfType(JDBCException.class)
                .isThrownBy(() -> generateAnId(settings))
                .withMessageContaining("would repeat ids");
        settings.put("nextval.replaceOptimizer", "pooled 50");
        Orm.build(settings, LocalRow.class).close();
        assertThat(Sql.rows(root, "SELECT comment FROM nextval.sequences"))
                .containsExactly("[optimizers: pooled-lo 50]");
    }

    private static void generateAnId(Map<String, Object> settings) {
        try (SessionFactory factory = Orm.build(settings, LocalRow.class)) {
            factory.inSession(session -> session.persist(new LocalRow()));
        }
    }

    private String startWithLogins() throws Exception {
        Path passwordFile =
                Files.writeString(clusters.newDirectory().resolve("password"), "right\n");
        NodeAddress address = NodeAddress.create("n1", clusters.newDirectory());
        List<String> arguments = new ArrayList<>(address.arguments());
        arguments.addAll(List.of("--auth", "scram", "--superuser", "root"));
        arguments.addAll(List.of("--superuser_password_file", passwordFile.toString()));
        clusters.launch(address, arguments);
        String url = "jdbc:nextval://" + address.client() + "/public";
        await("login of the superuser")
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> {
                            DriverManager.getConnection(url, "root", "right").close();
                            return true;
                        });
        return url;
    }
}
