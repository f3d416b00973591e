package io.nextval.springboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.nextval.globalids.Clinic;
import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import jakarta.persistence.EntityManager;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Follows {@code docs/start/existing-application.md} from its first step to the end of "Go back",
 * with the commands and settings of the page. Some instance inserts between any two steps.
 */
@Timeout(600)
@Tag("thorough")
@Tag("nightly")
final class ExistingApplicationIT {
    private static final String PSQL = System.getProperty("nextval.psql", "");
    private static final List<String> DATABASES = List.of("eu", "us");
    private static final String CHANGE = "4. Change the application";

    /** More than one allocation. */
    private static final int ROWS = 60;

    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");
    private final List<Instance> running = new ArrayList<>();
    private String cluster = "";
    private int port;

    static class Entities {
        @Bean
        PersistenceManagedTypes managedTypes(Environment settings) {
            return PersistenceManagedTypes.of(
                    settings.getRequiredProperty("owner"), Clinic.Pet.class.getName());
        }
    }

    private record Instance(ConfigurableApplicationContext context, boolean global) {
        void insert() {
            EntityManager entities = context.getBean(EntityManager.class);
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                    .executeWithoutResult(
                            status -> {
                                for (int i = 0; i < ROWS; i++) {
                                    entities.persist(
                                            global
                                                    ? new Clinic.GlobalOwner()
                                                    : new Clinic.LocalOwner());
                                    entities.persist(new Clinic.Pet());
                                }
                            });
        }
    }

    @BeforeEach
    void requirePsql() {
        assumeFalse(PSQL.isEmpty(), "-Dnextval.psql must name a psql");
    }

    @AfterEach
    void stopAll() {
        running.forEach(instance -> instance.context().close());
    }

    @Test
    void cutsOverAndGoesBackWhileTheApplicationInserts() throws Exception {
        cluster = clusters.start(1).url();
        try (EmbeddedPostgres postgres = PostgresServer.start()) {
            port = postgres.getPort();
            createDatabases();
            deploy(false);

            String report = shell(block("1. Import the sequences", "sh"));
            assertThat(report).contains("pets_seq: created", "already overlap");
            assertThat(report.lines().filter(line -> line.contains(" | ")))
                    .hasSize(3)
                    .allMatch(row -> row.length() < 150);
            insert();
            shell(block("2. Cap the databases' own sequences", "sh"));
            insert();

            Files.writeString(directory.resolve("password"), "a long one\n");
            deploy(true);
            stop(false);
            assertThat(warningsOfANewInstance()).contains("DUPLICATE NUMBERS ARE POSSIBLE");
            psql(block("5. Deploy", "sql"));
            assertThat(warningsOfANewInstance()).doesNotContain("DUPLICATE");
            insert();
            assertThat(Sql.failure(url("eu"), "INSERT INTO owners DEFAULT VALUES").getMessage())
                    .contains("reached maximum value of sequence");
            assertGlobalIds("owners", "owners_id_seq");
            assertGlobalIds("pets", "pets_seq");

            Path ids = directory.resolve("clinic.ids");
            Files.writeString(
                    ids, Files.readString(ids).replaceAll("(?m)^# (sequence|columns) =", "$1 ="));
            assertThat(shell(block("6. Back up the cluster", "sh")))
                    .contains("owners_id_seq", "pets_seq");

            List<String> back = blocks("Go back", "sql");
            assertThat(back).hasSize(2);
            Files.writeString(directory.resolve("back.sql"), back.get(0));
            shell("nextval sql -f back.sql");
            insert();
            psql(back.get(1));
            deploy(false);
            stop(true);
            insert();
            assertOldVersionIsPastTheCluster("owners", "owners_id_seq");
            assertOldVersionIsPastTheCluster("pets", "pets_seq");

            stop(false);
            goBackAfterADroppedIdentity();
        }
    }

    private void createDatabases() throws SQLException {
        String admin = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
        Sql.execute(admin, "CREATE USER clinic");
        for (String name : DATABASES) {
            Sql.execute(admin, "CREATE DATABASE " + name + " OWNER clinic");
            Sql.execute(
                    url(name),
                    """
                    CREATE TABLE owners (id int GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY);
                    CREATE TABLE pets (id bigint PRIMARY KEY);
                    CREATE SEQUENCE pets_seq INCREMENT BY 50
                    """);
        }
    }

    /** The driver checks a URL's columns at its first connection, so each call has a new URL. */
    private String warningsOfANewInstance() throws SQLException {
        String url =
                "%s&ApplicationName=%s&nextval.sequences=owners_id_seq&nextval.cluster=%s"
                        .formatted(
                                url("eu").replace("jdbc:", "jdbc:nextval:"),
                                UUID.randomUUID(),
                                local("db1,db2,db3"));
        try (Connection connection = DriverManager.getConnection(url)) {
            return String.valueOf(connection.getWarnings());
        }
    }

    /** The new instances have inserted twice, and only their ids are above the cap. */
    private void assertGlobalIds(String table, String sequence) throws SQLException {
        String cap = "SELECT seqmax FROM pg_sequence WHERE seqrelid = '" + sequence + "'::regclass";
        List<String> ids = new ArrayList<>();
        for (String name : DATABASES) {
            ids.addAll(
                    Sql.rows(url(name), "SELECT id FROM " + table + " WHERE id > (" + cap + ")"));
        }
        assertThat(ids).hasSize(2 * ROWS * DATABASES.size()).doesNotHaveDuplicates();
    }

    /** The old version has inserted twice since it came back. */
    private void assertOldVersionIsPastTheCluster(String table, String sequence)
            throws SQLException {
        String maximum = "SELECT max_value FROM nextval.sequences WHERE name = '" + sequence + "'";
        String past = " WHERE id > " + Sql.rows(cluster, maximum).get(0);
        for (String name : DATABASES) {
            assertThat(Sql.rows(url(name), "SELECT id FROM " + table + past)).hasSize(2 * ROWS);
        }
    }

    private void goBackAfterADroppedIdentity() throws Exception {
        psql("DELETE FROM owners WHERE id > 20000; ALTER TABLE owners ALTER id DROP IDENTITY");
        psql(matches("Go back", "`(ALTER TABLE [^`]+)`").get(0));
        deploy(false);
        assertThat(Sql.rows(url("eu"), "SELECT id FROM owners WHERE id > 20000")).hasSize(ROWS);
    }

    /** Starts an instance for each database, beside those that run. Then all insert. */
    private void deploy(boolean global) throws IOException {
        for (String name : DATABASES) {
            Properties settings = new Properties();
            settings.setProperty("spring.datasource.url", url(name));
            settings.setProperty("spring.datasource.username", "clinic");
            settings.setProperty("spring.jpa.hibernate.ddl-auto", "validate");
            settings.setProperty(
                    "owner",
                    (global ? Clinic.GlobalOwner.class : Clinic.LocalOwner.class).getName());
            if (global) {
                // The last block has the settings of the application's tests.
                for (String production : blocks(CHANGE, "properties").subList(0, 2)) {
                    settings.load(
                            new StringReader(
                                    local(production.replace("//eu/", "//" + name + "/"))));
                }
            }
            String[] arguments =
                    settings.entrySet().stream().map(Object::toString).toArray(String[]::new);
            running.add(
                    new Instance(Application.start(List.of(Entities.class), arguments), global));
        }
        insert();
    }

    private void insert() {
        running.forEach(Instance::insert);
    }

    private void stop(boolean global) {
        running.stream()
                .filter(each -> each.global() == global)
                .forEach(each -> each.context().close());
        running.removeIf(each -> each.global() == global);
    }

    private String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=clinic";
    }

    /** Replaces the page's hosts and files. There is no terminal, and no certificate. */
    private String local(String text) {
        return text.replaceAll("//(eu|us)/clinic", "//127.0.0.1:" + port + "/$1")
                .replaceAll(
                        "psql -h (eu|us) -U clinic clinic",
                        PSQL + " -X -h 127.0.0.1 -p " + port + " -U clinic $1")
                .replace("db1,db2,db3", cluster.replaceAll("jdbc:nextval://|/public", ""))
                .replaceAll("&(nextval\\.)?tlsRootCert=[^&\\s]+", "")
                .replace("/etc/clinic", directory.toString())
                .replace(" --from-password ", " ");
    }

    private void psql(String sql) throws Exception {
        Files.writeString(directory.resolve("step.sql"), sql);
        for (String name : DATABASES) {
            shell("psql -h " + name + " -U clinic clinic -v ON_ERROR_STOP=1 -f step.sql");
        }
    }

    /** Runs commands that must all exit with 0, and returns what they have printed. */
    private String shell(String commands) throws Exception {
        String script =
                "set -e; export NEXTVAL_URL='%s'; exec > output 2>&1 < /dev/null\n%s"
                        .formatted(cluster, local(commands));
        int exitCode =
                NextvalScript.create(directory, NodeAddress.create("unused", directory))
                        .run(script, Duration.ofMinutes(1));
        String output = Files.readString(directory.resolve("output"));
        System.out.println("$ " + commands + "\n" + output);
        assertThat(exitCode).as("%s\n%s", commands, output).isZero();
        return output;
    }

    private static String block(String heading, String language) throws IOException {
        List<String> blocks = blocks(heading, language);
        assertThat(blocks).as("the %s blocks of %s", language, heading).hasSize(1);
        return blocks.get(0);
    }

    private static List<String> blocks(String heading, String language) throws IOException {
        return matches(heading, "(?s)```" + language + "\n(.*?) *```");
    }

    /** Returns the first group of each match in a section of the page. */
    private static List<String> matches(String heading, String regex) throws IOException {
        String page =
                Files.readString(SourceTree.DOCS.resolve("start/existing-application.md"))
                        + "\n## ";
        int begin = page.indexOf("\n## " + heading + "\n");
        assertThat(begin).as(heading).isPositive();
        return Pattern.compile(regex)
                .matcher(page.substring(begin, page.indexOf("\n## ", begin + 1)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
